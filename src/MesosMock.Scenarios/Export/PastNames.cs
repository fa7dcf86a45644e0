using System.Text.RegularExpressions;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>Says whether a task's name alone will find its work in another run. Where the exported
/// run leaves a doubt, the selector keeps its fallback, the order of launches.</summary>
internal sealed partial class PastNames(IEnumerable<TaskView> tasks)
{
    private readonly ILookup<string, TaskView> _byPattern =
        tasks.ToLookup(task => NamePattern.Of(task.Info.Name));

    /// <summary>True for db and web-1. False for web-4711, which may be a process id, and for
    /// web-2 if the retry of web-1 was named web-3.</summary>
    public bool Lasts(TaskIdentity task)
    {
        var similar = _byPattern[NamePattern.Of(task.Name)].ToList();
        var namesOfWorks = similar.GroupBy(other => other.Replica, other => other.Info.Name);
        var worksOfNames = similar.GroupBy(other => other.Info.Name, other => other.Replica);
        var isOneForOne = namesOfWorks.All(names => names.Distinct().Count() == 1)
            && worksOfNames.All(works => works.Distinct().Count() == 1);
        if (!isOneForOne || !WordsAndIndex().IsMatch(task.Name))
        {
            return false;
        }

        // Letters may be random, as in web-xkqz, unless a second launch has had them, too. And an
        // id is usually new at each launch.
        var launches = similar.Count(other => other.Info.Name == task.Name);
        var areWordsKnown = similar.Count > 1 || OneWordAndIndex().IsMatch(task.Name);
        return launches > 1 || (areWordsKnown && task.Name != task.Id);
    }

    [GeneratedRegex("^[A-Za-z]+([-._ ][A-Za-z]+)*[-._ ]?[0-9]{0,2}$")]
    private static partial Regex WordsAndIndex();

    [GeneratedRegex("^[A-Za-z]+[-._ ]?[0-9]{0,2}$")]
    private static partial Regex OneWordAndIndex();
}
