using System.Text.RegularExpressions;

namespace MesosMock.Console.Data;

/// <summary>Relates the lines of the framework's output to the cluster.</summary>
internal static partial class OutputLines
{
    public const string TimeFormat = "HH:mm:ss.fff";

    private const int NamingMax = 30;

    // A log's date, level and name may come before its time.
    [GeneratedRegex("^.{0,32}[0-9]{2}:[0-9]{2}:[0-9]{2}")]
    private static partial Regex OwnTime { get; }

    /// <summary>A story's lines and the newest ones, with a line for each gap.</summary>
    public static List<OutputLine> Join(
        IReadOnlyList<OutputLine> ofStory, IReadOnlyList<OutputLine> newest)
    {
        var older = ofStory.TakeWhile(line => newest is [] || line.Number < newest[0].Number);
        List<OutputLine> lines = [];
        foreach (var line in older.Concat(newest))
        {
            if (lines is [.., var last] && line.Number - last.Number - 1 is > 0 and var missing)
            {
                var text = missing == 1 ? "1 line is not kept" : $"{missing:N0} lines are not kept";
                lines.Add(new(last.Number + 1, OutputSource.Mock, $"… {text}") { At = last.At });
            }

            lines.Add(line);
        }

        return lines;
    }

    /// <summary>Whether the framework has begun the line with a time of its own.</summary>
    public static bool HasOwnTime(OutputLine line) => OwnTime.IsMatch(line.Text);

    public static Tone ToneOf(OutputLine line) =>
        line.Source == OutputSource.Mock ? Tone.Accent : Tone.Text;

    /// <summary>Writes when the mock read a line; nothing for a line without a time.</summary>
    public static TextLine WriteTime(OutputLine output, TextLine line) => output.At == default
        ? line
        : line.In(Tone.Dim).Add(JournalTrail.TimeOf(output.At.Time), TimeFormat);

    /// <summary>The newest lines with a task's id, or with its name if that is its own.</summary>
    public static IEnumerable<string> Naming(TaskView task, ObservedView view)
    {
        var name = task.Info.Name;
        var others = view.FindFramework(task.FrameworkId)?.Tasks ?? default;

        // The replacement of an ended task may have its name; a sibling makes the name useless.
        var hasEnded = task.State.IsTerminal();
        var hasOwnName = !others.Any(other => other.Info.Name == name
            && other.Id != task.Id
            && !other.State.IsTerminal()
            && (!hasEnded || other.LaunchedAt <= task.LaunchedAt));
        var lines = (view.Scheduler?.Output ?? []).Where(line =>
            HasWord(line.Text, task.Id.Value) || (hasOwnName && HasWord(line.Text, name)));
        return lines.TakeLast(NamingMax)
            .Select(line => HasOwnTime(line)
                ? line.Text
                : $"{WriteTime(line, new TextLine())} {line.Text}".TrimStart());
    }

    /// <summary>Whether a text has a name that is no part of a longer one: <c>web-1</c> is in
    /// "lost web-1." but not in "web-10" or "web-1.2".</summary>
    private static bool HasWord(string text, string word)
    {
        var start = word is "" ? -1 : text.IndexOf(word, StringComparison.Ordinal);
        while (start >= 0)
        {
            if (!GoesOn(start - 1, step: -1) && !GoesOn(start + word.Length, step: 1))
            {
                return true;
            }

            start = text.IndexOf(word, start + 1, StringComparison.Ordinal);
        }

        return false;

        bool GoesOn(int at, int step) => char.IsLetterOrDigit(CharAt(at))
            || (CharAt(at) is '-' or '_' or '.' && char.IsLetterOrDigit(CharAt(at + step)));

        char CharAt(int at) => at >= 0 && at < text.Length ? text[at] : ' ';
    }
}
