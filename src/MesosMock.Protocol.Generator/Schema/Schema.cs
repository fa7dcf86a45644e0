namespace MesosMock.Protocol.Generator.Schema;

/// <summary>One protobuf package of the wire schema, read from one file.</summary>
internal sealed class WirePackage
{
    /// <summary>The protobuf package, for example <c>mesos.v1.scheduler</c>.</summary>
    public string Name { get; set; } = "";

    /// <summary>The Mesos file that the package is taken from.</summary>
    public string Source { get; set; } = "";

    public string Namespace { get; set; } = "";

    /// <summary>The messages and enums, in declaration order.</summary>
    public List<WireType> Types { get; } = new();
}

/// <summary>A message or an enum of the wire schema.</summary>
internal abstract class WireType
{
    /// <summary>The name within the package, with dots between nested types.</summary>
    public string Name { get; set; } = "";

    public WirePackage Package { get; set; } = new();

    /// <summary>The C# name of the protobuf message or enum.</summary>
    public string TypeName { get; set; } = "";

    /// <summary>The sentence that documents the type; empty when there is none.</summary>
    public string Doc { get; set; } = "";

    public string CodecName => TypeName + "Codec";
}

internal sealed class WireMessage : WireType
{
    /// <summary>Whether the generated C# record is a small struct rather than a class.</summary>
    public bool IsValue { get; set; }

    public bool IsMapEntry { get; set; }

    /// <summary>The fields, in the order in which JSON writes them.</summary>
    public List<WireField> Fields { get; } = new();

    /// <summary>The value field of a map entry, which follows the key.</summary>
    public WireField MapValue => Fields[1];

    /// <summary>The fields in the order in which protobuf writes them.</summary>
    public IEnumerable<WireField> FieldsByNumber => Fields.OrderBy(item => item.Number);
}

internal sealed class WireEnum : WireType
{
    /// <summary>The protobuf enum's values, in declaration order.</summary>
    public List<WireEnumMember> Members { get; } = new();
}

/// <summary>One field of a protobuf message, as the wire schema declares it.</summary>
internal sealed class WireField
{
    /// <summary>The field's name on the wire.</summary>
    public string Name { get; set; } = "";

    public string PropertyName { get; set; } = "";

    public int Number { get; set; }

    public FieldLabel Label { get; set; }

    public FieldKind Kind { get; set; }

    /// <summary>The field's type as written in the wire schema.</summary>
    public string TypeName { get; set; } = "";

    /// <summary>The message or enum that the field holds; null for a scalar.</summary>
    /// <value>For a map, the message made of one key and one value.</value>
    public WireType? Type { get; set; }

    /// <summary>The field's default as written in the wire schema; null if there is none.</summary>
    public string? Default { get; set; }

    public bool IsDeprecated { get; set; }

    /// <summary>
    /// Whether an unset field differs from one that is set to the default: the property of an unset
    /// field is null.
    /// </summary>
    public bool IsExplicit { get; set; }

    /// <summary>Whether a field that tracks presence gets two C# properties: while it is unset, one
    /// returns the default and the other null.</summary>
    public bool IsTracked { get; set; }

    /// <summary>The property that the codec reads and writes.</summary>
    public string GivenName => IsTracked ? "Given" + PropertyName : PropertyName;

    /// <summary>Whether JSON shows the list even if it is empty.</summary>
    public bool IsShownEmpty { get; set; }

    /// <summary>Whether the field is kept in a separate object, which most messages do not
    /// have.</summary>
    public bool IsRare { get; set; }

    /// <summary>The sentence that documents the field; empty when there is none.</summary>
    public string Doc { get; set; } = "";

    /// <summary>The line of the schema file that declares the field, for error messages.</summary>
    public int Line { get; set; }

    /// <summary>The local variable that holds this field in the generated methods.</summary>
    public string Local => Naming.Local(PropertyName);

    /// <summary>Whether an unset field is written to JSON with its default.</summary>
    public bool HasWrittenDefault =>
        Label == FieldLabel.Optional && Default != null && !IsDeprecated;

    /// <summary>Whether the C# property returns the field's default while the field is
    /// unset.</summary>
    public bool HoldsDefault => HasWrittenDefault && !IsExplicit;

    /// <summary>Whether the property is a collection.</summary>
    public bool IsRepeated => Label is FieldLabel.Repeated or FieldLabel.Map;
}

internal sealed class WireEnumMember
{
    /// <summary>The value's name on the wire.</summary>
    public string Name { get; set; } = "";

    public string MemberName { get; set; } = "";

    public int Number { get; set; }

    /// <summary>The sentence that documents the value; empty when there is none.</summary>
    public string Doc { get; set; } = "";
}

/// <summary>A wire schema file cannot be read; the error message says where and why.</summary>
internal sealed class SchemaException(string file, int line, string problem)
    : Exception($"{file}:{line}: {problem}");
