using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What a launch shows of its job, without the parts that only number the launch. It has
/// only hashes, since the texts have any length, and it outlives its task.</summary>
/// <param name="Name">The task's name.</param>
/// <param name="IdStem">The stem of its id; <see cref="None"/> if that adds nothing.</param>
/// <param name="Command">Its command; <see cref="None"/> if that says nothing.</param>
internal readonly partial record struct JobSigns(ulong Name, ulong IdStem, ulong Command)
{
    public const ulong None = 0;

    // A shorter id may occur in a name or a command by chance.
    private const int RandomIdLengthMin = 8;

    public static JobSigns Of(TaskInfo task)
    {
        var id = task.TaskId.Value;
        var name = task.Name;
        var command = task.Command is { } info ? LargeTasks.DigestOf(info) : "";
        var stem = WorkKey.StemOf(id);
        if (stem.IsEmpty && id.Length >= RandomIdLengthMin)
        {
            name = name.Replace(id, "", StringComparison.Ordinal);
            command = command.Replace(id, "", StringComparison.Ordinal);
        }
        else if (id is not "" && stem.SequenceEqual(name))
        {
            command = command.Replace(id, name, StringComparison.Ordinal);
        }

        // An id of unknown form may be new at each launch.
        var hasStem = stem.Length < id.Length && !name.AsSpan().StartsWith(stem);

        // Test jobs often sleep for a random time, so that two of them have the same command.
        var hasCommand = command is not "" && !OnlySleeps().IsMatch(command);
        return new(
            DeterministicRandom.Subject(WorkKey.WithoutRetry(name)),
            hasStem ? DeterministicRandom.Subject(stem) : None,
            hasCommand ? DeterministicRandom.Subject(command) : None);
    }

    /// <summary>Whether a text begins with whole words, as <c>job-1.2</c> does with <c>job-1</c>,
    /// and <c>job-12</c> does not.</summary>
    public static bool Begins(string text, string start) =>
        text.StartsWith(start, StringComparison.Ordinal)
        && (text.Length == start.Length || !char.IsLetterOrDigit(text[start.Length]));

    /// <summary>Whether a name ends with its task's id, and that is a number, as in <c>task
    /// 17</c>.</summary>
    public static bool IsNumbered(TaskInfo task) =>
        !task.TaskId.Value.AsSpan().ContainsAnyExceptInRange('0', '9')
        && task.Name.EndsWith(task.TaskId.Value, StringComparison.Ordinal);

    /// <summary>The beginnings of a name or an id that another launch of its job may have.
    /// </summary>
    public static IEnumerable<string> BeginningsOf(string text)
    {
        string[] beginnings =
            [text, WorkKey.WithoutCounter(text).ToString(), LastNumber().Replace(text, "")];
        return beginnings.Where(start => start is not "").Distinct();
    }

    [GeneratedRegex(@"^((/usr)?(/bin/)?sleep\s+){1,2}[0-9.]+[smh]?$")]
    private static partial Regex OnlySleeps();

    // For example "#2" in "job-7#2", or "_a2" in "job7_a2".
    [GeneratedRegex(@"[\W_][a-z]?[0-9]{1,20}\W?$")]
    private static partial Regex LastNumber();
}
