using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>A grade names a fix only if the calls and events show it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FittingFixTests
{
    [Fact]
    public async Task A_crash_at_a_task_state_gets_no_fix_for_a_fault_that_was_survived()
    {
        var traits = new FrameworkTraits { Gap = new(TaskState.Unknown, Crashes: true) };

        var text = new CauseText(await CauseOfAsync(traits, "away-agent-new-id"));

        Assert.Contains("TASK_UNKNOWN", text.Remedy);
        Assert.DoesNotContain("Retry-After", text.Remedy);
    }

    [Fact]
    public async Task An_exit_is_shown_with_all_events_that_came_together()
    {
        var traits = new FrameworkTraits { Gap = new(EventType.Rescind, Crashes: true) };

        var cause = await CauseOfAsync(traits, "offer-rescinded");

        Assert.Contains(cause.Checks[0].Evidence, entry => entry.Text.Contains("<- RESCIND"));
        Assert.Contains("RESCIND", new CauseText(cause).Title);
        Assert.Contains("RESCIND", new CauseText(cause).Remedy);
    }

    [Fact]
    public async Task A_crash_at_an_event_that_a_fault_has_changed_gets_the_fix_of_that_fault()
    {
        var cause = await CauseOfAsync(new(Bug.CrashesAtUnknown), "unknown-event");

        Assert.Equal("Ignore unknown fields and events.", new CauseText(cause).Remedy);
    }

    [Fact]
    public async Task An_exit_long_after_the_last_event_gets_no_fix()
    {
        var cause = await CauseOfAsync(new(Bug.ExitsAfterItsReturn), "stream-closed");

        Assert.Equal((MistakeKind.Exited, ""), (cause.Mistake.Kind, new CauseText(cause).Remedy));
    }

    [Fact]
    public async Task A_framework_that_idles_after_its_removal_is_told_to_drop_its_id()
    {
        var cause = await CauseOfAsync(new(Bug.InsistsOnRemovedId), "id-removed");
        var check = cause.Simplest;
        var error = check.Wire.Entries.First(entry => entry.Is(EventType.Error));
        var wire = check.Wire with { Entries = [.. check.Wire.UpTo(error)] };

        check = check with { Played = check.Played! with { Wire = wire }, Findings = [] };

        Assert.StartsWith("Subscribe without an id", new CauseText(Cause.Of(check)).Remedy);
    }

    [Theory]
    [InlineData(ProblemKind.Removed)]
    [InlineData(ProblemKind.NewId)]
    [InlineData(ProblemKind.WorkMissing)]
    internal async Task A_framework_that_launches_nothing_under_its_new_id_is_told_so(
        ProblemKind problem)
    {
        var check = (await RunAsync(new(), Only("id-removed"))).Checks[0];
        var subscribed = check.Wire.Entries.Last(entry => entry.Is(EventType.Subscribed));
        var wire = check.Wire with { Entries = [.. check.Wire.UpTo(subscribed)] };

        check = check with
        {
            Played = check.Played! with { Wire = wire },
            Judgement = new(Verdict.Fail, new(problem, "flawed")),
            Damage = Damage.Lost,
        };

        Assert.StartsWith("Forget the tasks", new CauseText(Cause.Of(check)).Remedy);
    }

    [Theory]
    [InlineData("task-failed", true)]
    [InlineData("update-storm", false)]
    public async Task A_framework_that_is_behind_with_updates_is_not_told_to_acknowledge(
        string id, bool expected)
    {
        var check = (await RunAsync(new(), Only(id))).Checks[0] with
        {
            Judgement = new(Verdict.Fail, new(ProblemKind.UpdateUnacknowledged, "flawed")),
            Damage = Damage.Wrong,
        };

        Assert.Equal(expected, new CauseText(Cause.Of(check)).Remedy.Contains("Acknowledge"));
    }

    [Fact]
    public async Task A_hung_framework_gets_no_guess_as_its_fix()
    {
        var cause = await CauseOfAsync(new() { HangsWhenBack = true }, "stream-closed");

        Assert.Equal("", new CauseText(cause).Remedy);
    }

    private static async Task<Cause> CauseOfAsync(FrameworkTraits traits, string id) =>
        Assert.Single((await RunAsync(traits, Only(id).As(FrameworkKind.Service))).Causes);
}
