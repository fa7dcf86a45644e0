using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>Options that are read after parsing, to report all mistakes at once.</summary>
internal static class TextOptions
{
    public static Option<string?> Create(
        string name, string value, string description, params string[] aliases) =>
        new(name, aliases) { Description = description, HelpName = value };

    public static void AddOptions(this Command command, params IEnumerable<Option> options)
    {
        foreach (var option in options)
        {
            command.Add(option);
        }
    }

    /// <summary>Reads an option; null without a valid value.</summary>
    public static T? Read<T>(
        ParseResult line, Option<string?> option, TextType<T> type, List<string> problems)
        where T : struct
    {
        if (line.GetValue(option) is not { } text)
        {
            return null;
        }

        if (type.Read(text, out var value) is { } error)
        {
            problems.Add($"{option.Name}: {type.Explain(error, text)}");
            return null;
        }

        return value;
    }

    /// <summary>A warning for each of these ignored options that the user has given.</summary>
    public static IEnumerable<string> WarnOfIgnored(
        ParseResult line, IEnumerable<Option> options, string when) => options
        .Where(option => line.GetResult(option) is { Implicit: false })
        .Select(option => $"{option.Name}: has no effect {when}");
}
