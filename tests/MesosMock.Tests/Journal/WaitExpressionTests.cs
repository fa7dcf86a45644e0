namespace MesosMock.Tests.Journal;

/// <summary>The conditions that a wait can use.</summary>
public sealed class WaitExpressionTests
{
    private static readonly JournalEntry Failed = new()
    {
        Sequence = 1,
        Kind = JournalKind.Event,
        Type = "UPDATE",
        Framework = "demo",
        Agent = "a-b-S2",
        Task = "web-1",
        State = "TASK_FAILED",
        Reason = "REASON_EXECUTOR_TERMINATED",
    };

    [Theory]
    [InlineData("count(task(*)) == 6", 6, true)]
    [InlineData("count(task(*)) >= 7", 6, false)]
    [InlineData("count(task(state=RUNNING)) != 6", 5, true)]
    [InlineData("not count(task:web-*) < 3", 2, false)]
    [InlineData("event(UPDATE)", 0, true)]
    [InlineData("event(UPDATE, task=web-*, state=FAILED, agent=S2)", 0, true)]
    [InlineData("event(update, state=TASK_FAILED, reason=EXECUTOR_*)", 0, true)]
    [InlineData("event(UPDATE, task=web-2)", 0, false)]
    [InlineData("event(UPDATE) >= 2", 0, false)]
    [InlineData("event(ERROR)", 0, false)]
    [InlineData("call(KILL)", 0, false)]
    [InlineData("event(*, task=web-1)", 0, true)]
    [InlineData("refusal(*)", 0, false)]
    [InlineData("call(KILL) == 0 and event(UPDATE)", 0, true)]
    [InlineData("call(KILL) or (count(agent(*)) = 2 and event(UPDATE))", 2, true)]
    [InlineData("not (call(KILL) or event(UPDATE))", 2, false)]
    public void A_wait_expression_holds_exactly_when_its_condition_is_met(
        string text, int count, bool expected)
    {
        Assert.True(WaitExpression.TryParse(text, out var expression, out var error), error);

        expression!.Observe(Failed);

        Assert.Equal(expected, expression.IsMet(_ => count));
        Assert.Equal(expected, expression.DescribeUnmet().Count == 0);
    }

    [Theory]
    [InlineData("event(UPDATE)", true)]
    [InlineData("event(UPDATE) >= 2", false)]
    [InlineData("event(UPDATE) == 1", false)]
    [InlineData("not event(ERROR)", false)]
    [InlineData("event(ERROR) == 0", false)]
    [InlineData("event(ERROR) < 1 or event(UPDATE)", true)]
    [InlineData("count(task(*)) == 0 and not event(UPDATE) > 1", false)]
    [InlineData("count(task(*)) == 0", true)]
    public void A_wait_expression_that_depends_on_evicted_journal_entries_does_not_hold(
        string text, bool expected)
    {
        Assert.True(WaitExpression.TryParse(text, out var expression, out _));
        expression!.Miss();
        expression.Observe(Failed);

        Assert.Equal(expected, expression.IsMet(_ => 0));
        Assert.Equal(expected, expression.DescribeUnmet().Count == 0);
        Assert.Equal(!expected, expression.IsForgotten);
        Assert.All(expression.DescribeUnmet(), miss => Assert.Contains("has forgotten", miss));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_count_of_zero_does_not_hold_if_a_shortened_entry_may_have_matched(bool isCut)
    {
        Assert.True(WaitExpression.TryParse("event(UPDATE, name=db) == 0", out var none, out _));

        none!.Observe(Failed with { IsShortened = isCut });

        Assert.Equal(!isCut, none.IsMet(_ => 0));
    }

    [Fact]
    public void An_unmet_wait_names_the_journal_entry_that_matches_the_most_fields()
    {
        Assert.True(WaitExpression.TryParse(
            "event(UPDATE, task=web-1, state=KILLED)", out var expression, out _));
        expression!.Observe(Failed);
        expression.Observe(Failed with { Task = "web-2", State = "TASK_STARTING" });

        _ = expression.IsMet(_ => 0);

        Assert.Contains(
            "nearest: UPDATE web-1 TASK_FAILED", Assert.Single(expression.DescribeUnmet()));
    }

    [Theory]
    [InlineData("", "an expression is missing")]
    [InlineData("cont(task(*)) == 1", "did you mean \"count\"?")]
    [InlineData("count(task(*))", "needs an operator and a number")]
    [InlineData("count(all) == 1", "needs a kind")]
    [InlineData("count(tusk(*)) == 1", "did you mean \"task\"?")]
    [InlineData("count(task(*)) == many", "== needs a whole number")]
    [InlineData("event(UPDTE)", "did you mean \"UPDATE\"?")]
    [InlineData("event(UPDATE, tsk=1)", "did you mean \"task\"?")]
    [InlineData("event(UPDATE, state=RUNING)", "did you mean \"RUNNING\"?")]
    [InlineData("event(UPDATE, reason=RECONCILATION)", "did you mean \"RECONCILIATION\"?")]
    [InlineData("event(UPDATE) also", "\"also\" is not expected")]
    [InlineData("(event(UPDATE)", "is not closed")]
    [InlineData("event(UPDATE", "needs its arguments in parentheses")]
    public void An_invalid_wait_expression_is_refused_with_the_reason(string text, string expected)
    {
        Assert.False(WaitExpression.TryParse(text, out _, out var error));

        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("(", ")", 50_000)]
    [InlineData("not ", "", 20_000)]
    [InlineData("not(", ")", 20_000)]
    public void A_wait_expression_nested_too_deeply_gets_an_error_that_names_the_limit(
        string open, string close, int depth)
    {
        var text = string.Concat(Enumerable.Repeat(open, depth)) + "event(UPDATE)"
            + string.Concat(Enumerable.Repeat(close, depth));

        Assert.False(WaitExpression.TryParse(text, out _, out var error));

        Assert.Contains("at most 100", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a,b")]
    [InlineData("a)")]
    [InlineData("(a")]
    [InlineData("\"a\", state=x")]
    public void A_quoted_value_in_a_wait_expression_is_taken_literally(string id)
    {
        var quoted = QuotedText.Of(id);
        var text = $"event(UPDATE, task={quoted}, state=FAILED) and count(task({quoted})) == 1";
        Assert.True(WaitExpression.TryParse(text, out var expression, out var error), error);

        expression!.Observe(Failed with { Task = id });

        Assert.True(expression.IsMet(selector => selector.Names[0].Text == id ? 1 : 0));
    }

    [Fact]
    public void A_wait_expression_nested_below_the_depth_limit_is_accepted()
    {
        var text = string.Concat(Enumerable.Repeat("not (", 49)) + "event(UPDATE)"
            + new string(')', 49);

        Assert.True(WaitExpression.TryParse(text, out var expression, out var error), error);

        expression!.Observe(Failed);
        Assert.False(expression.IsMet(_ => 0));
    }

    [Fact]
    public void A_wait_expression_that_is_too_long_gets_an_error_that_names_the_limit()
    {
        var text = string.Join(" or ", Enumerable.Repeat("event(UPDATE)", 10_000));

        Assert.False(WaitExpression.TryParse(text, out _, out var error));

        Assert.Contains("at most 100000", error, StringComparison.Ordinal);
    }
}
