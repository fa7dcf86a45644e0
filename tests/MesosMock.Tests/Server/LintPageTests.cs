using MesosMock.Simulation.Lint;

namespace MesosMock.Tests.Server;

/// <summary>docs/LINT.md lists the rules as the catalogue has them.</summary>
public sealed class LintPageTests
{
    private const string Begin = "<!-- rules -->\n";

    [Fact]
    public void The_rules_of_the_page_are_written_from_the_catalogue()
    {
        var page = File.ReadAllText(Path.Combine(Checkout.Root, "docs", "LINT.md"))
            .ReplaceLineEndings("\n");
        var rules = LintCatalogue.All.Select(rule =>
            $"""

            ### {rule.Id}

            - **{Severities.NameOf(rule.Severity)}:** {rule.Fires}
            - **Not a finding:** {rule.Spares}
            - **Remedy:** {rule.Remedy}
            - **Source:** {rule.Source}

            """);

        Golden.Verify(
            Path.Combine("..", "..", "..", "docs", "LINT.md"),
            page[..page.IndexOf(Begin, StringComparison.Ordinal)] + Begin + string.Concat(rules));
    }
}
