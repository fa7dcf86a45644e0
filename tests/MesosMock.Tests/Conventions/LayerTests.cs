using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Tests that the dependencies between projects, and between folders, go in one direction
/// only.</summary>
public sealed partial class LayerTests
{
    [Theory]
    [InlineData("MesosMock.Protocol")]
    [InlineData("MesosMock.Client")]
    [InlineData("MesosMock.Demo", "MesosMock.Client")]
    [InlineData("MesosMock.Simulation", "MesosMock.Protocol")]
    [InlineData("MesosMock.Observing", "MesosMock.Simulation")]
    [InlineData("MesosMock.Snapshots", "MesosMock.Observing")]
    [InlineData("MesosMock.Server", "MesosMock.Client", "MesosMock.Snapshots")]
    [InlineData("MesosMock.Configuration", "MesosMock.Server")]
    [InlineData("MesosMock.Scenarios", "MesosMock.Configuration")]
    [InlineData("MesosMock.Console", "MesosMock.Client", "MesosMock.Snapshots")]
    [InlineData("MesosMock", "MesosMock.Console", "MesosMock.Demo", "MesosMock.Scenarios")]
    [InlineData("MesosMock.Testing", "MesosMock.Demo", "MesosMock.Scenarios")]
    public void A_project_refers_to_the_layers_below_it_only(
        string project, params string[] allowed)
    {
        var references = SourceTree.ReferencesOf(project).Order(StringComparer.Ordinal);

        Assert.Equal(allowed, references);
    }

    [Fact]
    public void Only_the_console_shell_references_the_UI_library()
    {
        var offenders = SourceTree.Files
            .Where(file => file.Path.StartsWith("src/MesosMock.Console/", StringComparison.Ordinal)
                && !file.Path.Contains("/Shell/", StringComparison.Ordinal))
            .Where(file => file.Lines.Any(
                line => line.Contains("Terminal.Gui", StringComparison.Ordinal)))
            .Select(file => file.Path);

        Assert.Empty(offenders);
    }

    /// <param name="project">The project.</param>
    /// <param name="order">All the project's folders, lowest layer first; a dot is the project's
    /// own folder.</param>
    [Theory]
    [InlineData("MesosMock", "Hosting Manual CommandLine .")]
    [InlineData("MesosMock.Client", "Files Access Control")]
    [InlineData("MesosMock.Configuration", "Toml Tables Keys . Import")]
    [InlineData("MesosMock.Console", "Remote Themes Data Commands Panes Shell")]
    [InlineData(
        "MesosMock.Scenarios", "Files Supervision Running Reports Export Grading Live Exploring")]
    public void A_source_folder_never_uses_a_type_from_a_folder_of_a_higher_layer(
        string project, string order)
    {
        var files = SourceTree.Files
            .Where(file => file.Path.StartsWith($"src/{project}/", StringComparison.Ordinal))
            .ToLookup(file => file.Path.Split('/') is [_, _, var folder, _, ..] ? folder : ".");
        var folders = order.Split(' ');

        var offenders = folders.SelectMany((folder, layer) =>
        {
            var unseen = folders.Skip(layer + 1).SelectMany(above => files[above])
                .SelectMany(file => file.Types).ToHashSet(StringComparer.Ordinal);
            return files[folder].SelectMany(file => file.Code.SelectMany(line => NameOrText()
                .Matches(line.Text)
                .Where(name => unseen.Contains(name.Value))
                .Select(name => $"{file.Path}:{line.Number} names {name.Value}")));
        });

        Assert.Equal(folders.Order(), files.Select(folder => folder.Key).Order());
        Assert.Equal("", string.Join('\n', offenders));
    }

    /// <summary>Matches a name that is not a member of another name, or a quoted string, which
    /// contains no names.</summary>
    [GeneratedRegex("""
        "(\\.|[^"\\])*"|(?<![\w.])[A-Z]\w*
        """)]
    private static partial Regex NameOrText();
}
