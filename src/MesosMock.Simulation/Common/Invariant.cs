using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace MesosMock.Simulation.Common;

/// <summary>Checks conditions that only a bug in our own code can violate, in release builds,
/// too.</summary>
internal static class Invariant
{
    /// <exception cref="InvariantBrokenException">The condition is false.</exception>
    public static void Holds(
        [DoesNotReturnIf(false)] bool condition,
        [CallerArgumentExpression(nameof(condition))] string text = "")
    {
        if (!condition)
        {
            throw new InvariantBrokenException(text);
        }
    }
}

/// <summary>
/// The simulator reached a state that its own rules exclude: a bug in the simulator.
/// </summary>
internal sealed class InvariantBrokenException(string condition)
    : Exception($"This must be true and is not: {condition}");
