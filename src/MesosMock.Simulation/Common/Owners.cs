namespace MesosMock.Simulation.Common;

/// <summary>Says whose task or problem it is, where a cluster has several frameworks.</summary>
internal static class Owners
{
    /// <summary>Whether names of frameworks tell any of them apart.</summary>
    public static bool AreSeveral(IEnumerable<string> names) => names.Distinct().Skip(1).Any();

    /// <summary>Such as <c>web-0 of blog</c>.</summary>
    public static string After(string task, string owner) => $"{task} of {owner}";

    /// <summary>Such as <c>blog: 1 task still missing</c>.</summary>
    public static string Before(string sentence, string owner) => $"{owner}: {sentence}";
}
