using System.Diagnostics.CodeAnalysis;

namespace MesosMock.Protocol;

/// <summary>One of Mesos's error texts, which may quote the values of a call, and so its secrets.
/// </summary>
/// <param name="Sent">Mesos's own text, for the client that has made the call.</param>
/// <param name="Kept">The text for every copy that the mock keeps or shows. It has a position or a
/// field in place of each value but an id, a name, a role or a resource.</param>
internal sealed record ErrorText(string Sent, string Kept)
{
    /// <summary>A text that quotes no value.</summary>
    [return: NotNullIfNotNull(nameof(text))]
    public static implicit operator ErrorText?(string? text) =>
        text is null ? null : new(text, text);

    /// <summary>Changes both forms in the same way.</summary>
    public ErrorText Map(Func<string, string> change) => new(change(Sent), change(Kept));

    /// <summary>The form that is safe anywhere.</summary>
    public override string ToString() => Kept;
}
