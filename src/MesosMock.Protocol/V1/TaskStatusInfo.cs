namespace MesosMock.Protocol.V1;

internal sealed partial record TaskStatusInfo
{
    /// <summary>The <see cref="ErrorText.Kept"/> form of the message; null if the message quotes no
    /// value. It is not on the wire.</summary>
    internal string? KeptMessage { get; init; }
}
