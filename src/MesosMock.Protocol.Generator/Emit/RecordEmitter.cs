namespace MesosMock.Protocol.Generator.Emit;

/// <summary>Generates the immutable C# record of one protobuf message, and the class with its
/// codec.</summary>
internal static class RecordEmitter
{
    public static void Emit(CodeWriter code, WireMessage message)
    {
        Docs.Type(code, message);
        var interfaces = $"IWireMessage<{message.TypeName}>";
        if (message.IsMapEntry)
        {
            interfaces += ", IMapEntry";
        }

        if (message.IsValue)
        {
            EmitStruct(code, message, interfaces);
        }
        else
        {
            EmitClass(code, message, interfaces);
        }

        EmitInterface(code, message);
        code.Close().Line();

        code.Line($"/// <summary>Encodes and decodes <see cref=\"{message.TypeName}\"/>.</summary>")
            .Open($"internal static class {message.CodecName}");
        EmitDescriptor(code, message);
        if (message.IsMapEntry)
        {
            ReadEmitter.EmitJsonMap(code, message);
        }

        WriteEmitter.EmitJson(code, message);
        ReadEmitter.EmitJson(code, message);
        WriteEmitter.EmitProtobuf(code, message);
        ReadEmitter.EmitProtobuf(code, message);
        code.Close();
    }

    private static void EmitStruct(CodeWriter code, WireMessage message, string interfaces)
    {
        foreach (var field in message.Fields)
        {
            Docs.Element(code, "param", Docs.Field(field), $" name=\"{field.PropertyName}\"");
        }

        var parameters = message.Fields
            .Select(field => CSharpTypes.Property(message, field) + " " + field.PropertyName);
        code.Line($"internal readonly record struct {message.TypeName}(")
            .Line($"    {string.Join(", ", parameters)})")
            .Open($"    : {interfaces}");
    }

    private static void EmitClass(CodeWriter code, WireMessage message, string interfaces)
    {
        code.Open($"internal sealed partial record {message.TypeName} : {interfaces}");
        foreach (var field in message.Fields)
        {
            if (field.IsTracked)
            {
                EmitTracked(code, message, field);
                continue;
            }

            if (field.IsRare)
            {
                RareEmitter.EmitProperty(code, message, field);
                continue;
            }

            var required = field.Label == FieldLabel.Required ? "required " : "";
            var initial = field.HoldsDefault ? $" = {CSharpTypes.Default(message, field)};" : "";
            Docs.Element(code, "summary", Docs.Field(field));
            code.Line($"public {required}{CSharpTypes.Property(message, field)} "
                + $"{field.PropertyName} {{ get; init; }}{initial}").Line();
        }

        RareEmitter.EmitHolder(code, message);
    }

    private static void EmitTracked(CodeWriter code, WireMessage message, WireField field)
    {
        var type = CSharpTypes.Element(message, field);
        Docs.Element(code, "summary", Docs.Field(field));
        code.Open($"public {type} {field.PropertyName}")
            .Line($"get => {field.GivenName} ?? {CSharpTypes.Default(message, field)};")
            .Line($"init => {field.GivenName} = value;")
            .Close()
            .Line();
        Docs.Element(
            code, "summary", $"What was given for <c>{field.Name}</c>; null if it is unset.");
        code.Line($"public {type}? {field.GivenName} {{ get; init; }}").Line();
    }

    /// <summary>Connects the generated C# record to its codec without adding public
    /// members.</summary>
    private static void EmitInterface(CodeWriter code, WireMessage message)
    {
        var type = message.TypeName;
        code.Line($"static MessageDescriptor IWireMessage<{type}>.Descriptor =>")
            .Line($"    {message.CodecName}.Descriptor;")
            .Line();
        EmitFormat("Json", reader: "Utf8JsonReader", writer: "JsonOutput");
        EmitFormat("Protobuf", reader: "ProtobufInput", writer: "ProtobufOutput");

        void EmitFormat(string format, string reader, string writer)
        {
            code.Line($"static void IWireMessage<{type}>.Write{format}(")
                .Line($"    {type} message, ref {writer} output) =>")
                .Line($"    {message.CodecName}.Write{format}(message, ref output);")
                .Line();

            var read = $"{message.CodecName}.TryRead{format}";
            code.Line($"static bool IWireMessage<{type}>.TryRead{format}(")
                .Open($"    ref {reader} input, [MaybeNullWhen(false)] out {type} message)")
                .Line($"var isRead = {read}(ref input, out var found);")
                .Line("message = found ?? default!;")
                .Line("return isRead && found is not null;")
                .Close()
                .Line();
        }
    }

    /// <summary>Generates a protobuf message's descriptor, for code that works on any
    /// message.</summary>
    private static void EmitDescriptor(CodeWriter code, WireMessage message) => code
        .Line("private static readonly MessageDescriptor Table = new(")
        .Line($"    \"{message.Package.Name}.{message.Name}\",")
        .Line("    [")
        .Lines(message.Fields.Select(field => $"        {Descriptor(message, field)},"))
        .Line("    ]);")
        .Line()
        .Line("public static MessageDescriptor Descriptor => Table;")
        .Line();

    private static string Descriptor(WireMessage owner, WireField field)
    {
        // These are the optional arguments HasWrittenDefault and IsExplicit of FieldDescriptor.
        var flags = "";
        if (field.HasWrittenDefault && field.IsExplicit)
        {
            flags = ", true, true";
        }
        else if (field.HasWrittenDefault || field.IsShownEmpty)
        {
            flags = ", true";
        }

        var initializer = field.Kind switch
        {
            FieldKind.Enum => $" {{ Enum = static () => {CSharpTypes.Codec(owner, field)} }}",
            FieldKind.Message =>
                $" {{ Message = static () => {CSharpTypes.Codec(owner, field)}.Descriptor }}",
            _ => "",
        };
        return $"new(\"{field.Name}\", {field.Number}, FieldLabel.{field.Label}, "
            + $"FieldKind.{field.Kind}{flags}){initializer}";
    }
}
