namespace MesosMock.Simulation.Configuration;

/// <summary>The options of a run that no scenario file can hold.</summary>
/// <param name="Words">The arguments for <c>scenario run</c>, without secrets.</param>
/// <param name="Notes">Sentences that say what the arguments lack.</param>
internal sealed record RerunOptions(IReadOnlyList<string> Words, IReadOnlyList<string> Notes);
