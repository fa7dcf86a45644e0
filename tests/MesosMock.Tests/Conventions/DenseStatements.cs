using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MesosMock.Tests.Conventions;

/// <summary>Finds the forms of statements that hide a branch or an assignment.</summary>
internal static class DenseStatements
{
    /// <summary>A line for each dense statement of a file, with what to write instead.</summary>
    public static IEnumerable<string> Find(SourceFile file)
    {
        foreach (var node in file.Syntax.DescendantNodes())
        {
            if (FindRemedy(node) is { } remedy)
            {
                yield return $"{file.PlaceOf(node)}: {remedy}";
            }
        }
    }

    private static string? FindRemedy(SyntaxNode node) => node switch
    {
        AssignmentExpressionSyntax assignment when IsDiscardedBranch(assignment) => "write an if",
        AssignmentExpressionSyntax assignment when AssignsTuple(assignment) =>
            "write one assignment a line",
        ConditionalExpressionSyntax conditional when IsNested(conditional) =>
            "return early, or name the inner choice",
        _ => null,
    };

    private static bool IsDiscardedBranch(AssignmentExpressionSyntax assignment) =>
        assignment.Left is IdentifierNameSyntax { Identifier.Text: "_" }
        && assignment.Right
            is ConditionalExpressionSyntax or BinaryExpressionSyntax or SwitchExpressionSyntax;

    private static bool AssignsTuple(AssignmentExpressionSyntax assignment) =>
        assignment.Left is TupleExpressionSyntax or DeclarationExpressionSyntax
        && IsTupleLiteral(assignment.Right)
        && !IsSwap(assignment);

    private static bool IsTupleLiteral(ExpressionSyntax value) => value switch
    {
        ConditionalExpressionSyntax choice =>
            IsTupleLiteral(choice.WhenTrue) || IsTupleLiteral(choice.WhenFalse),
        _ => value is TupleExpressionSyntax,
    };

    private static bool IsSwap(AssignmentExpressionSyntax assignment) =>
        assignment.Left is TupleExpressionSyntax { Arguments: [var first, var second] }
        && assignment.Right.ToString() == $"({second}, {first})";

    private static bool IsNested(ConditionalExpressionSyntax conditional) =>
        conditional.DescendantNodes().OfType<ConditionalExpressionSyntax>().Any();
}
