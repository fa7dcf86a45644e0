namespace MesosMock.Tests.Console;

/// <summary>The sentences of actions, which the console shares with all other interfaces.
/// </summary>
public sealed class ShownAnswerTests
{
    private readonly PlayedConsole _console = new(160, 35);

    [SampledTheory(1)]
    [InlineData("agents kill agent(S0)", "agents heal all", "S0 is back")]
    [InlineData("frameworks no-offers all", "frameworks heal all", " gets offers again")]
    [InlineData("fault add update.lost", "fault heal 1", "ended: fault update.lost")]
    public void The_end_of_a_failure_says_what_is_back(string failure, string undo, string ending)
    {
        Act(failure);

        var result = Act(undo);

        Assert.EndsWith(ending, result.Effect);
    }

    [Theory]
    [InlineData("", "; its agent sends it again")]
    [InlineData(" --for-good", "")]
    public void A_dropped_message_is_shown_as_lost(string flag, string remark)
    {
        Act("messages hold all --type update");
        _console.Run.Act("tasks force task({task}) FAILED", 1);

        var result = Act($"messages drop 1{flag}");

        Assert.EndsWith($" lost{remark}", result.Effect);
    }

    [Fact]
    public void Only_a_typed_line_gets_the_number_of_its_rule()
    {
        Act("fault add update.lost");
        Assert.Contains("update.lost added: An update gets lost (fault 1)", _console.Screen);

        Assert.DoesNotContain("fault 2", _console.Press("4 x u").Screen);
        Assert.Contains(" are sent more than once", _console.Screen);
    }

    [Theory]
    [InlineData("agents kill agent(S0)", "agents kill agent(S0)", "agent S0 is killed already")]
    [InlineData("agents partition all", "tasks kill all", " cannot be reached")]
    [InlineData("tasks force all FAILED", "undo", "cannot be undone: the update was sent")]
    [InlineData("heal", "ratio save", "saving needs a start with -c FILE, which may be empty")]
    public void A_refusal_has_the_same_words_after_a_line_and_after_a_key(
        string before, string line, string ending)
    {
        Act(before);

        var reply = _console.Run.Cluster.Apply(new Command.Act(line));

        var refusal = Assert.IsType<ReplyContent.Refusal>(reply.Content).Reason;
        Assert.EndsWith(ending, refusal.Message);
        Assert.Equal(refusal.Message, refusal.MessageFor(isTyped: false));
    }

    [Theory]
    [InlineData("web-1: no room", "lint error RULE")]
    [InlineData("another reason", "lint error RULE: web-1: no room")]
    public void A_finding_does_not_repeat_the_reason_of_the_verdict(string summary, string shown)
    {
        var steps = new StorySteps(default);
        steps.Add(default, StepText.OfFinding("lint error RULE", "web-1: no room"), false);
        var step = Assert.Single(steps.ToList(others: []));
        var story = new ActionStory(1, default, "", "") { Summary = summary };

        Assert.NotNull(step.Finding);
        Assert.Equal(shown, StoryText.BesideVerdict(step, story).Text);
    }

    private ActionResult Act(string line)
    {
        var reply = _console.Run.Cluster.Apply(new Command.Act(line));
        _console.Terminal.Complete(line, reply);
        return Assert.IsType<ReplyContent.Action>(reply.Content).Result;
    }
}
