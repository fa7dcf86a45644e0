namespace MesosMock.Tests.Stories;

/// <summary>The tables of the rules for a stop by hand. A row lists the facts that hold.</summary>
public sealed class StopRulesTests
{
    [Theory]
    [InlineData("", StopReason.User)]
    [InlineData("id", StopReason.User)]
    [InlineData("same", StopReason.User)]
    [InlineData("ended id", StopReason.User)]
    [InlineData("fault ended", StopReason.User)]
    [InlineData("fault", StopReason.Fault)]
    [InlineData("fault id", StopReason.Fault)]
    [InlineData("id same", StopReason.Reconnect)]
    [InlineData("fault id same", StopReason.Reconnect)]
    [InlineData("failure id same", StopReason.Reconnect)]
    [InlineData("failure", StopReason.Crash)]
    [InlineData("failure fault", StopReason.Crash)]
    [InlineData("failure ended", StopReason.Crash)]
    [InlineData("failure id", StopReason.Crash)]
    [InlineData("failure ended id", StopReason.RestartAfterCrash)]
    internal void The_facts_decide_what_a_stop_is(string row, StopReason expected)
    {
        var words = row.Split(' ');
        var facts = new StopFacts
        {
            FollowsFailure = words.Contains("failure"),
            FollowsFault = words.Contains("fault"),
            HasProcessEnded = words.Contains("ended"),
            IsBackWithId = words.Contains("id"),
            IsBackInSameProcess = words.Contains("same"),
        };

        Assert.Equal(expected, StopRules.Decide(facts));
    }

    [Theory]
    [InlineData("id name same", ReconnectKind.SameProcess)]
    [InlineData("name same", ReconnectKind.SameProcess)]
    [InlineData("id relay", ReconnectKind.BehindRelay)]
    [InlineData("name relay", ReconnectKind.BehindRelay)]
    [InlineData("name hidden", ReconnectKind.ProcessHidden)]
    [InlineData("id name", ReconnectKind.EarlierProcessHidden)]
    [InlineData("name crash", ReconnectKind.AfterCrash)]
    [InlineData("name", null)]
    [InlineData("same", null)]
    [InlineData("hidden", null)]
    internal void The_facts_decide_whether_a_return_is_named(string row, ReconnectKind? expected)
    {
        var words = row.Split(' ');
        var facts = new ReconnectFacts
        {
            HasSameId = words.Contains("id"),
            HasSameName = words.Contains("name"),
            IsSameProcess = words.Contains("same"),
            IsRelay = words.Contains("relay"),
            IsProcessHidden = words.Contains("hidden"),
            FollowsCrash = words.Contains("crash"),
        };

        Assert.Equal(expected, StopRules.FindDoubt(facts));
    }

    [Theory]
    [InlineData("pending", true)]
    [InlineData("pending id", true)]
    [InlineData("pending cause id", true)]
    [InlineData("id", false)]
    [InlineData("pending debugged id", true)]
    [InlineData("pending debugged", false)]
    [InlineData("failed", true)]
    [InlineData("failed debugged", false)]
    [InlineData("failed pending cause id", false)]
    [InlineData("failed-at-stop failed pending id", false)]
    public void A_restart_is_a_step_unless_it_has_only_ended_the_debugging(string row, bool isStep)
    {
        var words = row.Split(' ');
        var facts = new ReturnFacts
        {
            HadFailedAtStop = words.Contains("failed-at-stop"),
            WasDebugged = words.Contains("debugged"),
            IsBackWithId = words.Contains("id"),
            HasFailed = words.Contains("failed"),
            HasEarlierCause = words.Contains("cause"),
            IsPending = words.Contains("pending"),
        };

        Assert.Equal(isStep, StopRules.IsStep(facts));
    }
}
