using MesosMock.Protocol.V1;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Files;

/// <summary>How the failed tasks of a run were distributed. Placement decides some of that, so a
/// scenario cannot demand it.</summary>
/// <param name="OnOneAgent">The most pieces of work that failed on the same agent.</param>
/// <param name="OfOneWork">The most tasks that failed of the same piece of work.</param>
/// <param name="Agents">The number of agents on which tasks failed.</param>
internal readonly record struct FailureCounts(int OnOneAgent, int OfOneWork, int Agents)
{
    public const string Key = "failed";
    public const string OnOneAgentKey = "on_one_agent";
    public const string OfOneWorkKey = "of_one_work";
    public const string AgentsKey = "agents";

    /// <summary>A pass does not say that it lacks more failures of one work than these. A fix often
    /// changes a higher count, and few bugs need it.</summary>
    public const int OfOneWorkMax = 3;

    public static FailureCounts Of(IEnumerable<ToldFailure> told)
    {
        var failures = told.Where(one => one.State.IsFailure()).ToList();
        if (failures is [])
        {
            return default;
        }

        var byAgent = failures.ToLookup(one => one.Agent, one => one.Replica);
        var byWork = failures.ToLookup(one => one.Replica);
        return new(
            byAgent.Max(works => works.Distinct().Count()),
            byWork.Max(CountTasks),
            byAgent.Count);

        // An unreachable task may be told its end later. Apart from that, a retry may reuse an id.
        static int CountTasks(IEnumerable<ToldFailure> ofWork) => ofWork
            .GroupBy(one => (one.Task, one.Agent))
            .Sum(same => same.CountBy(IsUnreachable).Max(count => count.Value));

        static bool IsUnreachable(ToldFailure failure) => failure.State == TaskState.Unreachable;
    }

    /// <summary>What a run has not verified of a story with these counts, as clauses.</summary>
    public IEnumerable<string> FindUnverified(FailureCounts run)
    {
        (int InStory, int InRun, string Noun)[] counts =
        [
            (OnOneAgent, run.OnOneAgent, "failed tasks of one agent"),
            (Math.Min(OfOneWork, OfOneWorkMax), run.OfOneWork, "failures of the same work"),
            (Agents, run.Agents, "agents with failed tasks"),
        ];
        return counts.Where(one => one.InRun < one.InStory)
            .Select(one => $"that it survives {one.InStory} {one.Noun} (this run had {one.InRun})");
    }

    /// <returns>Null if no count is above 1.</returns>
    public string? ToTomlLine()
    {
        (string Key, int Count)[] counts =
            [(OnOneAgentKey, OnOneAgent), (OfOneWorkKey, OfOneWork), (AgentsKey, Agents)];
        var pairs = counts.Where(one => one.Count > 1).Select(one => $"{one.Key} = {one.Count}");
        return pairs.Any() ? $"{Key} = {{ {string.Join(", ", pairs)} }}" : null;
    }
}
