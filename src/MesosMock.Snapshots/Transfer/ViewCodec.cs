using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using MesosMock.Protocol;

namespace MesosMock.Snapshots.Transfer;

/// <summary>Creates an object from the values that a codec returns.</summary>
/// <param name="codec">Receives and returns the values.</param>
/// <param name="source">The object to write; null, or the default, when reading.</param>
internal delegate T Copy<T>(ViewCodec codec, T? source);

/// <summary>
/// Transfers snapshots to another process, property by property. One constructor of each type
/// serves both sides. When writing it gets the source, and each call writes a value and returns it.
/// When reading it gets null, and each call returns the value that was written. This class itself
/// neither writes nor reads: it visits the values.
/// </summary>
/// <remarks>
/// A new property is one line. Values travel without names, so both sides need the same sources.
/// </remarks>
internal abstract class ViewCodec
{
    private readonly ArrayBufferWriter<byte> _message = new();

    /// <summary>Masks the messages for a reader who is not the mock's owner; null for the owner.
    /// </summary>
    public TaskSecrets? Secrets { get; init; }

    /// <summary>Whether the reader gets only what <see cref="PrivateParts"/> leaves.</summary>
    public bool HidesPrivateParts => Secrets is not null;

    protected virtual bool IsReading => false;

    /// <summary>Whether values are written. A codec that neither writes nor reads only visits
    /// them.</summary>
    protected virtual bool IsWriting => false;

    /// <summary>A value that only the mock's owner gets; the default for other readers.</summary>
    public T? Private<T>(T? value) => HidesPrivateParts ? default : value;

    public bool Flag(bool? value) => CopyFlag(value ?? false);

    public bool? FlagOrNull(bool? value)
    {
        var isPresent = CopyFlag(value is not null);
        return isPresent ? CopyFlag(value ?? false) : null;
    }

    /// <summary>Serializes or deserializes an integer, an enum value, an instant or a duration.
    /// </summary>
    public T Number<T>(T? value)
        where T : struct => CopyNumber(value ?? default);

    /// <summary>Serializes or deserializes an integer, an enum value, an instant or a duration;
    /// null if missing.</summary>
    public T? NumberOrNull<T>(T? value)
        where T : struct
    {
        var isPresent = CopyFlag(value is not null);
        return isPresent ? CopyNumber(value ?? default) : null;
    }

    public double Real(double? value) => CopyReal(value ?? 0);

    public string Text(string? value) => CopyText(value ?? "");

    public string? TextOrNull(string? value)
    {
        var isPresent = CopyFlag(value is not null);
        return isPresent ? CopyText(value ?? "") : null;
    }

    /// <summary>Serializes or deserializes a frequent text, such as an agent's id, which is sent
    /// only once.</summary>
    public string Name(string? value) => SharedOrNull(Shapes.Name, value) ?? "";

    /// <summary>Transfers a text that occurs often, and so is sent once; null without
    /// one.</summary>
    public string? NameOrNull(string? value) => SharedOrNull(Shapes.Name, value);

    public DurationDistribution Distribution(DurationDistribution? value)
    {
        var text = Text(IsWriting ? value?.ToString() : "");
        if (!IsReading)
        {
            return value!; // only a reader has no source
        }

        if (!DurationText.TryParse(text, out DurationDistribution? read, out var error))
        {
            throw new FormatException(error);
        }

        return read!; // it was parsed
    }

    /// <summary>Serializes or deserializes a value that seldom changes, as JSON.</summary>
    public T Json<T>(T? value, JsonTypeInfo<T> type)
        where T : class
    {
        if (value is null)
        {
            return JsonSerializer.Deserialize(CopyText(""), type)
                ?? throw new FormatException($"a {typeof(T).Name} is missing");
        }

        CopyText(IsWriting ? JsonSerializer.Serialize(value, type) : "");
        return value;
    }

    public double[]? RealsOrNull(double[]? value)
    {
        var isPresent = CopyFlag(value is not null);
        if (!isPresent)
        {
            return null;
        }

        var count = CopySize(value?.Length ?? 0);
        var items = new double[count];
        for (var i = 0; i < items.Length; i++)
        {
            items[i] = CopyReal(value?[i] ?? 0);
        }

        return items;
    }

    public Bytes? BytesOrNull(Bytes? value)
    {
        var isPresent = CopyFlag(value is not null);
        return isPresent ? new Bytes(CopyBlock(value.GetValueOrDefault().Span)) : null;
    }

    public ReadOnlyMemory<byte> Memory(ReadOnlyMemory<byte> value)
    {
        var block = CopyBlock(value.Span);
        return IsReading ? block.ToArray() : value;
    }

    public T Message<T>(T? value)
        where T : class, IWireMessage<T> => CopyMessage(value);

    /// <summary>Serializes or deserializes a Mesos API message that may be null.</summary>
    public T? MessageOrNull<T>(T? value)
        where T : class, IWireMessage<T>
    {
        var isPresent = CopyFlag(value is not null);
        return isPresent ? CopyMessage(value) : null;
    }

    public Repeated<T> Messages<T>(Repeated<T>? value)
        where T : IWireMessage<T>
    {
        var source = value ?? [];
        var count = CopySize(source.Count);
        if (!IsReading)
        {
            for (var i = 0; i < count; i++)
            {
                CopyMessage(source[i]);
            }

            return source;
        }

        var read = new List<T>();
        for (var i = 0; i < count; i++)
        {
            read.Add(CopyMessage<T>(default));
        }

        return [.. read];
    }

    public ResourcesView Resources(ResourcesView? value)
    {
        if (IsReading)
        {
            return ResourceParts.Read(Messages<Protocol.V1.Resource>(value: null));
        }

        var written = IsWriting ? ResourceParts.Of(value) : null;
        Messages(written);
        return value ?? ResourcesView.Empty;
    }

    /// <summary>Serializes or deserializes an object that others refer to, now or in later
    /// snapshots: it is sent once.</summary>
    public T Shared<T>(Shape<T> shape, T? value)
        where T : class =>
        SharedOrNull(shape, value) ?? throw new FormatException($"a {typeof(T).Name} is missing");

    /// <summary>Serializes or deserializes a shared object, which is sent only once; null if
    /// missing.</summary>
    public T? SharedOrNull<T>(Shape<T> shape, T? value)
        where T : class => (T?)Refer(shape, value);

    /// <summary>Serializes or deserializes a paged list of shared snapshot objects.</summary>
    public ViewList<T> Views<T>(Shape<T[]> shape, ViewList<T>? value)
    {
        var source = value?.Pages ?? [];
        var count = CopySize(source.Length);
        if (count == 0)
        {
            return default;
        }

        if (!IsReading)
        {
            foreach (var page in source)
            {
                Refer(shape, page);
            }

            return value.GetValueOrDefault();
        }

        var pages = new T[count][];
        for (var i = 0; i < count; i++)
        {
            pages[i] = (T[]?)Refer(shape, value: null) ?? [];
        }

        return new ViewList<T>(pages);
    }

    /// <summary>Serializes or deserializes one page of a paged list; the page's record contains
    /// nothing else.</summary>
    public T[] Page<T>(Shape<T> shape, T[]? page)
        where T : class
    {
        var count = CopySize(page?.Length ?? 0);
        var items = page ?? new T[count];
        for (var i = 0; i < count; i++)
        {
            items[i] = (T?)Refer(shape, items[i]) ?? throw new FormatException("a gap in a page");
        }

        return items;
    }

    /// <summary>Serializes or deserializes a nested value that has properties of its own.</summary>
    public T Part<T>(T? value, Copy<T> copy) => copy(this, value);

    /// <summary>Serializes or deserializes a nested value that has properties of its own and may be
    /// null.</summary>
    public T? PartOrNull<T>(T? value, Copy<T> copy)
        where T : class
    {
        var isPresent = CopyFlag(value is not null);
        return isPresent ? copy(this, value) : null;
    }

    /// <summary>Serializes or deserializes a short list, whose items are sent again whenever the
    /// list is.</summary>
    public ImmutableArray<T> List<T>(IReadOnlyList<T>? value, Copy<T> copy)
    {
        var count = CopySize(value?.Count ?? 0);
        var items = ImmutableArray.CreateBuilder<T>();
        for (var i = 0; i < count; i++)
        {
            var item = IsReading ? default : value![i]; // counted above
            items.Add(copy(this, item));
        }

        return items.ToImmutable();
    }

    // In the next methods, a writer stores the value and returns it. A reader ignores the value
    // and returns the stored one.
    protected virtual long CopyBits(long value) => value;

    /// <summary>Serializes or deserializes the number of items that follow; each takes at least one
    /// byte.</summary>
    protected virtual int CopySize(int value) => value;

    protected virtual double CopyReal(double value) => value;

    protected virtual string CopyText(string value) => value;

    protected virtual ReadOnlySpan<byte> CopyBlock(ReadOnlySpan<byte> value) => value;

    protected abstract object? Refer(Shape shape, object? value);

    private bool CopyFlag(bool value) => CopyBits(value ? 1 : 0) != 0;

    /// <summary>Copies a value of four or eight bytes as the integer with the same bits.</summary>
    private T CopyNumber<T>(T value)
        where T : struct
    {
        if (Unsafe.SizeOf<T>() == sizeof(long))
        {
            var bits = CopyBits(Unsafe.BitCast<T, long>(value));
            return Unsafe.BitCast<long, T>(bits);
        }

        var number = (int)CopyBits(Unsafe.BitCast<T, int>(value));
        return Unsafe.BitCast<int, T>(number);
    }

    private T CopyMessage<T>(T? value)
        where T : IWireMessage<T>
    {
        if (IsReading)
        {
            var bytes = CopyBlock([]);
            if (!WireCodec.TryRead<T>(bytes, WireFormat.Protobuf, out var read, out _))
            {
                throw new FormatException($"this is no {typeof(T).Name}");
            }

            return read;
        }

        if (IsWriting && Secrets is not null)
        {
            CopyBlock(Secrets.EncodeMasked(value!)); // null only when reading
        }
        else if (IsWriting)
        {
            _message.ResetWrittenCount();
            WireCodec.Write(value!, WireFormat.Protobuf, _message); // as above
            CopyBlock(_message.WrittenSpan);
        }

        return value!; // as above
    }
}

/// <summary>The snapshot objects that a remote console already has, by identity. Each is kept as
/// long as another kept object refers to it.</summary>
internal sealed class SharedObjects
{
    /// <summary>The number that stands for no object. Object numbers start at 1.</summary>
    public const int NoObject = 0;

    private readonly Dictionary<object, (int Number, int References)> _objects =
        new(ReferenceEqualityComparer.Instance);

    private readonly Stack<int> _freeNumbers = [];
    private int _highestNumber;

    public int Count => _objects.Count;

    /// <summary>Whether the reader of the snapshots already has a shared object.</summary>
    public bool Has(object value) => _objects.ContainsKey(value);

    /// <summary>Increments the reference count of a shared snapshot object.</summary>
    /// <returns>The object's number; <see cref="NoObject"/> if the reader does not have
    /// it.</returns>
    public int AddReference(object value)
    {
        ref var found = ref CollectionsMarshal.GetValueRefOrNullRef(_objects, value);
        if (Unsafe.IsNullRef(ref found))
        {
            return NoObject;
        }

        found.References++;
        return found.Number;
    }

    /// <summary>Adds an object that is being sent and has no references yet.</summary>
    /// <returns>The object's number.</returns>
    public int Add(object value)
    {
        if (!_freeNumbers.TryPop(out var number))
        {
            _highestNumber++;
            number = _highestNumber;
        }

        _objects.Add(value, (number, References: 0));
        return number;
    }

    /// <summary>Decrements the reference count of a shared snapshot object.</summary>
    /// <returns>The object's number, now free for reuse, if no reference is left; null
    /// otherwise.</returns>
    public int? Release(object value)
    {
        ref var found = ref CollectionsMarshal.GetValueRefOrNullRef(_objects, value);
        Invariant.Holds(!Unsafe.IsNullRef(ref found));
        found.References--;
        if (found.References > 0)
        {
            return null;
        }

        var number = found.Number;
        _objects.Remove(value);
        _freeNumbers.Push(number);
        return number;
    }
}

/// <summary>Releases objects that the reader no longer needs, if no others refer to them.</summary>
/// <param name="objects">The objects that the reader already has.</param>
internal sealed class ViewReleaser(SharedObjects objects) : ViewCodec
{
    /// <summary>The numbers of shared objects that are no longer in use.</summary>
    public List<int> Forgotten { get; } = [];

    protected override object? Refer(Shape shape, object? value)
    {
        if (value is null)
        {
            return null;
        }

        var freedNumber = objects.Release(value);
        if (freedNumber is not null)
        {
            Forgotten.Add(freedNumber.Value);

            // Walk the released snapshot object, to release the objects that it refers to as well.
            shape.Walk(this, value);
        }

        return value;
    }
}
