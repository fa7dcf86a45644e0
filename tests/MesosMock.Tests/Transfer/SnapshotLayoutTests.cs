using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.Transfer;

/// <summary>
/// Pins the order of snapshot properties, which a round trip cannot test since writer and reader
/// share one list. Released consoles need the golden file's order: a type may only gain properties
/// at its end.
/// </summary>
public sealed class SnapshotLayoutTests
{
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Static | BindingFlags.Instance | BindingFlags.DeclaredOnly;

    private static readonly Assembly Simulation = typeof(ViewCodec).Assembly;

    [Fact]
    public void The_console_snapshot_format_keeps_the_order_of_properties_and_enum_values()
    {
        var copies = Simulation.GetTypes()
            .Where(type => !type.ContainsGenericParameters && type != typeof(Shape))
            .SelectMany(type => type.GetMembers(Members).OfType<MethodBase>())
            .Where(method => method.GetParameters() is [var first, _]
                && first.ParameterType == typeof(ViewCodec))
            .ToArray();
        var enums = copies.SelectMany(copy => SourceOf(copy).GetFields(Members))
            .Select(field => Nullable.GetUnderlyingType(field.FieldType) ?? field.FieldType)
            .Where(type => type.IsEnum && type.Assembly == Simulation);

        var blocks = copies.Select(DescribeCopy).Concat(enums.Select(DescribeEnum));

        Golden.Verify(
            "snapshot-layout.txt", string.Concat(blocks.Distinct().Order(StringComparer.Ordinal)));
    }

    private static Type SourceOf(MethodBase copy) => copy.GetParameters()[1].ParameterType;

    private static string DescribeCopy(MethodBase copy)
    {
        var codec = new LayoutCodec();
        try
        {
            Invoke(copy, codec);
        }
        catch (TargetInvocationException error) when (error.InnerException is FormatException)
        {
            // Creating an empty selector or held message throws, but only after its last property
            // was visited.
        }

        return Block(SourceOf(copy), codec.Lines);
    }

    /// <summary>Calls a serializing method without a source object, which still makes it name each
    /// of its properties.</summary>
    private static void Invoke(MethodBase copy, ViewCodec codec)
    {
        if (copy is not { IsStatic: false, DeclaringType: { } type })
        {
            copy.Invoke(null, [codec, null]);
            return;
        }

        // The copy method is a constructor or a lambda, so it needs an instance, with the codec
        // that a lambda may have captured.
        var target = RuntimeHelpers.GetUninitializedObject(type);
        type.GetField(nameof(codec))?.SetValue(target, codec);
        copy.Invoke(target, [codec, null]);
    }

    private static string DescribeEnum(Type type) =>
        Block(type, Enum.GetValues(type).Cast<Enum>().Select(value => $"{value} = {value:D}"));

    private static string Block(Type type, IEnumerable<string> lines)
    {
        var name = Regex.Replace(type.ToString(), @"\w+\.|`\d", "");
        return $"{name}\n{string.Concat(lines.Select(line => $"  {line}\n"))}";
    }

    /// <summary>A codec that records each snapshot property's name, and how its encoded value
    /// begins.</summary>
    private sealed class LayoutCodec : ViewCodec
    {
        private int _depth;

        public List<string> Lines { get; } = [];

        protected override void Begin(string expression)
        {
            if (_depth == 0)
            {
                Lines.Add(Regex.Replace(expression.Split('\n')[0], @"^source\??\.", "") + ":");
            }
        }

        protected override void Enter()
        {
            Note("part", 0);
            _depth++;
        }

        protected override void Leave() => _depth--;

        protected override long CopyBits(long value) => Note("number", value);

        protected override int CopySize(int value) => Note("list", value);

        protected override double CopyReal(double value) => Note("real", value);

        protected override string CopyText(string value) => Note("text", value);

        protected override object? Refer(Shape shape, object? value) =>
            Note($"shape {shape.Number}", value);

        protected override object Default(Shape shape) => null!; // the copy is never used

        private T Note<T>(string encoding, T value)
        {
            if (_depth == 0)
            {
                Lines[^1] += $" {encoding}";
            }

            return value;
        }
    }
}
