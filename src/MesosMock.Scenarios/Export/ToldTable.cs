using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Export;

/// <summary>Writes the <c>[told]</c> and <c>failed</c> of a scenario: the failures that the
/// framework was told of in the exported stories.</summary>
internal static class ToldTable
{
    // A fix often changes higher counts, and few bugs need them.
    private const int AgentsMax = 2;

    /// <summary>Writes <c>failed</c>, if harm has followed more than one failure.</summary>
    public static string[] FailedLinesOf(StepList steps, ExportScope scope, ObservedView view)
    {
        var stories = view.Stories.Where(story => scope.Includes(story.Sequence)).ToList();
        var told = from story in stories.Take(stories.FindLastIndex(AgentsByTasks.HasHarm) + 1)
                   from failure in story.Told
                   where failure.Framework == steps.Framework?.Info.Name
                   where scope.IsPartOfCause(story.Sequence, failure.Replica)
                   select failure;
        var all = FailureCounts.Of(told);
        var counts = all with { Agents = Math.Min(all.Agents, AgentsMax) };
        if (counts.ToTomlLine() is not { } line)
        {
            return [];
        }

        (int Count, string Text)[] facts =
        [
            (counts.OnOneAgent, $"{counts.OnOneAgent} tasks failed on the same agent"),
            (counts.OfOneWork, $"the same service or job failed {counts.OfOneWork} times"),
            (counts.Agents, $"tasks failed on {counts.Agents} or more agents"),
        ];
        var said = string.Join(", and ", facts.Where(one => one.Count > 1).Select(one => one.Text));
        return
        [
            "",
            $"# When this was recorded, {said}.",
            "# A run with fewer failures can pass, but its report then says \"not verified\".",
            line,
        ];
    }

    public static IEnumerable<string> LinesOf(StepList steps, ExportScope scope, ObservedView view)
    {
        var written = steps.Steps.Where(step => step.Line is not null).ToList();
        var names = written.SelectMany(step => step.Action.Facts.Tasks)
            .ToLookup(task => task.Id, task => task.Name);
        var byChance = written.SelectMany(FindHitByChance).ToHashSet();
        var works = written.SelectMany(step => FindRepeatable(step, view, byChance))
            .DistinctBy(told => (told.Story, told.Place))
            .Where(told => scope.IsPartOfCause(told.Story, told.Failure.Replica))
            .Select(told => told.Failure)
            .Where(failure => failure.Framework == steps.Framework?.Info.Name)
            .GroupBy(failure => failure.Replica)
            .ToList();
        if (works is [])
        {
            yield break;
        }

        yield return "";
        yield return "# A pass counts only if the framework is told these failures.";
        yield return $"[{ScenarioReader.ToldKey}]";
        HashSet<string> keys = [];
        foreach (var work in works)
        {
            var id = work.First().Task;
            string[] choices = [.. names[id].Where(name => name is not ""), id, $"{id} {work.Key}"];
            var key = TomlText.FormatKey(choices.First(keys.Add));
            var states = work.Select(told => $"\"{EnumNames<TaskState>.ShortName(told.State)}\"");
            yield return ScenarioWriter.Visible($"{key} = [{string.Join(", ", states)}]");
        }
    }

    /// <summary>The failures of a step that do not depend on the moment or on the framework's pace.
    /// </summary>
    private static IEnumerable<(long Story, int Place, ToldFailure Failure)> FindRepeatable(
        WrittenStep step, ObservedView view, HashSet<string> byChance)
    {
        var action = step.Action;
        var story = action.Origin
            ?? view.Stories.FirstOrDefault(known => known.Sequence == action.Entry.Sequence);
        if (story is null)
        {
            return [];
        }

        var hit = action.Facts.Tasks.Select(task => task.Id).ToHashSet();
        var open = story.Judgement?.Doubt is null ? story.OpenTasks : [];
        var givenUp = story.Told.Where(told => open.Contains(told.Task))
            .Select(told => told.Replica)
            .ToHashSet();
        var own = FindBroughtAbout(step);
        var goesOn = action is { IsRepeated: false, HitsByAgent: false }
            && (action.Facts.RuleAdded is not null || action.Parsed.Action is SetRatios);
        return story.Told.Select((told, place) => (story.Sequence, place, told))
            .Where(one => IsRepeatable(one.told, one.place));

        bool IsRepeatable(ToldFailure told, int place)
        {
            // A fault that goes on hits as often as the framework tries, until that gives up.
            if (goesOn)
            {
                return (place == 0 && told.IsService) || givenUp.Contains(told.Replica);
            }

            var isHit = hit.Contains(told.Task) || (hit.Count == 0 && !action.IsRepeated);
            var isSureService = told.IsService && !byChance.Contains(told.Task);
            var isBroughtAbout = own?.Contains(told.Task)
                ?? (isSureService || step.Targets.Any(task => task.Id == told.Task));
            var mayBeElsewhere = action.FailsTasks && byChance.Contains(told.Task);
            return isHit && (isBroughtAbout || (givenUp.Contains(told.Replica) && !mayBeElsewhere));
        }
    }

    /// <summary>A later step, such as a repair, need not reach these tasks either.</summary>
    private static IEnumerable<string> FindHitByChance(WrittenStep step) =>
        FindBroughtAbout(step) is { } own
            ? step.Action.Facts.Tasks.Select(task => task.Id).Except(own)
            : [];

    /// <summary>The tasks that a step fails wherever they run: for <c>agents kill task(web-1)</c>
    /// that is web-1, and not its neighbours. Of jobs it is one, since others may be over.
    /// </summary>
    /// <returns>Null if the step names no tasks; <c>[told]</c> then has all services.</returns>
    private static List<string>? FindBroughtAbout(WrittenStep step)
    {
        var facts = step.Action.Facts;
        var targets = step.Targets.Select(task => task.Id).ToList();
        if (step is { Together: not null, Action: { FailsGroup: true, HitsByAgent: false } })
        {
            var services = facts.Tasks.Where(task => task.IsService && !step.AwaitsJob);
            return [.. targets, .. services.Select(task => task.Id)];
        }

        if (targets is [])
        {
            // The agents of a rack, or with certain ids, may have fewer tasks next time.
            var isByChance =
                step is { Together: null, Action: { HitsByAgent: true, FailsAll: false } };
            var one = facts.Tasks.Where(task => task.IsService).Take(1).Select(task => task.Id);
            return isByChance ? [.. one] : null;
        }

        if (step is { AwaitsJob: true, Action.HitsByAgent: true })
        {
            return [targets[0]];
        }

        var hasControl = step.Action.HitsByAgent || step.AwaitsJob || targets.Count > 1;
        return facts.Agents is not [] && hasControl ? targets : null;
    }
}
