using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MesosMock.Tests.Conventions;

/// <summary>One file, by its path from the project's root with forward slashes.</summary>
internal sealed partial record SourceFile(string Path, IReadOnlyList<string> Lines)
{
    private static readonly CSharpParseOptions ParseOptions = new(LanguageVersion.Preview);

    public bool IsTest => !Path.StartsWith("src/", StringComparison.Ordinal);

    public string Name => System.IO.Path.GetFileNameWithoutExtension(Path);

    /// <summary>The namespace that the source file should have: its project and its first
    /// folder.</summary>
    public string ExpectedNamespace => string.Join('.', Folders.Take(2));

    /// <summary>The namespace made of the source file's project and all folders below it.</summary>
    public string NamespaceOfPath => string.Join('.', Folders);

    /// <summary>The namespace that the file declares; null where it declares none.</summary>
    public string? Namespace => Captured(NamespaceLine()).FirstOrDefault();

    /// <summary>The types that other files can see, each once.</summary>
    public IReadOnlyList<string> Types => [.. Captured(TypeLine()).Distinct()];

    public bool HasPublicType =>
        Lines.Any(line => line.StartsWith("public ", StringComparison.Ordinal));

    /// <summary>Lines with their numbers, without those that are nothing but a comment.</summary>
    public IEnumerable<(int Number, string Text)> Code => Lines
        .Select((text, index) => (index + 1, text))
        .Where(line => !line.text.TrimStart().StartsWith("//", StringComparison.Ordinal));

    public SyntaxNode Syntax =>
        field ??= CSharpSyntaxTree.ParseText(string.Join('\n', Lines), ParseOptions).GetRoot();

    private string[] Folders => Path.Split('/')[1..^1];

    /// <summary>The path and the line of a part of <see cref="Syntax"/>.</summary>
    public string PlaceOf(SyntaxNode node) =>
        $"{Path}:{node.GetLocation().GetLineSpan().StartLinePosition.Line + 1}";

    private IEnumerable<string> Captured(Regex pattern) =>
        Lines.Select(line => pattern.Match(line))
            .Where(match => match.Success)
            .Select(match => match.Groups["name"].Value);

    [GeneratedRegex("""^namespace (?<name>[\w.]+);""")]
    private static partial Regex NamespaceLine();

    [GeneratedRegex(
        """^(public|internal) ((static|sealed|abstract|partial|readonly|ref) )*"""
        + """(class|record struct|record|struct|interface|enum) (?<name>\w+)""")]
    private static partial Regex TypeLine();
}
