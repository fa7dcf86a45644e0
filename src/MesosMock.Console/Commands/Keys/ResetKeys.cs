namespace MesosMock.Console.Commands;

/// <summary>The key for a fresh cluster.</summary>
internal static class ResetKeys
{
    public const string Name = "reset-cluster";

    public static readonly (string Name, string Text) Hint = (Name, "gives a fresh cluster");

    // Not a letter: it discards the cluster without a question, and Caps Lock turns c into C.
    public static KeyBinding Create() => new(
        Name,
        "Ctrl-R",
        "",
        "starts a fresh cluster; the expectation and the breakpoints stay",
        context => context.Act(ClusterActions.Reset));
}
