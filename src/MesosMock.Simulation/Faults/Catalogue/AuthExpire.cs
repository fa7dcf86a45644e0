namespace MesosMock.Simulation.Faults;

internal sealed class AuthExpire : MasterFault
{
    private static readonly TypedParameter<string> Principal = Parameter.Text(
        "principal", "*", "The principals whose credentials expire; * and ? are wildcards.");

    private static readonly TypedParameter<string> Secret = Parameter.Text(
        "secret", "", "The new valid secret; none if empty. The journal shows it.");

    // Reported in d2iq-archive/marathon#3806.
    public override FaultDefinition Definition => new()
    {
        Id = "auth.expire",
        Rank = 46,
        Title = "Credentials expire",
        Keywords = "authentication failure, 401, unauthorized, password rotation",
        Target = FaultTargetKind.Master,
        Does = "The masters answer 401 to secrets and tokens that were valid. Open streams stay "
            + "open, so updates arrive but cannot be acknowledged. The control API still accepts "
            + "the old credentials.",
        Must = "Alert your operator, reload the credentials, and retry with backoff. A call that "
            + "got a 401 was not carried out.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["src/master/http.cpp"],
        Parameters = [DurationParameter, Principal, Secret],
        Ignored = [.. IgnoredParameters.AfterHealing(DurationParameter)],
        FindMissingRequirement = options => options.HostFlags.Any(IsAuthentication)
            ? null
            : "it needs [master] authenticate_http_frameworks = true, or another realm",
    };

    public override Blocks BlocksNow(Framework framework) =>
        IsActing && Simulator.Masters.RefusesCallsOf(framework) ? Blocks.All : Blocks.Nothing;

    protected override Action Begin(in FaultSubject target)
    {
        var newSecret = Value(Secret).Length > 0 ? Value(Secret) : null;
        var expired = new ExpiredCredential(Value(Principal), newSecret);
        HttpFaults = HttpFaults with { Credentials = HttpFaults.Credentials.Add(expired) };
        return Undo;

        void Undo() =>
            HttpFaults = HttpFaults with { Credentials = HttpFaults.Credentials.Remove(expired) };
    }

    private static bool IsAuthentication(KeyValuePair<string, string> flag) =>
        flag.Value == "true" && flag.Key.StartsWith("authenticate_http", StringComparison.Ordinal);
}
