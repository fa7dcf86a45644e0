using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Packages;

/// <summary>
/// An empty folder outside the checkout, in which a documentation page's commands are run without a
/// shell. Packages that the machine has not restored yet come from its NuGet feed.
/// </summary>
internal sealed partial class ReaderFolder : IDisposable
{
    private readonly PackageFolder _root = new();

    public ReaderFolder() =>
        Current = Directory.CreateDirectory(Path.Combine(_root.Path, "a clone")).FullName;

    /// <summary>The current directory for the documentation's commands.</summary>
    public string Current { get; private set; }

    /// <summary>The packed library that stands in for <c>dotnet pack</c>; null if the page packs
    /// nothing.</summary>
    public PackedLibrary? Library { get; init; }

    /// <summary>The manual's code blocks that a given test class runs.</summary>
    public static CodeBlock[] BlocksOf(string test, string language) =>
    [
        .. Pages.Blocks.Where(block =>
            block.Page is "docs/guides/DOTNET.md" or "docs/guides/TESTING.md"
            && block.OtherTest == test && block.Language == language),
    ];

    public void Save(string name, string text) =>
        File.WriteAllText(Path.Combine(Current, name), text);

    /// <summary>Runs commands that must succeed.</summary>
    /// <returns>The output of the last command.</returns>
    public async Task<string> TypeAsync(string lines)
    {
        var last = "";
        if (HereDocument().Match(lines) is { Success: true } file)
        {
            await TypeAsync(lines[..file.Index].Trim());
            Save(file.Groups["name"].Value, file.Groups["text"].Value);
            lines = lines[(file.Index + file.Length)..];
        }

        foreach (var command in lines.Split(["\n", " && "], StringSplitOptions.TrimEntries))
        {
            (var exitCode, last) = await TryAsync(command);
            Assert.True(exitCode == 0, $"{command}\n{last}");
        }

        return last;
    }

    /// <summary>Runs one command.</summary>
    public async Task<(int ExitCode, string Output)> TryAsync(string command)
    {
        string[] words = [.. Word().Matches(command).Select(word => word.Value.Trim('"', '\''))];
        switch (words)
        {
            case ["cd", var folder]:
                Current = Path.GetFullPath(folder, Current);
                return (0, "");
            case ["dotnet", "pack", "src/MesosMock.Testing", "-o", var feed]:
                Library!.CopyTo(Path.GetFullPath(feed, Current)); // given for pages that pack
                return (0, "");
            default:
                break;
        }

        var start = _root.StartOf(words[0], words[1..]);
        start.WorkingDirectory = Current;
        start.Environment["DOTNET_CLI_UI_LANGUAGE"] = "en";
        var (exitCode, output, errors) = await Programs.RunAsync(start);
        return (exitCode, output + errors);
    }

    public void Dispose() => _root.Dispose();

    [GeneratedRegex("\"[^\"]*\"|'[^']*'|\\S+")]
    private static partial Regex Word();

    [GeneratedRegex(@"(?ms)^cat > (?<name>\S+) <<'EOF'\n(?<text>.*?)^EOF\n")]
    private static partial Regex HereDocument();
}
