using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Which project may see which, and which folder of the console: one direction
/// only.</summary>
public sealed partial class LayerTests
{
    // From the lowest on.
    private static readonly string[] FoldersOfConsole =
        ["Themes", "Data", "Commands", "Panes", "Shell"];

    [Theory]
    [InlineData("MesosMock.Protocol")]
    [InlineData("MesosMock.Simulation", "MesosMock.Protocol")]
    [InlineData("MesosMock.Server", "MesosMock.Simulation")]
    [InlineData("MesosMock.Console", "MesosMock.Simulation")]
    [InlineData("MesosMock.Demo")]
    [InlineData("MesosMock", "MesosMock.Console", "MesosMock.Demo", "MesosMock.Server")]
    [InlineData("MesosMock.Testing", "MesosMock.Demo", "MesosMock.Server")]
    public void A_project_refers_to_the_layers_below_it_only(
        string project, params string[] allowed)
    {
        var references = SourceTree.ReferencesOf(project).Order(StringComparer.Ordinal);

        Assert.Equal(allowed, references);
    }

    [Fact]
    public void Only_the_shell_of_the_console_knows_what_draws_it()
    {
        var offenders = SourceTree.Files
            .Where(file => file.Path.StartsWith("src/MesosMock.Console/", StringComparison.Ordinal)
                && !file.Path.Contains("/Shell/", StringComparison.Ordinal))
            .Where(file => file.Lines.Any(
                line => line.Contains("Terminal.Gui", StringComparison.Ordinal)))
            .Select(file => file.Path);

        Assert.Empty(offenders);
    }

    [Fact]
    public void A_folder_of_the_console_never_names_a_type_of_one_above_it()
    {
        var folders = Array.ConvertAll(FoldersOfConsole, folder => SourceTree.Files
            .Where(file => file.Path.StartsWith(
                $"src/MesosMock.Console/{folder}/", StringComparison.Ordinal))
            .ToArray());

        var offenders = folders.SelectMany((files, layer) =>
        {
            var unseen = folders.Skip(layer + 1).SelectMany(above => above)
                .SelectMany(file => file.Types).ToHashSet(StringComparer.Ordinal);
            return files.SelectMany(file => file.Code.SelectMany(line => NameOrText()
                .Matches(line.Text)
                .Where(name => unseen.Contains(name.Value))
                .Select(name => $"{file.Path}:{line.Number} names {name.Value}")));
        });

        Assert.All(folders, Assert.NotEmpty);
        Assert.Empty(offenders);
    }

    /// <summary>A name that is no member of another, or a text in quotes, which has none.</summary>
    [GeneratedRegex("""
        "(\\.|[^"\\])*"|(?<![\w.])[A-Z]\w*
        """)]
    private static partial Regex NameOrText();
}
