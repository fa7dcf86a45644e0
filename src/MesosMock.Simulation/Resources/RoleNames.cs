namespace MesosMock.Simulation.Resources;

/// <summary>Relations between hierarchical role names (src/common/roles.hpp).</summary>
internal static class RoleNames
{
    /// <summary>The role of frameworks that name none, and of unreserved resources.</summary>
    public const string Star = "*";

    /// <summary>True for <c>a/b</c> below <c>a</c>, at any depth; a role is not below itself.
    /// </summary>
    public static bool IsStrictSubroleOf(string descendant, string ancestor) =>
        descendant.Length > ancestor.Length
        && descendant[ancestor.Length] == '/'
        && descendant.StartsWith(ancestor, StringComparison.Ordinal);

    /// <summary>The parent role; empty for a top-level role.</summary>
    public static string ParentOf(string role)
    {
        var slash = role.LastIndexOf('/');
        return slash > 0 ? role[..slash] : "";
    }
}
