using System.Collections;

namespace MesosMock.Simulation.Common;

/// <summary>An immutable, ordered list of snapshots. It is stored in pages (arrays), which it
/// shares with earlier and later versions of the list.</summary>
/// <typeparam name="T">The type of one snapshot.</typeparam>
internal readonly struct ViewList<T> : IReadOnlyList<T>
{
    private static readonly int[] OneStart = [0];

    private readonly T[][]? _pages;

    // The index of each page's first item.
    private readonly int[]? _starts;

    internal ViewList(T[] views)
    {
        _pages = [views];
        _starts = OneStart;
        Count = views.Length;
    }

    /// <summary>Creates one list from several pages.</summary>
    /// <param name="pages">The pages; they are not copied, and must never change.</param>
    public ViewList(IReadOnlyList<T[]> pages) :
        this([.. pages.Where(page => page.Length > 0)])
    {
    }

    // Private, or a collection expression would choose this constructor over the one that drops
    // empty pages.
    private ViewList(T[][] pages)
    {
        _pages = pages;
        _starts = new int[pages.Length];
        for (var page = 0; page < pages.Length; page++)
        {
            _starts[page] = Count;
            Count += pages[page].Length;
        }
    }

    /// <inheritdoc/>
    public int Count { get; }

    /// <summary>The arrays that store the list's items, not copied; they never change.</summary>
    internal T[][] Pages => _pages ?? [];

    /// <inheritdoc/>
    public T this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfNegative(index);
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, Count);

            // _starts is not null here, since a non-empty list has pages and their start indexes.
            var page = FindPage(_starts!, index);
            var indexInPage = index - _starts![page];
            return _pages![page][indexInPage];
        }
    }

    /// <summary>Enumerates the items without allocating.</summary>
    /// <returns>An enumerator over the pages.</returns>
    public Enumerator GetEnumerator() => new(_pages ?? []);

    IEnumerator<T> IEnumerable<T>.GetEnumerator() =>
        (_pages ?? []).SelectMany(static page => page).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => ((IEnumerable<T>)this).GetEnumerator();

    /// <summary>Creates one list from pages of which none is empty.</summary>
    internal static ViewList<T> OfFilledPages(T[][] pages) => new(pages);

    /// <summary>Creates a list of snapshots.</summary>
    /// <param name="entities">The objects in their order.</param>
    /// <param name="view">Returns the snapshot of an object.</param>
    internal static ViewList<T> Of<TEntity>(
        IReadOnlyCollection<TEntity> entities, Func<TEntity, T> view)
    {
        if (entities.Count == 0)
        {
            return default;
        }

        var views = new T[entities.Count];
        var place = 0;
        foreach (var entity in entities)
        {
            views[place++] = view(entity);
        }

        return new(views);
    }

    private static int FindPage(int[] starts, int index)
    {
        var found = Array.BinarySearch(starts, index);
        var isStartOfPage = found >= 0;
        if (isStartOfPage)
        {
            return found;
        }

        // Without an exact match, binary search returns the bitwise complement of the next page's
        // index.
        var nextPage = ~found;
        return nextPage - 1;
    }

    /// <summary>Enumerates the items of a list.</summary>
    public struct Enumerator
    {
        private readonly T[][] _pages;
        private T[] _page;
        private int _nextPage;
        private int _index;

        internal Enumerator(T[][] pages)
        {
            _pages = pages;
            _page = [];
            _index = -1;
        }

        /// <summary>The current item.</summary>
        public readonly T Current => _page[_index];

        /// <summary>Moves to the next item.</summary>
        /// <returns>Whether there is a next item.</returns>
        public bool MoveNext()
        {
            _index++;
            while (_index >= _page.Length)
            {
                if (_nextPage == _pages.Length)
                {
                    return false;
                }

                _page = _pages[_nextPage];
                _nextPage++;
                _index = 0;
            }

            return true;
        }
    }
}
