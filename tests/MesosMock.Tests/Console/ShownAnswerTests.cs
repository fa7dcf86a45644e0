namespace MesosMock.Tests.Console;

/// <summary>An action has sentences for the screen beside its effect, which records freeze.
/// </summary>
public sealed class ShownAnswerTests
{
    private readonly PlayedConsole _console = new(160, 35);

    [SampledTheory(1)]
    [InlineData("agents kill agent(S0)", "agents heal all", "S0: failures undone; 2 left out")]
    [InlineData("frameworks no-offers all", "frameworks heal all", ": failures undone")]
    [InlineData("fault add update.lost", "fault heal 1", "fault 1 undone")]
    public void An_undo_is_shown_in_other_words(string failure, string undo, string ending)
    {
        Act(failure);

        var result = Act(undo);

        Assert.Contains(" healed", result.Effect);
        Assert.EndsWith(ending, result.ShownEffect);
    }

    [Theory]
    [InlineData("", "; its agent sends it again")]
    [InlineData(" --for-good", "")]
    public void A_dropped_message_is_shown_as_lost(string flag, string remark)
    {
        Act("messages hold all --type update");
        _console.Run.Act("tasks force task({task}) FAILED", 1);

        var result = Act($"messages drop 1{flag}");

        Assert.EndsWith($" dropped{remark}", result.Effect);
        Assert.Equal(result.Effect.Replace(" dropped", " lost"), result.ShownEffect);
    }

    [SampledTheory(1)]
    [InlineData("tasks duplicate all", "✓ fault added: ")]
    [InlineData("tasks stick task({task})", ": fault added: ")]
    [InlineData("fault arm 1", "✓ fault armed")]
    [InlineData("fault fire 1", "opportunity; the rule has no effect with probability=0")]
    public void The_echo_has_no_rule_number_whether_the_mock_is_old_or_new(string line, string echo)
    {
        Act("fault add update.lost --probability 0");
        Assert.Contains("✓ fault 1 added: ", _console.Screen);

        var task = _console.Run.Cluster.View.Frameworks[0].Tasks[0].Id.Value;
        var result = Act(line.Replace("{task}", task));

        Assert.Contains(echo, _console.Screen);
        var ofOlderMock = OlderMockText.ShowEffect(result.Line, result.Effect, id => new(id));
        Assert.Equal(ofOlderMock, result.ShownEffect);
        Assert.NotEqual(result.Effect, result.ShownEffect);
    }

    [Fact]
    public void An_undo_keeps_the_number_of_its_rule()
    {
        Act("fault add update.lost");
        Act("fault disarm 1");

        Assert.Equal("undone: disarm fault; fault 1 armed", Act("undo").ShownEffect);
    }

    [Theory]
    [InlineData("agents kill agent(S0)", "agents kill agent(S0)", "agent S0 is killed already")]
    [InlineData("agents partition all", "tasks kill all", " cannot be reached")]
    [InlineData("tasks force all FAILED", "undo", " cannot be undone: the update was sent")]
    [InlineData("heal", "undo", "there is nothing to undo: all failures are undone already")]
    [InlineData("heal", "ratio save", "saving needs a start with -c FILE, which may be empty")]
    public void A_refusal_has_the_same_shown_words_whether_the_mock_is_old_or_new(
        string before, string line, string ending)
    {
        Act(before);

        var reply = _console.Run.Cluster.Apply(new Command.Act(line));

        var refusal = Assert.IsType<ReplyContent.Refusal>(reply.Content).Reason;
        var ofOlderMock = OlderMockText.ShowRefusal(refusal.Message, id => new(id));
        Assert.EndsWith(ending, refusal.ShownMessage);
        Assert.Equal(ofOlderMock, refusal.ShownMessage);
        Assert.DoesNotContain(ending, refusal.Message);
    }

    [Theory]
    [InlineData("web-1: no room", "lint error RULE")]
    [InlineData("another reason", "lint error RULE: web-1: no room")]
    public void A_finding_does_not_repeat_the_reason_of_the_verdict(string summary, string shown)
    {
        var steps = new StorySteps(default);
        steps.Add(default, StepText.OfFinding("lint error RULE", "web-1: no room"), false);
        var step = Assert.Single(steps.ToList());
        var ofOlderMock = step with { Finding = null };
        var story = new ActionStory(1, default, "", "") { Summary = summary };

        Assert.NotNull(step.Finding);
        Assert.Equal(shown, StoryText.BesideVerdict(step, story).Text);
        Assert.Equal(shown, StoryText.BesideVerdict(ofOlderMock, story).Text);
    }

    private ActionResult Act(string line)
    {
        var reply = _console.Run.Cluster.Apply(new Command.Act(line));
        _console.Terminal.App.Complete(line, reply);
        return Assert.IsType<ReplyContent.Action>(reply.Content).Result;
    }
}
