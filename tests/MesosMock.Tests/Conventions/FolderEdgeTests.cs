using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>A folder does not name the types of a folder that is built on it.</summary>
public sealed partial class FolderEdgeTests
{
    private const string Root = "";

    private static readonly string[] ObserverFolders = ["Lint", "Stories", "Judging", "Waits"];

    [Theory]
    [InlineData("Server", "Loop", "Control")]
    [InlineData("Server", "Streams", "Endpoints")]
    [InlineData("Server", "Security", "Control")]
    [InlineData("Server", "Security", "Endpoints")]
    [InlineData("Simulation", "Common", "Views")]
    [InlineData("Simulation", "Resources", "Master")]
    [InlineData("Simulation", "Configuration", "Master")]
    [InlineData("Simulation", "Selectors", "Actions")]
    [InlineData("Simulation", "Judging", "Waits")]
    [InlineData("Simulation", "Stories", "Waits")]
    public void A_lower_folder_names_no_type_of_a_higher_one(
        string project, string lower, string higher)
    {
        var folders = FoldersOf(project);

        Assert.Empty(Uses([.. folders[lower]], [.. folders[higher]]));
    }

    [Fact]
    public void No_folder_of_the_server_names_a_type_of_its_root_which_composes_them()
    {
        var folders = FoldersOf("Server");
        var others = folders.Where(folder => folder.Key != Root).SelectMany(files => files);

        Assert.Empty(Uses([.. others], [.. folders[Root]]));
    }

    [Theory]
    [InlineData("Master")]
    [InlineData("Agents")]
    [InlineData("Emulation")]
    [InlineData("Faults")]
    [InlineData("Actions")]
    [InlineData("Selectors")]
    [InlineData("Resources")]
    [InlineData("Journal")]
    public void What_makes_a_run_only_notifies_the_observers(string folder)
    {
        var folders = FoldersOf("Simulation");
        var observers = ObserverFolders.SelectMany(name => folders[name]);
        var lines = folders[folder].SelectMany(file => file.Code);

        Assert.Empty(Uses([.. folders[folder]], [.. observers]));
        Assert.DoesNotContain(lines, line => ObserversButNoNotification().IsMatch(line.Text));
    }

    private static ILookup<string, SourceFile> FoldersOf(string project) => SourceTree.Files
        .Where(file => file.Path.Split('/')[1] == $"MesosMock.{project}")
        .ToLookup(file => file.Path.Split('/') is [_, _, var folder, _, ..] ? folder : Root);

    private static IEnumerable<string> Uses(SourceFile[] users, SourceFile[] used)
    {
        Assert.NotEmpty(users);
        Assert.NotEmpty(used);
        var types = used.SelectMany(file => file.Types).ToHashSet(StringComparer.Ordinal);
        return from file in users
               from line in file.Code
               from name in TypeNameOrText().Matches(line.Text)
               where types.Contains(name.Value)
               select $"{file.Path}:{line.Number} names {name.Value}";
    }

    [GeneratedRegex(@"\bObservers\b(?!\.On[A-Z])")]
    private static partial Regex ObserversButNoNotification();

    /// <summary>
    /// A name that is no member and no property being declared or set; or a text in quotes, which
    /// equals no name.
    /// </summary>
    [GeneratedRegex("""
        "(\\.|[^"\\])*"|(?<![\w.])[A-Z]\w*\b(?! = | \{ get)
        """)]
    private static partial Regex TypeNameOrText();
}
