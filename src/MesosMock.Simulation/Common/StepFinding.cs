namespace MesosMock.Simulation.Common;

/// <summary>The parts of a story's step that tells of a lint finding.</summary>
/// <param name="Title">The finding's severity and rule.</param>
/// <param name="Message">What the framework did wrong.</param>
internal sealed record StepFinding(string Title, string Message);
