namespace MesosMock.Observing.Lint;

internal sealed class SubRefused : AttemptRule
{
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
        // Compares with Mesos's own ERROR text, since the lint rule judges by what the framework
        // saw on the wire.
        if (attempt.Error is null or SubscriptionRules.Removed)
        {
            return;
        }

        var message = $"the master refused {Name}: \"{attempt.Error}\"";
        Report(new Claim(NoSubject, message, attempt.Entry, attempt.AnswerEntry)
        {
            Remedy = FindRemedy(attempt.RefusalKind),
        });
    }

    private static string? FindRemedy(RefusalKind kind) => kind switch
    {
        RefusalKind.NotAuthorized => "Use a principal and roles that the ACLs allow.",
        RefusalKind.RolesWithoutMultiRole =>
            "Add the capability MULTI_ROLE, or use role in place of roles.",
        RefusalKind.RoleWithMultiRole => "Use roles in place of role.",
        RefusalKind.RoleNotSubscribed => "Name only roles that are in the FrameworkInfo.",
        RefusalKind.PrincipalChanged => "Keep the principal of the first subscription.",
        _ => null,
    };
}
