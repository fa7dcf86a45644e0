namespace MesosMock.Simulation.Master;

/// <summary>The flag <c>--roles</c> (src/master/master.cpp, Master::isWhitelistedRole).</summary>
internal static class RoleWhitelist
{
    /// <summary>Whether <c>--roles</c> allows a role; listing its parents or children does not
    /// count.</summary>
    /// <param name="options">The settings of the cluster.</param>
    /// <param name="role">The role.</param>
    public static bool Contains(ClusterOptions options, string role)
    {
        var allowsAllRoles = options.Roles.Count == 0;
        return allowsAllRoles || role == RoleNames.Star || options.Roles.Contains(role);
    }

    /// <exception cref="ArgumentException">A master would not start with these roles.</exception>
    internal static void Validate(ClusterOptions options)
    {
        foreach (var role in options.Roles)
        {
            if (RoleValidation.Validate(role) is { } problem)
            {
                throw new ArgumentException(
                    $"{nameof(options.Roles)} has an invalid role: {problem}", nameof(options));
            }
        }
    }
}
