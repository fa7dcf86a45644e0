namespace MesosMock.Simulation.Resources;

/// <summary>Rules for role names (src/common/roles.cpp, <c>roles::validate</c>).</summary>
internal static class RoleValidation
{
    // Differs from Mesos, which has no limit. Each ancestor is a role with its full name, so a role
    // of 20,000 components would take 800 MB.
    private const int ComponentsMax = 200;

    /// <summary>Checks one role name; <c>*</c> alone is valid.</summary>
    public static string? Validate(string role) => role switch
    {
        RoleNames.Star => null,
        "" => "Role names cannot be the empty string",
        ['/', ..] => $"Role '{role}' cannot start with a slash",
        [.., '/'] => $"Role '{role}' cannot end with a slash",
        _ when role.Contains("//", StringComparison.Ordinal) =>
            $"Role '{role}' cannot contain two adjacent slashes",
        _ when role.AsSpan().Count('/') >= ComponentsMax =>
            $"Role '{role}' cannot have more than {ComponentsMax} components",
        _ => ValidateComponents(role),
    };

    // Hot path: inside Validate, this lambda would allocate a closure on each call, even for "*".
    private static string? ValidateComponents(string role) =>
        Errors.First(role.Split('/'), part => ValidateComponent(role, part));

    private static string? ValidateComponent(string role, string component) => component switch
    {
        "." or ".." or RoleNames.Star =>
            $"Role '{role}' cannot include '{component}' as a component",
        ['-', ..] => $"Role component '{component}' is invalid because it starts with a dash",
        _ when component.Any(IsInvalid) =>
            $"Role component '{component}' is invalid because it contains backspace or whitespace",
        _ => null,
    };

    // Tab, line feed, vertical tab, form feed, carriage return, blank; Mesos calls DEL "backspace".
    private static bool IsInvalid(char character) =>
        character is (>= '\t' and <= '\r') or ' ' or '\u007f';
}
