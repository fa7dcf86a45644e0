namespace MesosMock.Fuzz.Worlds;

/// <summary>Generates a few random fault rules with random timing, some of which heal by
/// themselves.</summary>
internal static class RandomFaults
{
    public static IReadOnlyList<FaultOptions> Make(int seed, Random random)
    {
        // Every twelfth fuzz seed uses only master faults: they are few, and do the most damage in
        // combination.
        FaultDefinition[] catalogue =
        [
            .. FaultCatalogue.All.Where(
                fault => seed % 12 != 0 || fault.Target == FaultTargetKind.Master),
        ];
        var rules = new List<FaultOptions>();
        for (var count = random.Next(1, 6); count > 0; count--)
        {
            rules.Add(One(catalogue, random));
        }

        return rules;
    }

    private static FaultOptions One(FaultDefinition[] catalogue, Random random)
    {
        var fault = new FaultOptions
        {
            Fault = catalogue[random.Next(catalogue.Length)].Id,
            Mode = random.Next(3) switch { 0 => "all", 1 => "50%", _ => "one" },
            Probability = random.NextDouble(),
            Every = random.Next(2) == 0
                ? DurationDistribution.Exponential(TimeSpan.FromSeconds(random.Next(1, 60)))
                : null,
            Max = random.Next(3) == 0 ? random.Next(1, 20) : null,
            For = random.Next(3) == 0 ? TimeSpan.FromSeconds(random.Next(1, 100)) : null,
        };

        // Shrinks these faults: their default sizes are meant to stress real clients, and would
        // slow the fuzzer down.
        return fault.Fault switch
        {
            "wire.huge-offers" => fault with { Parameters = [new("agents", "2")] },
            "update.storm" => fault with { Parameters = [new("n", "20")] },
            _ => fault,
        };
    }
}
