using System.Security.Cryptography;
using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MesosMock.Mutation;

/// <summary>A condition that can be switched off, which gives it a fixed value.</summary>
/// <param name="Id">The number of its switch.</param>
/// <param name="Condition">The condition in its file.</param>
/// <param name="Value">The fixed value.</param>
internal sealed record Mutant(int Id, ExpressionSyntax Condition, bool Value)
{
    public string FilePath => Condition.SyntaxTree.FilePath;

    public string FileName => Path.GetFileName(FilePath);

    public int Line => Condition.GetLocation().GetLineSpan().StartLinePosition.Line + 1;

    private string Text =>
        string.Join(' ', $"{Condition}".Split('\n', StringSplitOptions.TrimEntries));

    public static List<Mutant> FindAll(IEnumerable<string> paths)
    {
        var options = new CSharpParseOptions(LanguageVersion.Preview);
        var conditions = paths.Order(StringComparer.Ordinal)
            .Select(path => CSharpSyntaxTree.ParseText(File.ReadAllText(path), options, path))
            .SelectMany(tree => tree.GetRoot().DescendantNodes().OfType<ExpressionSyntax>())
            .SelectMany(ValuesOf, (node, value) => (Node: node, Value: value))
            .Where(one => !DeclaresVariable(one.Node));
        return [.. conditions.Select((one, id) => new Mutant(id, one.Node, one.Value))];
    }

    /// <summary>The place in a sample. It depends on no line number, so a seed draws nearly the
    /// same conditions after an edit.</summary>
    public string Rank(int seed) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed} {FileName} {Text}")));

    public override string ToString() =>
        $"{FileName}:{Line}: {(Value ? "always" : "never")} {Text}";

    private static bool[] ValuesOf(ExpressionSyntax node)
    {
        var isAnd = node.IsKind(SyntaxKind.LogicalAndExpression);
        var isOr = node.IsKind(SyntaxKind.LogicalOrExpression);
        var isBranch = node.Parent is IfStatementSyntax
            || (node.Parent as ConditionalExpressionSyntax)?.Condition == node;
        return node.Parent?.Kind() switch
        {
            SyntaxKind.LogicalAndExpression when !isAnd => [true],
            SyntaxKind.LogicalOrExpression when !isOr => [false],

            // A test that needs a or b also notices if "a && b" is always true.
            _ when isBranch => isAnd || isOr ? [isOr] : [false, true],
            _ => [],
        };
    }

    // Without "task is { } found", the code that uses "found" would not compile.
    private static bool DeclaresVariable(ExpressionSyntax node) => node
        .DescendantNodes(child => child is not LambdaExpressionSyntax)
        .Any(child => child is SingleVariableDesignationSyntax);
}
