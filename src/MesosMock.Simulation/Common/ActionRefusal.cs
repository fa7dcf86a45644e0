namespace MesosMock.Simulation.Actions;

/// <summary>Why an action was refused.</summary>
/// <param name="Status">
/// 400 for an invalid line, 404 for a selector that matches nothing, 409 for what is not possible
/// now.
/// </param>
/// <param name="Message">What is wrong and what is allowed, in one line.</param>
/// <param name="Nearest">Similar names that may have been meant.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ActionRefusal(int Status, string Message, IReadOnlyList<string> Nearest)
{
    /// <summary>The message in the screen's words. It is not public, since the digests in record
    /// files cover the public members.</summary>
    internal string ShownMessage
    {
        get => field ?? Message;
        init;
    }

    /// <summary>Refuses an action because its action line is invalid.</summary>
    public static ActionRefusal Bad(string message, IReadOnlyList<string>? nearest = null) =>
        new(400, message, nearest ?? []);

    /// <summary>Refuses an action line with an unknown word, and suggests a similar word if there
    /// is one.</summary>
    internal static ActionRefusal Unknown(
        string message, string word, IEnumerable<string> known) =>
        Bad(message + NearestName.Suggest(word, known), NearestName.FindAll(word, known));

    /// <summary>Refuses an action because its selector matches nothing.</summary>
    public static ActionRefusal Missing(string message, IReadOnlyList<string>? nearest = null) =>
        new(404, message, nearest ?? []);

    /// <summary>Refuses an action because it is not possible now.</summary>
    public static ActionRefusal Impossible(
        string message, IReadOnlyList<string>? nearest = null) => new(409, message, nearest ?? []);

    /// <summary>Turns a reason into a refusal that the action is not possible now; null without a
    /// reason.</summary>
    internal static ActionRefusal? FromReason(string? reason) =>
        reason is null ? null : Impossible(reason);

    /// <inheritdoc cref="FromReason(string?)"/>
    /// <param name="findReason">Called with each set of words, so it must change nothing.</param>
    internal static ActionRefusal? FromReason(Func<ActionWords, string?> findReason) =>
        findReason(ActionWords.Recorded) is { } reason
            ? Impossible(reason) with { ShownMessage = findReason(ActionWords.Shown) ?? reason }
            : null;

    /// <summary>Refuses an action as not possible now, with a sentence around this message.
    /// </summary>
    internal ActionRefusal Within(Func<string, string> surround) =>
        Impossible(surround(Message)) with { ShownMessage = surround(ShownMessage) };
}
