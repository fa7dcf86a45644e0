using System.Diagnostics.CodeAnalysis;

namespace MesosMock.Simulation.Actions;

/// <summary>An action's reason for a refusal, or a remark after its effect.</summary>
/// <param name="Text">The sentence for a user who has typed the line.</param>
internal sealed record ActionSentence(string Text)
{
    public Remedy Remedy { get; init; }

    /// <summary>The parameter or setting with which the sentence begins; null for none.</summary>
    public string? Field { get; private init; }

    /// <summary>The sentence for a user who has pressed a key or filled in a form. It has a field's
    /// label in place of its name, and no hint about the line.</summary>
    public string FormText
    {
        get => field ?? Text;
        init;
    }

    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator ActionSentence?(string? text) =>
        text is null ? null : new(text);

    /// <summary>Such as <c>task web-1 has no check</c>.</summary>
    public static ActionSentence Of(TaskLabel task, string state) =>
        new($"task {task.Text} {state}");

    /// <summary>A sentence that begins with the name of a parameter or of a setting.</summary>
    public static ActionSentence OfField(string name, string after) =>
        new($"{name}{after}") { Field = name, FormText = FieldText.SubjectOf(name) + after };

    /// <summary>The same sentence, about a failure that the user can end.</summary>
    public ActionSentence OfActiveFailure() => this with { Remedy = Remedy.EndFailure };

    /// <summary>Adds what to write in the line.</summary>
    public ActionSentence WithHint(string hint) =>
        this with { Text = Text + hint, FormText = FormText };
}

/// <summary>What helps after a refusal. The console names the key for it.</summary>
internal enum Remedy
{
    None,
    EndFailure,
    ListActive,
    AllowEndedTasks,
    ResumeTime,
}
