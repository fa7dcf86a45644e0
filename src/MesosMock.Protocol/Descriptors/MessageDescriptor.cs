namespace MesosMock.Protocol.Descriptors;

/// <summary>Describes one protobuf message type, for code that works on any message.</summary>
internal sealed class MessageDescriptor(string name, FieldDescriptor[] fields)
{
    private readonly Dictionary<string, FieldDescriptor> byName =
        fields.ToDictionary(item => item.Name, StringComparer.Ordinal);

    /// <summary>The full name, package included.</summary>
    public string Name { get; } = name;

    /// <summary>The fields in declaration order, which is the order of JSON.</summary>
    public IReadOnlyList<FieldDescriptor> Fields { get; } = fields;

    /// <summary>The fields by field number, which is the order of the protobuf encoding.</summary>
    public IReadOnlyList<FieldDescriptor> FieldsByNumber { get; } =
        [.. fields.OrderBy(item => item.Number)];

    /// <summary>The key field, if the message is an entry of a map.</summary>
    public FieldDescriptor MapKey => Fields[0];

    /// <summary>The value field, if the message is an entry of a map.</summary>
    public FieldDescriptor MapValue => Fields[1];

    /// <summary>Finds a field by its exact wire name.</summary>
    public FieldDescriptor? Find(string name) => byName.GetValueOrDefault(name);
}

/// <summary>One field of a message, for code that works on any message.</summary>
/// <param name="Name">The field's name on the wire.</param>
/// <param name="Number">The protobuf field number.</param>
/// <param name="Label">How often the field may occur.</param>
/// <param name="Kind">The kind of value that the field or map holds.</param>
/// <param name="HasWrittenDefault">Whether JSON shows the field even when it is unset.</param>
/// <param name="IsExplicit">Whether an unset field differs from one set to its default.</param>
internal sealed record FieldDescriptor(
    string Name,
    int Number,
    FieldLabel Label,
    FieldKind Kind,
    bool HasWrittenDefault = false,
    bool IsExplicit = false)
{
    /// <summary>The field's enum type. Resolved lazily, since message types refer to each
    /// other.</summary>
    public Func<EnumDescriptor>? Enum { get; init; }

    /// <summary>The nested message. For a map, the message of one entry.</summary>
    public Func<MessageDescriptor>? Message { get; init; }

    public bool IsRepeated => Label is FieldLabel.Repeated or FieldLabel.Map;
}
