namespace MesosMock.Server.Loop;

/// <summary>Carries out the simulator's effects that need file I/O. This rare, short work runs
/// within the loop's turn, so that the user's action can be refused if it fails.</summary>
/// <param name="saveRatios">Writes ratios into the configuration file; null without one.</param>
/// <param name="saveExpectation">Does the same for the expectation.</param>
/// <param name="journal">The journal, which can also be written to a file.</param>
/// <param name="failures">The run's files that lack something.</param>
internal sealed class FileEffects(
    Action<IReadOnlyList<SavedRatio>>? saveRatios,
    Action<ExpectationChanges>? saveExpectation,
    JournalStore journal,
    WriteFailures failures)
{
    /// <summary>Carries out a simulator effect that needs file I/O.</summary>
    /// <returns>Why the effect failed; null if it succeeded.</returns>
    public string? Apply(Effect effect)
    {
        try
        {
            switch (effect)
            {
                case Effect.SaveRatios { Values: var values }:
                    saveRatios?.Invoke(values);
                    return null;
                case Effect.SaveExpectation { Changes: var changes }:
                    saveExpectation?.Invoke(changes);
                    return null;
                case Effect.RecordJournal { FileName: { } name }:
                    if (!journal.TryBeginRecord(name))
                    {
                        return "the journal is recorded already; record stop ends that";
                    }

                    // The new file has no line yet, so a failure can only be its predecessor's.
                    failures.Remove(RunFile.Journal, name);
                    return null;
                default:
                    return journal.TryEndRecord()
                        ? null
                        : "there is no record to stop; record start FILE begins one";
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A file error is reported to the user, and the mock keeps running.
            return effect is Effect.RecordJournal { FileName: { } name }
                ? $"{name} cannot be written: {error.Message}"
                : error.Message;
        }
    }
}
