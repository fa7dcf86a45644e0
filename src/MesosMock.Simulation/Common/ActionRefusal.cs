using System.Diagnostics.CodeAnalysis;

namespace MesosMock.Simulation.Common;

/// <summary>Why an action was refused.</summary>
/// <param name="Status">
/// 400 for an invalid line, 404 for a selector that matches nothing, 409 for what is not possible
/// now.
/// </param>
/// <param name="Message">What is wrong and what is allowed, in one line.</param>
/// <param name="Nearest">Similar names that may have been meant.</param>
internal sealed record ActionRefusal(int Status, string Message, IReadOnlyList<string> Nearest)
{
    /// <summary>The message, with its remedy and its words for a form.</summary>
    public ActionSentence Sentence
    {
        get => field ?? new(Message);
        init;
    }

    /// <summary>Refuses an action because its action line is invalid.</summary>
    public static ActionRefusal Bad(string message, IReadOnlyList<string>? nearest = null) =>
        new(400, message, nearest ?? []);

    /// <summary>Refuses an action line with an unknown word, and suggests a similar word if there
    /// is one.</summary>
    public static ActionRefusal Unknown(
        string message, string word, IEnumerable<string> known) =>
        Bad(message + NearestName.Suggest(word, known), NearestName.FindAll(word, known));

    /// <summary>Refuses an action because it is not possible now.</summary>
    public static ActionRefusal Impossible(
        string message, IReadOnlyList<string>? nearest = null) => new(409, message, nearest ?? []);

    /// <summary>Turns a reason into a refusal that the action is not possible now; null without a
    /// reason.</summary>
    [return: NotNullIfNotNull(nameof(reason))]
    public static ActionRefusal? FromReason(ActionSentence? reason) =>
        reason is null ? null : Impossible(reason.Text) with { Sentence = reason };

    /// <summary>Refuses an action because a value in its line is invalid.</summary>
    public static ActionRefusal Invalid(
        ActionSentence reason, IReadOnlyList<string>? nearest = null) =>
        Bad(reason.Text, nearest) with { Sentence = reason };

    /// <summary>Refuses an action because its selector matches nothing.</summary>
    public static ActionRefusal Missing(
        ActionSentence reason, IReadOnlyList<string>? nearest = null) =>
        new(404, reason.Text, nearest ?? []) { Sentence = reason };

    /// <param name="isTyped">False if a key or a form has written the line.</param>
    public string MessageFor(bool isTyped) => isTyped ? Message : Sentence.FormText;
}
