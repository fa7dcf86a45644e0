using MesosMock.Protocol.V1;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Resources summed by name, regardless of role, reservation and volume: the format of
/// <c>resources</c> in a master's endpoints (src/common/http.cpp, json of Resources).
/// </summary>
internal sealed class ResourceSums
{
    // cpus, gpus, mem and disk have fields of their own, since they are always shown. Most tasks
    // have nothing else, so the dictionaries are made only when they are needed.
    private SortedDictionary<string, long>? _others;
    private SortedDictionary<string, List<ValueRange>>? _ranges;

    // The keys of each inner dictionary are a set's items, in the order in which they came.
    private SortedDictionary<string, OrderedDictionary<string, bool>>? _sets;

    // Scalars are counted in thousandths.
    private long _cpus;
    private long _gpus;
    private long _mem;
    private long _disk;

    public static void Write(Repeated<Resource> resources, ref JsonOutput json)
    {
        var sums = new ResourceSums();
        sums.Add(resources);
        sums.Write(ref json);
    }

    public static void Write(
        ReadOnlySpan<byte> name, Repeated<Resource> resources, ref JsonOutput json)
    {
        json.Name(name);
        Write(resources, ref json);
    }

    public void Add(Repeated<Resource> resources)
    {
        foreach (var resource in resources)
        {
            AddResource(resource);
        }
    }

    public void Write(ref JsonOutput json)
    {
        json.StartObject();
        Json.Member("cpus"u8, _cpus / 1000.0, ref json);
        Json.Member("gpus"u8, _gpus / 1000.0, ref json);
        Json.Member("mem"u8, _mem / 1000.0, ref json);
        Json.Member("disk"u8, _disk / 1000.0, ref json);
        foreach (var (name, thousandths) in OrNone(_others))
        {
            json.Key(name);
            json.Number(thousandths / 1000.0);
        }

        foreach (var (name, ranges) in OrNone(_ranges))
        {
            json.Key(name);
            json.String(Json.TextOf(Merge(ranges)));
        }

        foreach (var (name, items) in OrNone(_sets))
        {
            json.Key(name);
            json.String(Json.TextOf(items.Keys));
        }

        json.EndObject();
    }

    /// <summary>Writes a role's resource quantities as JSON. Zeros are omitted, and ranges and sets
    /// become counts.</summary>
    public static void WriteQuantities(
        ReadOnlySpan<byte> name, Repeated<Resource> resources, ref JsonOutput json)
    {
        var sums = new SortedDictionary<string, long>(StringComparer.Ordinal);
        foreach (var resource in resources)
        {
            var thousandths = resource.Type switch
            {
                ValueKind.Scalar => Thousandths(resource),
                ValueKind.Ranges => RangesOf(resource).Sum(range => LengthOf(range) * 1000),
                ValueKind.Set => (resource.Set?.Item.Count ?? 0) * 1000L,
                _ => 0,
            };
            sums[resource.Name] = sums.GetValueOrDefault(resource.Name) + thousandths;
        }

        json.StartObject(name);
        foreach (var (key, thousandths) in sums.Where(sum => sum.Value != 0))
        {
            json.Key(key);
            json.Number(thousandths / 1000.0);
        }

        json.EndObject();
    }

    private void AddResource(Resource resource)
    {
        var name = resource.Revocable is null ? resource.Name : resource.Name + "_revocable";
        switch (resource.Type)
        {
            case ValueKind.Scalar:
                AddScalar(name, Thousandths(resource));
                break;
            case ValueKind.Ranges when RangesOf(resource) is { Count: > 0 } ranges:
                _ranges ??= new(StringComparer.Ordinal);
                Json.GetOrAdd(_ranges, name).AddRange(ranges);
                break;
            case ValueKind.Set when resource.Set is { Item.Count: > 0 } set:
                _sets ??= new(StringComparer.Ordinal);
                var names = Json.GetOrAdd(_sets, name);
                foreach (var item in set.Item)
                {
                    names.TryAdd(item, true);
                }

                break;
        }
    }

    private void AddScalar(string name, long thousandths)
    {
        switch (name)
        {
            case "cpus":
                _cpus += thousandths;
                break;
            case "gpus":
                _gpus += thousandths;
                break;
            case "mem":
                _mem += thousandths;
                break;
            case "disk":
                _disk += thousandths;
                break;
            default:
                _others ??= new(StringComparer.Ordinal);
                _others[name] = _others.GetValueOrDefault(name) + thousandths;
                break;
        }
    }

    private static IEnumerable<KeyValuePair<string, T>> OrNone<T>(
        IEnumerable<KeyValuePair<string, T>>? sums) => sums ?? [];

    private static long Thousandths(Resource resource) =>
        (long)Math.Round((resource.Scalar?.Value ?? 0) * 1000);

    private static long LengthOf(ValueRange range) => (long)(range.End - range.Begin + 1);

    private static Repeated<ValueRange> RangesOf(Resource resource) =>
        resource.Ranges?.Range ?? default;

    private static List<ValueRange> Merge(List<ValueRange> ranges)
    {
        var merged = new List<ValueRange>();
        foreach (var range in ranges.OrderBy(range => range.Begin))
        {
            var touchesPrevious = merged.Count > 0 && merged[^1].End + 1 >= range.Begin;
            if (touchesPrevious)
            {
                merged[^1] = merged[^1] with { End = Math.Max(merged[^1].End, range.End) };
            }
            else
            {
                merged.Add(range);
            }
        }

        return merged;
    }
}
