namespace MesosMock.EndToEndTests.Documentation;

/// <summary>The documentation pages, and the code in them.</summary>
internal static class Pages
{
    private const string Indentation = "    ";
    private const string Fence = "```";

    public static IReadOnlyList<string> All { get; } =
        [
            .. Directory.EnumerateFiles(Checkout.Root, "*.md")
                .Concat(Directory.EnumerateFiles(
                    Path.Combine(Checkout.Root, "docs"), "*.md", SearchOption.AllDirectories))
                .Select(path => Path.GetRelativePath(Checkout.Root, path).Replace('\\', '/'))
                .Concat(Checkout.SourcePages)
                .Order(StringComparer.Ordinal),
        ];

    public static IReadOnlyList<CodeBlock> Blocks { get; } = [.. All.SelectMany(BlocksOf)];

    private static IEnumerable<CodeBlock> BlocksOf(string page)
    {
        var lines = File.ReadAllLines(Path.Combine(Checkout.Root, page));
        var mark = "";
        for (var i = 0; i < lines.Length; i++)
        {
            if (lines[i].StartsWith(Fence, StringComparison.Ordinal))
            {
                var end = Array.IndexOf(lines, Fence, i + 1);
                yield return new(page, i + 2, lines[i][Fence.Length..], mark, lines[(i + 1)..end]);
                (i, mark) = (end, "");
            }
            else if (lines[i].StartsWith(Indentation, StringComparison.Ordinal)
                && (i == 0 || lines[i - 1].Length == 0))
            {
                var end = EndOf(lines, i);
                yield return new(page, i + 1, "", mark,
                    [.. lines[i..end].Select(line => line.Length == 0 ? "" : line[4..])]);
                (i, mark) = (end - 1, "");
            }
            else if (lines[i].Length > 0)
            {
                var isComment = lines[i].StartsWith("<!--", StringComparison.Ordinal)
                    && lines[i].EndsWith("-->", StringComparison.Ordinal);
                mark = isComment ? lines[i][4..^3].Trim() : "";
            }
        }
    }

    /// <summary>Finds the end of an indented Markdown code block, which may contain empty
    /// lines.</summary>
    private static int EndOf(string[] lines, int start)
    {
        var end = start;
        for (var i = start; i < lines.Length; i++)
        {
            if (lines[i].StartsWith(Indentation, StringComparison.Ordinal))
            {
                end = i + 1;
            }
            else if (lines[i].Length > 0)
            {
                break;
            }
        }

        return end;
    }
}

/// <summary>A code block in a documentation page.</summary>
/// <param name="Page">The page, from the project's root.</param>
/// <param name="Line">The line on which the code begins.</param>
/// <param name="Language">The language of the code fence; empty for an indented block.</param>
/// <param name="Mark">The comment right above the block; empty if there is none.</param>
/// <param name="Lines">The block's lines, without their common indentation.</param>
internal sealed record CodeBlock(
    string Page, int Line, string Language, string Mark, IReadOnlyList<string> Lines)
{
    /// <summary>A line that begins with one of these programs is a command to type.</summary>
    private static readonly string[] Programs =
    [
        "apt-get", "bash", "cd", "curl", "docker", "dotnet", "export", "git", "go", "kill",
        "mesosmock", "node", "npm", "pip", "podman", "python3", "tmux", "wget", ".ci/run",
    ];

    public string Place => $"{Page}:{Line}";

    public string Text => string.Join('\n', Lines);

    public bool IsPython => Language == "python";

    /// <summary>Whether the block is meant to be typed or run.</summary>
    public bool IsCommand => Language is "sh" or "bash" or "console" or "python"
        || (Language.Length == 0
            && Lines.Any(line => Programs.Contains(line.Split(' ', 2)[0])));

    /// <summary>Whether the block is part of a configuration.</summary>
    public bool IsToml => Language == "toml"
        || (Language.Length == 0 && Lines[0].StartsWith('[') && !IsCommand);

    /// <summary>Why the documentation's code block is not run; null if it is.</summary>
    public string? Excuse => After("not run:");

    /// <summary>The test class that runs the documentation's code block; null if the general test
    /// of its page does.</summary>
    public string? OtherTest => After("run by:");

    /// <summary>Text that the block's output must contain; null if unspecified.</summary>
    public string? Shows => After("shows:");

    private string? After(string word) =>
        Mark.StartsWith(word, StringComparison.Ordinal) ? Mark[word.Length..].Trim() : null;
}
