namespace MesosMock.Simulation.Master;

/// <summary>
/// Rules for ids that frameworks choose: they become directory names on agents
/// (src/common/validation.cpp, <c>validateID</c>).
/// </summary>
internal static class IdValidation
{
    /// <summary>Longest id: NAME_MAX of the platforms a master runs on.</summary>
    public const int LengthMax = 255;

    public static string? Validate(string id) => id switch
    {
        "" => "ID must not be empty",

        // Mesos counts the bytes of the UTF-8 text.
        _ when System.Text.Encoding.UTF8.GetByteCount(id) > LengthMax =>
            $"ID must not be greater than {LengthMax} characters",
        "." or ".." => $"'{id}' is disallowed",
        _ when id.Any(IsInvalid) => $"'{id}' contains invalid characters",
        _ => null,
    };

    // iscntrl in the C locale: only the ASCII control characters.
    private static bool IsInvalid(char character) =>
        character is < ' ' or '\u007f' or '/' or '\\';
}
