using MesosMock.Observing.Lint;

namespace MesosMock.Tests.Server;

/// <summary>docs/reference/catalogues/LINT.md lists the lint rules as their catalogue has
/// them.</summary>
public sealed class LintPageTests
{
    private const string Page = "docs/reference/catalogues/LINT.md";
    private const string Begin = "<!-- rules -->\n";

    [Fact]
    public void The_rules_in_the_lint_manual_are_generated_from_the_lint_catalogue()
    {
        var page = File.ReadAllText(Path.Combine(Checkout.Root, Page)).ReplaceLineEndings("\n");
        var rules =
            from rule in LintCatalogue.All
            group EntryOf(rule) by FamilyOf(rule) into family
            select $"\n### {family.Key}\n\n{string.Concat(family)}";

        Golden.Verify(
            Path.Combine("..", "..", "..", Page),
            page[..page.IndexOf(Begin, StringComparison.Ordinal)] + Begin + string.Concat(rules));
    }

    private static string EntryOf(LintRuleInfo rule) =>
        FaultPage.Wrap($"- **{rule.Id}** ({KindOf(rule)}): {rule.Fires} "
            + $"*Not a finding:* {rule.Spares}")
        + FaultPage.Wrap($"  - *Remedy:* {rule.Remedy} ({rule.Source})");

    private static string KindOf(LintRuleInfo rule) =>
        Severities.NameOf(rule.Severity) + (rule.DependsOnTime ? ", timed" : "");

    private static string FamilyOf(LintRuleInfo rule) => rule.Id.Split('-')[0] switch
    {
        "SUB" => "Subscriptions",
        "HB" or "EVENT" or "SLOW" => "The event stream",
        "CALL" => "Calls",
        "OFFER" => "Offers",
        "LAUNCH" or "TASK" => "Launches",
        "ACK" or "OP" => "Acknowledgements",
        "KILL" or "RECON" => "Kills and reconciliation",
        "VOLUME" or "RESERVATION" => "Reservations and volumes",
        _ => "Other rules",
    };
}
