namespace MesosMock.Protocol.Generator.Emit;

/// <summary>
/// Generates the rarely set fields of a C# record. They live in a second object, which exists only
/// if one of them is set. That saves 160 of the 2,250 bytes of a running task.
/// </summary>
internal static class RareEmitter
{
    public static void EmitProperty(CodeWriter code, WireMessage message, WireField field)
    {
        var name = field.PropertyName;
        var isSet = field.IsRepeated ? "!value.IsEmpty" : "value is not null";
        var getter = field.IsRepeated ? $"rare?.{name} ?? default" : $"rare?.{name}";
        Docs.Element(code, "summary", Docs.Field(field));

        // The setter copies the object that holds the rare fields, and drops it if none of them
        // remains set.
        code.Open($"public {CSharpTypes.Property(message, field)} {name}")
            .Line($"get => {getter};")
            .Open("init")
            .Block(
                $"if (rare is not null || {isSet})",
                $"rare = ((rare ?? Rare.None) with {{ {name} = value }}).OrNull();")
            .Close()
            .Close()
            .Line();
    }

    /// <summary>Generates the object that holds a message's rarely set fields, if it has
    /// any.</summary>
    public static void EmitHolder(CodeWriter code, WireMessage message)
    {
        var fields = message.Fields.FindAll(field => field.IsRare);
        if (fields.Count == 0)
        {
            return;
        }

        var properties = fields.Select(field =>
            $"public {CSharpTypes.Property(message, field)} {field.PropertyName} {{ get; init; }}");
        code.Line("private readonly Rare? rare;").Line();
        code.Open("private sealed record Rare")
            .Line("public static readonly Rare None = new();")
            .Lines(properties)
            .Line()
            .Line("// Messages are equal however their fields came to be unset.")
            .Line("public Rare? OrNull() => this == None ? null : this;")
            .Close()
            .Line();
    }
}
