namespace MesosMock.Simulation.Lint;

internal sealed class SubRefused : AttemptRule
{
    private static readonly (string Words, string Remedy)[] Remedies =
    [
        ("Not authorized", "Use a principal and roles that the ACLs allow."),
        ("not MULTI_ROLE", "Add the capability MULTI_ROLE, or use role in place of roles."),
        ("is MULTI_ROLE", "Use roles in place of role."),
        ("set of roles", "Name only roles that are in the FrameworkInfo."),
        ("principal", "Keep the principal of the first subscription."),
    ];

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "SUB-REFUSED",
        Severity = Severity.Error,
        Fires = "The master answers SUBSCRIBE with ERROR because of its content, such as the "
            + "roles.",
        Spares = "An ERROR from an action or a fault; a removed framework id.",
        Remedy = "Correct the FrameworkInfo as the message says.",
        Source = MasterValidation,
    };

    public override void OnAttempt(Attempt attempt)
    {
        if (attempt.Error is not ({ } error and not SubscriptionRules.Removed))
        {
            return;
        }

        var message = $"the master refused {Name}: \"{error}\"";
        Report(new("", message, attempt.Entry, attempt.AnswerEntry)
        {
            Remedy = Array.Find(Remedies, hint => error.Contains(hint.Words)).Remedy,
        });
    }
}
