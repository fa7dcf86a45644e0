using System.Reflection;

namespace MesosMock.Tests.LargeInputs;

/// <summary>Finds the large texts and byte arrays that an object keeps alive. Unlike the size of
/// the heap, that does not depend on the tests that run beside it.</summary>
internal static class KeptBytes
{
    private const int LargeMin = 1_000;

    private const BindingFlags OwnFields = BindingFlags.Instance | BindingFlags.Public
        | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <returns>The bytes by the first fields on the shortest way to them.</returns>
    public static Dictionary<string, long> Of(object root)
    {
        Dictionary<string, long> bytes = [];
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        var open = new Queue<(object Value, string Way)>([(root, "")]);
        while (open.TryDequeue(out var next))
        {
            if (SizeOf(next.Value) is >= LargeMin and var size)
            {
                bytes[next.Way] = bytes.GetValueOrDefault(next.Way) + size;
            }

            foreach (var (name, part) in PartsOf(next.Value))
            {
                if (part is not null && !part.GetType().IsPrimitive && seen.Add(part))
                {
                    open.Enqueue((part, next.Way.Length < 200 ? next.Way + name : next.Way));
                }
            }
        }

        return bytes;
    }

    private static long SizeOf(object value) => value switch
    {
        string text => sizeof(char) * text.Length,
        char[] characters => sizeof(char) * characters.Length,
        byte[] array => array.Length,
        _ => 0,
    };

    private static IEnumerable<(string Name, object? Part)> PartsOf(object value) => value switch
    {
        string or MemberInfo or Pointer or System.Threading.Timer or ITimer => [],
        Array array when array.GetType().GetElementType()!.IsPrimitive => [],
        Array array => array.Cast<object?>().Select(item => ("", item)),
        _ => FieldsOf(value.GetType()).Select(field => (NameOf(field), field.GetValue(value))),
    };

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null ? [] : type.GetFields(OwnFields).Concat(FieldsOf(type.BaseType));

    private static string NameOf(FieldInfo field)
    {
        var isOurs = field.DeclaringType!.Namespace?.StartsWith("Mesos", StringComparison.Ordinal);
        var name = field.Name.Replace("k__BackingField", "", StringComparison.Ordinal);
        return isOurs == true ? $".{name.Trim('<', '>')}" : "";
    }
}
