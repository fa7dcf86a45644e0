namespace MesosMock.Protocol.Generator.Emit;

/// <summary>Generates the methods that serialize a message: as JSON, and in the proto2
/// encoding.</summary>
internal static class WriteEmitter
{
    /// <summary>Generates the method that writes a message as JSON, with the fields in declaration
    /// order.</summary>
    public static void EmitJson(CodeWriter code, WireMessage message)
    {
        code.Line("public static void WriteJson(")
            .Open($"    {message.TypeName} message, ref JsonOutput output)")
            .Line("output.StartObject();");
        foreach (var field in message.Fields)
        {
            EmitJsonField(code, message, field);
        }

        code.Line("output.EndObject();").Close().Line();
    }

    /// <summary>Generates the methods that write an outermost protobuf message and a nested
    /// one.</summary>
    public static void EmitProtobuf(CodeWriter code, WireMessage message)
    {
        code.Line("public static void WriteProtobuf(")
            .Open($"    {message.TypeName} message, ref ProtobufOutput output)");
        foreach (var field in message.FieldsByNumber)
        {
            EmitProtobufField(code, message, field);
        }

        code.Close().Line();

        code.Line("public static void WriteProtobuf(")
            .Open($"    int field, {message.TypeName} message, ref ProtobufOutput output)")
            .Line("var start = output.Start(field);")
            .Line("WriteProtobuf(message, ref output);")
            .Line("output.End(start);")
            .Close()
            .Line();
    }

    private static void EmitJsonField(CodeWriter code, WireMessage owner, WireField field)
    {
        var writeName = $"output.Name(\"{field.Name}\"u8);";
        var property = "message." + field.GivenName;
        if (field.IsShownEmpty)
        {
            code.Line(writeName);
            EmitJsonItems(code, owner, field, property);
        }
        else if (field.IsRepeated)
        {
            code.Open($"if (!{property}.IsEmpty)").Line(writeName);
            EmitJsonItems(code, owner, field, property);
            code.Close().Line();
        }
        else if (field.HoldsDefault)
        {
            code.Line(writeName).Line(JsonCall(owner, field, property));
        }
        else if (field.HasWrittenDefault)
        {
            var value = $"({property} ?? {CSharpTypes.Default(owner, field)})";
            code.Block(
                $"if ({property} is not null || !output.OmitsUnset)",
                writeName,
                JsonCall(owner, field, value));
        }
        else
        {
            EmitIfSet(code, field, value => [writeName, JsonCall(owner, field, value)]);
        }
    }

    private static void EmitJsonItems(
        CodeWriter code, WireMessage owner, WireField field, string property)
    {
        var loop = $"foreach (var item in {property})";
        if (field.Label == FieldLabel.Map)
        {
            var entry = (WireMessage)field.Type!;
            var writeValue = JsonCall(entry, entry.MapValue, "item.Value");
            code.Line("output.StartObject();")
                .Block(loop, "output.Key(item.Key);", writeValue)
                .Line("output.EndObject();");
        }
        else
        {
            code.Line("output.StartArray();")
                .Block(loop, "output.Item();", JsonCall(owner, field, "item"))
                .Line("output.EndArray();");
        }
    }

    private static void EmitProtobufField(CodeWriter code, WireMessage owner, WireField field)
    {
        var property = "message." + field.GivenName;
        if (field.IsRepeated)
        {
            code.Block($"foreach (var item in {property})", ProtobufCall(owner, field, "item"));
        }
        else if (field.HoldsDefault)
        {
            code.Block(
                $"if ({property} != {CSharpTypes.Default(owner, field)})",
                ProtobufCall(owner, field, property));
        }
        else
        {
            EmitIfSet(code, field, value => [ProtobufCall(owner, field, value)]);
        }
    }

    /// <summary>Generates code that always writes a required field, and an optional one only if it
    /// is set.</summary>
    private static void EmitIfSet(
        CodeWriter code, WireField field, Func<string, string[]> linesForValue)
    {
        var property = "message." + field.GivenName;
        if (field.Label == FieldLabel.Required)
        {
            code.Lines(linesForValue(property));
        }
        else
        {
            code.Block($"if ({property} is {{ }} {field.Local})", linesForValue(field.Local));
        }
    }

    private static string JsonCall(WireMessage owner, WireField field, string value) =>
        field.Kind switch
        {
            FieldKind.String => $"output.String({value});",
            FieldKind.Bytes => $"output.Base64({value});",
            FieldKind.Bool => $"output.Bool({value});",
            FieldKind.Enum => $"output.Word({CSharpTypes.Codec(owner, field)}.NameOf({value}));",
            FieldKind.Message =>
                $"{CSharpTypes.Codec(owner, field)}.WriteJson({value}, ref output);",
            FieldKind.Int32 => $"output.Number((long){value});",
            FieldKind.UInt32 => $"output.Number((ulong){value});",
            _ => $"output.Number({value});",
        };

    private static string ProtobufCall(WireMessage owner, WireField field, string value) =>
        field.Kind switch
        {
            FieldKind.Message => CSharpTypes.Codec(owner, field)
                + $".WriteProtobuf({field.Number}, {value}, ref output);",
            FieldKind.Enum => $"output.Int32({field.Number}, (int){value});",
            _ => $"output.{field.Kind}({field.Number}, {value});",
        };
}
