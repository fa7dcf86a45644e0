namespace MesosMock.Server.Loop;

/// <summary>
/// Carries out effects that need a file. This runs in the loop's turn, since it is rare and short,
/// so that the action can be refused if it fails.
/// </summary>
/// <param name="save">Writes settings into the configuration file; null without one.</param>
/// <param name="journal">The journal, which can also be written to a file.</param>
internal sealed class FileEffects(Action<IReadOnlyList<SavedRatio>>? save, JournalStore journal)
{
    /// <summary>Carries out an effect.</summary>
    /// <returns>Why the effect failed; null if it succeeded.</returns>
    public string? Apply(Effect effect)
    {
        try
        {
            switch (effect)
            {
                case Effect.SaveRatios { Values: var values }:
                    save?.Invoke(values);
                    return null;
                case Effect.RecordJournal { FileName: { } name }:
                    return journal.TryBeginRecord(name)
                        ? null
                        : "the journal is recorded already; record stop ends that";
                default:
                    return journal.TryEndRecord() ? null : "nothing is recorded";
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A problem with the file is for the user to solve; the run continues.
            return error.Message;
        }
    }
}
