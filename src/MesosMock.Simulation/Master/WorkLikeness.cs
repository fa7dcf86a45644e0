using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Master;

/// <summary>What a service may have in common with a replacement that has a new name, if no
/// <see cref="WorkSign"/> links them.</summary>
internal static partial class WorkLikeness
{
    /// <summary>Two tasks that differ in all of these do different work.</summary>
    public static readonly Func<ClusterTask, string>[] Hints =
    [
        AppOf,
        task => NamePattern.Of(ProgramOf(task)),
        task => NamePattern.Of(WithoutOwnName(task)),
    ];

    /// <summary>The first word of a task's name, without numbers and ids: <c>web</c> for
    /// <c>web-2</c>, <c>web-blue</c> and <c>17.web</c>, and nothing for a UUID.</summary>
    public static string AppOf(ClusterTask task) => string.Concat(NamePattern.Of(task.Info.Name)
        .SkipWhile(character => !char.IsLetter(character))
        .TakeWhile(char.IsLetter));

    /// <summary>A task's image and command; empty if only its executor knows what it runs.
    /// </summary>
    public static string ProgramOf(ClusterTask task)
    {
        var container = task.Info.Container;
        var image = container?.Docker?.Image ?? container?.Mesos?.Image?.Docker?.Name;
        return $"{image} {WorkSigns.Of(task, WorkSign.Command)}".Trim();
    }

    /// <summary>A task's program with <c>*</c> for its numbers and ids, such as a port.</summary>
    public static string PatternOf(ClusterTask task) => NumberOrId().Replace(ProgramOf(task), "*");

    public static bool MayBeSame(ClusterTask old, ClusterTask task) =>
        Array.Exists(Hints, hintOf => hintOf(old) == hintOf(task));

    /// <summary>Makes <c>serve --as ada</c> of the task ada equal to <c>serve --as bob</c> of bob.
    /// </summary>
    private static string WithoutOwnName(ClusterTask task) => task.Info.Name is ""
        ? ProgramOf(task)
        : ProgramOf(task).Replace(task.Info.Name, "", StringComparison.Ordinal);

    [GeneratedRegex(@"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{6,}\b|[0-9]+")]
    private static partial Regex NumberOrId();
}
