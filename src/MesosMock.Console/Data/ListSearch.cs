namespace MesosMock.Console.Data;

internal static class ListSearch
{
    /// <summary>The index of the first match; the number of items if none matches.</summary>
    public static int IndexOrEnd<T>(this IEnumerable<T> items, Func<T, bool> isMatch) =>
        items.TakeWhile(item => !isMatch(item)).Count();
}
