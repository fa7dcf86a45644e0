using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Master;

/// <summary>What a service may have in common with a replacement that has a new name, if no
/// <see cref="WorkSign"/> links them.</summary>
internal static partial class WorkLikeness
{
    // The most live tasks that are searched for the app of a launch.
    private const int TasksMax = 64;

    /// <summary>A task's name without what marks the instance: a number, an id or a last single
    /// letter.</summary>
    public static string AppOf(string name) => name is [.., '-' or '_' or '.', _]
        ? $"{NamePattern.Of(name[..^1])}*"
        : NamePattern.Of(name);

    public static string AppOf(ClusterTask task) => AppOf(task.Info.Name);

    /// <summary>An app's name for people and statements: <c>web</c> for the task <c>web-1</c>.
    /// It has only characters that need no escape in a file or on a command line. A name
    /// that is only a number or an id gives <c>unnamed</c>.</summary>
    public static string TitleOf(string name)
    {
        var safe = AppOf(name).Select(
            letter => char.IsLetterOrDigit(letter) || letter is '-' or '*' ? letter : '_');
        var title = string.Concat(safe).Trim('*', '-', '_');

        return title is "" ? "unnamed" : title;
    }

    /// <summary>Why no app can have this title; null if one can.</summary>
    public static string? FindTitleProblem(string name)
    {
        var hasOnlySafeLetters = name.All(letter =>
            letter is '-' or '_' or '*'
            || (char.IsLetterOrDigit(letter) && !char.IsAsciiDigit(letter)));
        var isTrimmed = name is not "" && name.Trim('*', '-', '_') == name;

        return name == AppDesign.All || (hasOnlySafeLetters && isTrimmed)
            ? null
            : $"\"{name}\" is not the name of an app, which has no numbers, ids, dots or spaces; "
                + $"did you mean \"{TitleOf(name)}\"?";
    }

    /// <summary>The first word of a task's name: <c>web</c> for <c>web-blue</c> and <c>17.web</c>,
    /// and nothing for a UUID. It may also be a prefix that all apps have.</summary>
    public static string FirstWordOf(ClusterTask task) => string.Concat(AppOf(task)
        .SkipWhile(character => !char.IsLetter(character))
        .TakeWhile(char.IsLetter));

    /// <returns>Empty for a task without an image.</returns>
    public static string ImageOf(ClusterTask task) =>
        task.Info.Container?.Docker?.Image ?? task.Info.Container?.Mesos?.Image?.Docker?.Name ?? "";

    /// <summary>A task's image and command; empty if only its executor knows what it runs.
    /// </summary>
    public static string ProgramOf(ClusterTask task) =>
        $"{ImageOf(task)} {WorkSigns.Of(task, WorkSign.Command)}".Trim();

    /// <summary>A task's program with <c>*</c> for its numbers and ids, such as a port.</summary>
    public static string PatternOf(ClusterTask task) => NumberOrId().Replace(ProgramOf(task), "*");

    /// <summary>Makes <c>serve --as red</c> of the task red equal to <c>serve --as blue</c> of
    /// blue.</summary>
    public static string WithoutOwnName(ClusterTask task) => NamePattern.Of(task.Info.Name is ""
        ? ProgramOf(task)
        : ProgramOf(task).Replace(task.Info.Name, "", StringComparison.Ordinal));

    /// <returns>False if the two tasks certainly do different work.</returns>
    public static bool MayBeSame(ClusterTask old, ClusterTask task) =>
        FirstWordOf(old) == FirstWordOf(task)
        || PatternOf(old) == PatternOf(task)
        || WithoutOwnName(old) == WithoutOwnName(task)
        || MayHaveHadCommandOf(old, task);

    /// <summary>An inherited task may have had any command, but hardly that of another inherited
    /// app.</summary>
    public static bool MayHaveHadCommandOf(ClusterTask old, ClusterTask task)
    {
        if (!old.IsInherited || ImageOf(old) != ImageOf(task))
        {
            return false;
        }

        var app = AppOf(task);
        return app == AppOf(old) || !old.Framework.Tasks.Take(TasksMax)
            .Any(other => other.IsInherited && AppOf(other) == app);
    }

    [GeneratedRegex(@"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{6,}\b|[0-9]+")]
    private static partial Regex NumberOrId();
}
