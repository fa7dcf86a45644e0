namespace MesosMock.TestSupport;

/// <summary>The xunit trait of slow tests, which a plain <c>dotnet test</c> skips and
/// <c>.ci/run</c> runs.</summary>
internal static class Tier
{
    public const string Name = nameof(Tier);

    /// <summary>The tier that runs every bug and design of the test framework against every check
    /// of <c>grade</c>.</summary>
    public const string Verdicts = "verdicts";

    /// <summary>The tier of long tests with random key presses and random clusters.</summary>
    public const string Fuzz = "fuzz";

    /// <summary>Tests that start the program many times, which is quick only if it is native.
    /// </summary>
    public const string Native = "native";
}
