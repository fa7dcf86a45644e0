using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MesosMock.Tests.Conventions;

/// <summary>Code in a source folder does not use the types of a folder that depends on
/// it.</summary>
public sealed class FolderEdgeTests
{
    private const string Root = "";

    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData("Server", "Loop", "Control")]
    [InlineData("Server", "Streams", "Endpoints")]
    [InlineData("Server", "Security", "Control")]
    [InlineData("Server", "Security", "Endpoints")]
    [InlineData("Simulation", "Common", "Views")]
    [InlineData("Simulation", "Resources", "Master")]
    [InlineData("Simulation", "Configuration", "Master")]
    [InlineData("Simulation", "Selectors", "Actions")]
    [InlineData("Observing", "Judging", "Stories")]
    [InlineData("Observing", "Judging", "Waits")]
    [InlineData("Observing", "Stories", "Waits")]
    [InlineData("Snapshots", "Views", "Transfer")]
    public void Code_in_a_lower_layer_folder_uses_no_type_of_a_higher_layer_folder(
        string project, string lower, string higher)
    {
        var folders = FoldersOf(project);

        Assert.Empty(Uses([.. folders[lower]], [.. folders[higher]]));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void No_subfolder_of_the_server_project_uses_a_type_of_the_project_root()
    {
        var folders = FoldersOf("Server");
        var others = folders.Where(folder => folder.Key != Root).SelectMany(files => files);

        Assert.Empty(Uses([.. others], [.. folders[Root]]));
    }

    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData("class A { Problem? Problem { get; } }", 1)]
    [InlineData("class A { object B => Problem.None; }", 1)]
    [InlineData("class A { string Problem { get; } int B => Problem.Length; }", 0)]
    [InlineData("class A { object B => new C { Problem = d.Problem }; }", 0)]
    public void The_dependency_scan_tells_a_type_from_a_member_with_the_same_name(
        string code, int count)
    {
        var used = new SourceFile("Problem.cs", ["internal sealed record Problem;"]);

        Assert.Equal(count, Uses([new SourceFile("A.cs", [code])], [used]).Count());
    }

    private static ILookup<string, SourceFile> FoldersOf(string project) => SourceTree.Files
        .Where(file => file.Path.Split('/')[1] == $"MesosMock.{project}")
        .ToLookup(file => file.Path.Split('/') switch
        {
            [_, _, var folder, _, ..] => folder,
            _ => Root,
        });

    private static IEnumerable<string> Uses(SourceFile[] users, SourceFile[] used)
    {
        Assert.NotEmpty(users);
        Assert.NotEmpty(used);
        var types = used.SelectMany(file => file.Types).ToHashSet(StringComparer.Ordinal);
        return from file in users
               from name in file.Syntax.DescendantNodes().OfType<SimpleNameSyntax>()
               where types.Contains(name.Identifier.Text) && MayBeType(name, file)
               select $"{file.PlaceOf(name)} names {name.Identifier}";
    }

    /// <summary>Whether an identifier may refer to a type; false for a member or parameter that
    /// only shares a type's name.</summary>
    private static bool MayBeType(SimpleNameSyntax name, SourceFile file)
    {
        if (name.Parent is QualifiedNameSyntax outer)
        {
            return outer.Left == name;
        }

        if (SyntaxFacts.IsInTypeOnlyContext(name))
        {
            return true;
        }

        var isMember = name.Parent switch
        {
            MemberAccessExpressionSyntax access => access.Name == name,
            MemberBindingExpressionSyntax or NameColonSyntax or AssignmentExpressionSyntax => true,
            _ => false,
        };
        var isInPropertyPattern = name.Ancestors().OfType<ExpressionColonSyntax>().Any();
        return !isMember && !isInPropertyPattern && !Declares(file, name.Identifier.Text);
    }

    private static bool Declares(SourceFile file, string name) => file.Syntax.DescendantTokens()
        .Any(token => token.Text == name && token.Parent is not SimpleNameSyntax);
}
