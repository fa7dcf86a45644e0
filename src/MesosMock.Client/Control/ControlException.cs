namespace MesosMock.Testing;

/// <summary>The control API refused a request.</summary>
public sealed class ControlException : Exception
{
    /// <summary>Creates an exception.</summary>
    /// <param name="status">The HTTP status.</param>
    /// <param name="message">What is wrong, and what is allowed.</param>
    /// <param name="nearest">Similar valid names.</param>
    public ControlException(int status, string message, IReadOnlyList<string> nearest)
        : base(message)
    {
        Status = status;
        Nearest = nearest;
    }

    /// <summary>The HTTP status: 400, 401, 403, 404, 409, 413, 500, 503; or 426 if the mock is
    /// older than this library.</summary>
    public int Status { get; }

    /// <summary>Valid names that resemble the mistyped name in the refused request; often
    /// empty.</summary>
    public IReadOnlyList<string> Nearest { get; }

    /// <summary>The name of what helps, for which the console has a key; null for none.</summary>
    internal string? ShownRemedy { get; init; }
}
