namespace MesosMock.TestSupport;

/// <summary>The trait of tests that <c>dotnet test</c> leaves to <c>.ci/run</c>.</summary>
internal static class Tier
{
    public const string Name = nameof(Tier);

    /// <summary>Every bug and design of the test framework against every check.</summary>
    public const string Verdicts = "verdicts";

    /// <summary>Long runs, and tests of many seeds or generated inputs.</summary>
    public const string Fuzz = "fuzz";

    /// <summary>Tests that start the program many times, which is quick only if it is native.
    /// </summary>
    public const string Native = "native";
}
