namespace MesosMock.TestSupport;

/// <summary>The xunit trait of slow tests, which a plain <c>dotnet test</c> skips and
/// <c>.ci/run</c> runs.</summary>
internal static class Tier
{
    public const string Name = nameof(Tier);

    /// <summary>The tier that runs every bug and design of the test framework against every check
    /// of <c>grade</c>.</summary>
    public const string Verdicts = "verdicts";

    /// <summary>The test tier for long runs, and for tests of many seeds or generated
    /// inputs.</summary>
    public const string Fuzz = "fuzz";

    /// <summary>The test tier for tests that start the program many times, which is quick only if
    /// it is native.</summary>
    public const string Native = "native";
}
