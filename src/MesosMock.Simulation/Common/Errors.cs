namespace MesosMock.Simulation.Common;

internal static class Errors
{
    /// <summary>The first error that a validation function finds in some items; null if there is
    /// none.</summary>
    public static string? First<T>(IEnumerable<T> items, Func<T, string?> rule)
    {
        foreach (var item in items)
        {
            if (rule(item) is { } error)
            {
                return error;
            }
        }

        return null;
    }
}
