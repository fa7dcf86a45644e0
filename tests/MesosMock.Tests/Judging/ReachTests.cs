using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A failure that the framework has not noticed gives no plain pass. The framework is a
/// correct service that has all its tasks, and nothing else is asked of it.</summary>
public sealed class ReachTests
{
    private static readonly Dictionary<string, string> Arguments = new()
    {
        ["agents reconfigure"] = "--attributes rack:r9",
        ["tasks force"] = "FAILED",
        ["tasks message"] = "hello",
        ["frameworks error"] = "oops",
        ["ratio set"] = "failed=1",
    };

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Each_failure_passes_unmarked_only_if_it_has_reached_the_framework()
    {
        // The actions on the scheduler's process reach it without a message, and faults follow.
        var actions = ActionCatalogue.Infos
            .Where(action => action.Noun is not ("scheduler" or "fault"))
            .Where(action => action.Role is ActionRole.Failure or ActionRole.AgentFailure)
            .Select(LineOf);
        var faults = FaultCatalogue.All.Select(fault => $"fault add {fault.Id}");

        Golden.Verify("Judging/reach.txt", string.Concat(actions.Union(faults).Select(Play)));
    }

    internal static string LineOf(ActionInfo action)
    {
        var target = action.Targets switch
        {
            null => null,
            TargetKind.Agent => "agent(framework=*) --mode one",
            _ => "all --mode one",
        };
        string?[] words = [action.Name, target, Arguments.GetValueOrDefault(action.Name)];
        return string.Join(' ', words.OfType<string>());
    }

    private static string Play(string line)
    {
        var cluster = Preconditions.OptionsFor(line.Split(' ')[^1], TestCluster.Options(agents: 4));
        var options = new MasterServerOptions { Cluster = cluster.KeepingTasksRunning() };
        var run = new HandRun(new(), options);
        if (ActionLineParser.Parse(line, out _) is not null
            || run.Cluster.FindRefusals([line])[0] is not null)
        {
            return $"{line}: refused in this cluster\n";
        }

        var before = run.Journal.Last;

        var judgement = run.ExpectRecovery(60, line);

        var hasHeard = run.Journal.Entries.Any(entry => entry.Sequence > before
            && entry.Kind is JournalKind.Event or JournalKind.End or JournalKind.Refusal);
        Assert.True(hasHeard || judgement is not { HasRecovered: true, Unverified: [] }, line);
        var notes = JudgementText.NotVerified(judgement.Unverified);
        return $"{line}: {judgement.Verdict} {judgement.Doubt?.Kind}".TrimEnd() + $"{notes}\n";
    }
}
