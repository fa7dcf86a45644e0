namespace MesosMock.Simulation.Master;

/// <summary>
/// Sets of names as Mesos prints them in error texts (stout stringify.hpp): <c>{ a, b }</c>.
/// Where Mesos prints a hash set in any order, the names here are sorted.
/// </summary>
internal static class SetText
{
    public static string Print(IEnumerable<string> names)
    {
        var sorted = names.Distinct().Order(StringComparer.Ordinal);
        return "{ " + string.Join(", ", sorted) + " }";
    }
}
