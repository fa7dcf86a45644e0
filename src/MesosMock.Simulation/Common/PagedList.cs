using System.Collections;

namespace MesosMock.Simulation.Common;

/// <summary>
/// Items in insertion order, and the list of their snapshots. An item is removed in constant time
/// by its slot. The snapshots are cached page by page: reading them again costs no more than the
/// pages that changed, however long the list is.
/// </summary>
/// <remarks>
/// During enumeration, the current item may be removed. Items added meanwhile are not enumerated.
/// An item that changes reports it with <see cref="PageSlot.Touch"/>.
/// </remarks>
/// <param name="view">Returns the snapshot of an item; the same one until the item changes.</param>
internal sealed class PagedList<T, TView>(Func<T, TView> view) : IEnumerable<T>
    where T : class
{
    // The list's pages are small, because one item keeps a whole page in memory, and each change
    // copies a page.
    private const int PageSize = 64;
    private const int FirstPageSize = 4;

    private Page? _firstPage;
    private Page? _lastPage;
    private int _pageCount;
    private ViewList<TView> _views;
    private bool _isStale;

    public int Count { get; private set; }

    /// <summary>The oldest item; null if there is none.</summary>
    public T? First => _firstPage?.First;

    public ViewList<TView> Views
    {
        get
        {
            if (_isStale)
            {
                _views = GatherViews();
                _isStale = false;
            }

            return _views;
        }
    }

    /// <summary>Builds the items' missing snapshots before <see cref="Views"/> is read, one page of
    /// the list per step. The list may change between steps.</summary>
    /// <returns>The number of items on each prepared page.</returns>
    public IEnumerable<int> Prepare()
    {
        for (var page = _firstPage; page is not null; page = page.Next)
        {
            if (!_isStale)
            {
                yield break;
            }

            if (!page.HasViews)
            {
                page.GetOrMakeViews(view);
                yield return page.Count;
            }
        }
    }

    public PageSlot Add(T item)
    {
        if (_lastPage is null || _lastPage.IsFull)
        {
            var capacity = _firstPage is null ? FirstPageSize : PageSize;
            Append(new Page(this, capacity));
        }

        Count++;
        var page = _lastPage!; // not null: appended above at the latest
        var place = page.Add(item);
        return new PageSlot(page, place);
    }

    /// <summary>Removes an item.</summary>
    /// <param name="slot">The item's slot in this list. The caller must clear it, since its page
    /// would keep all later pages in memory.</param>
    public void Remove(PageSlot slot)
    {
        var page = (Page)slot.Page!; // a taken slot has a page
        page.Remove(slot.Place);
        Count--;
        if (page.Count == 0)
        {
            Unlink(page);
        }
    }

    public IEnumerator<T> GetEnumerator()
    {
        // Remember the list's last page now, so that items added during the enumeration are left
        // out.
        var finalPage = _lastPage;
        var finalPageEnd = finalPage?.End ?? 0;
        for (var page = _firstPage; page is not null; page = page.Next)
        {
            var pageEnd = page == finalPage ? finalPageEnd : page.End;
            for (var place = 0; place < pageEnd; place++)
            {
                if (page[place] is { } item)
                {
                    yield return item;
                }
            }

            if (page == finalPage)
            {
                yield break;
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private void Append(Page page)
    {
        page.Previous = _lastPage;
        if (_lastPage is null)
        {
            _firstPage = page;
        }
        else
        {
            _lastPage.Next = page;
        }

        _lastPage = page;
        _pageCount++;
    }

    /// <summary>
    /// Unlinks an empty page. It keeps its link to the next page for a running enumeration.
    /// </summary>
    private void Unlink(Page page)
    {
        if (page.Previous is { } previous)
        {
            previous.Next = page.Next;
        }
        else
        {
            _firstPage = page.Next;
        }

        if (page.Next is { } next)
        {
            next.Previous = page.Previous;
        }
        else
        {
            _lastPage = page.Previous;
        }

        _pageCount--;
    }

    private ViewList<TView> GatherViews()
    {
        var pages = new TView[_pageCount][];
        var index = 0;
        for (var page = _firstPage; page is not null; page = page.Next)
        {
            pages[index++] = page.GetOrMakeViews(view);
        }

        return ViewList<TView>.OfFilledPages(pages);
    }

    private sealed class Page(PagedList<T, TView> list, int capacity) : PagedListPage
    {
        private T?[] _items = new T?[capacity];
        private TView[]? _views;

        public Page? Previous { get; set; }

        public Page? Next { get; set; }

        /// <summary>The number of slots that are or were taken; no slot is reused.</summary>
        public int End { get; private set; }

        public int Count { get; private set; }

        public bool IsFull => End == PageSize;

        public bool HasViews => _views is not null;

        public T? First => Array.Find(_items, item => item is not null);

        public T? this[int place] => _items[place];

        public int Add(T item)
        {
            if (End == _items.Length)
            {
                Array.Resize(ref _items, Math.Min(End * 2, PageSize));
            }

            Touch();
            Count++;
            var place = End;
            _items[place] = item;
            End++;
            return place;
        }

        public void Remove(int place)
        {
            Invariant.Holds(_items[place] is not null);
            Touch();
            _items[place] = null;
            Count--;
        }

        public override void Touch()
        {
            _views = null;
            list._isStale = true;
        }

        public TView[] GetOrMakeViews(Func<T, TView> view) => _views ??= MakeViews(view);

        private TView[] MakeViews(Func<T, TView> view)
        {
            var views = new TView[Count];
            var index = 0;
            foreach (var item in _items)
            {
                if (item is not null)
                {
                    views[index++] = view(item);
                }
            }

            return views;
        }
    }
}

/// <summary>A page of a <see cref="PagedList{T, TView}"/>, as its items see it.</summary>
internal abstract class PagedListPage
{
    public abstract void Touch();
}

/// <summary>An item's position in a <see cref="PagedList{T, TView}"/>; the default means
/// none.</summary>
internal readonly struct PageSlot(PagedListPage page, int place)
{
    public PagedListPage? Page { get; } = page;

    public int Place { get; } = place;

    public bool IsTaken => Page is not null;

    public void Touch() => Page?.Touch();
}

/// <summary>An object whose snapshot is cached until the object changes.</summary>
internal interface IHasView
{
    /// <summary>Marks the cached snapshot as out of date.</summary>
    void Changed();
}
