using System.CommandLine;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.Released;

/// <summary>The commands and flags of earlier releases, which users' scripts contain, still
/// work.</summary>
public sealed partial class ReleasedCommandLineTests
{
    private const string Header = "== mesosmock ";

    private static readonly ILookup<string, string> Pages = ReleasedFiles.All
        .SelectMany(release => ReleasedFiles.Read(release, "help.txt")
            .Split(Header, StringSplitOptions.RemoveEmptyEntries))
        .Select(page => page.Split('\n', 2))
        .ToLookup(page => page[0], page => page[1]);

    public static TheoryData<string> Commands => [.. Pages.Select(pages => pages.Key)];

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task A_CLI_command_keeps_the_flags_arguments_and_subcommands_of_past_releases(
        string command)
    {
        string[] released = [.. Pages[command].SelectMany(WordsOf)];

        var answer = await CommandLineHarness.InvokeAsync(
            [.. command.Split(' ', StringSplitOptions.RemoveEmptyEntries), "--help"]);

        Assert.Equal(0, answer.Code);
        Assert.NotEmpty(released);
        Assert.Empty(released.Except(AcceptedWordsOf(command).Select(WithoutBrackets)));
    }

    /// <summary>Guards the compatibility test of released flags, which would silently miss flags if
    /// the layout of the help changed.</summary>
    [Fact]
    public void The_compatibility_test_parses_every_flag_in_the_help_of_earlier_releases()
    {
        var lines = Pages.SelectMany(pages => pages).SelectMany(page => page.Split('\n'));

        var flags = lines.Where(line => line.StartsWith("  -", StringComparison.Ordinal));

        Assert.All(flags, line => Assert.NotEmpty(WordsOf(line)));
    }

    /// <summary>Strips the brackets from an option's value placeholder: since 0.4.0 the help writes
    /// it in capitals, without them.</summary>
    private static string WithoutBrackets(string word) =>
        Regex.Replace(word, "<(.+?)>", value => value.Groups[1].Value.ToUpperInvariant());

    /// <summary>The words that the parser accepts, including those hidden from the help.</summary>
    private static IEnumerable<string> AcceptedWordsOf(string name)
    {
        var root = CommandLineHarness.CreateRoot();
        var command = root.Parse(name).CommandResult.Command;
        var options = command.Options.Union(root.Options.Where(option => option.Recursive));
        return
        [
            .. options.SelectMany(SpellingsOf),
            .. ArgumentsOf(command),
            .. command.Subcommands.Select(child => child.Name),
            .. command.Subcommands.Select(
                child => string.Join(' ', ArgumentsOf(child).Prepend(child.Name))),
        ];
    }

    private static IEnumerable<string> ArgumentsOf(System.CommandLine.Command command) =>
        command.Arguments.Select(argument => $"<{argument.Name}>");

    private static IEnumerable<string> SpellingsOf(Option option)
    {
        var value = option.HelpName is null ? "" : $" <{option.HelpName}>";
        return option.Aliases.Append(option.Name).Select(name => name + value);
    }

    /// <summary>The first column of every list in a <c>--help</c> text: a flag with its value, an
    /// argument, or a command.</summary>
    private static string[] WordsOf(string page) =>
    [
        .. Entry().Matches(page).SelectMany(entry =>
        {
            // "-c, -config <FILE>": each name takes the value.
            // The value of grade --fail-on has another name in the help now.
            var value = entry.Groups["value"].Value.Replace("<VERDICT>", "<SEVERITY>");
            var names = entry.Groups["names"].Value.Split(", ");
            return names.Select(name => WithoutBrackets(name + value));
        }),
    ];

    [GeneratedRegex(
        """^  (?<names>[^ \n]+(, [^ \n]+)*)(?<value>( [^-\s]\S*)?)  +\S""",
        RegexOptions.Multiline)]
    private static partial Regex Entry();
}
