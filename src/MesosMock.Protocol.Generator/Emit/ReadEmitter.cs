namespace MesosMock.Protocol.Generator.Emit;

/// <summary>
/// Writes the methods that read a message: from plain JSON, and in the proto2 encoding. If a field
/// occurs more than once, the last value wins. This includes nested messages, which are not merged.
/// </summary>
internal static class ReadEmitter
{
    private const int Varint = 0;
    private const int Fixed64 = 1;
    private const int LengthDelimited = 2;
    private const int WireTypeBits = 3;

    public static void EmitJson(CodeWriter code, WireMessage message)
    {
        EmitStart(code, message, "TryReadJson", "Utf8JsonReader reader");
        RefuseUnlessObject(code);

        // The switch compares the length of a name first, and only then its bytes.
        var arms = message.Fields.Select(field => new SwitchArm(
            $"{field.Name.Length} when property.SequenceEqual(\"{field.Name}\"u8) =>",
            JsonReadCall(message, field, field.Local)));
        EmitFields(
            code,
            message,
            next: "JsonInput.NextProperty(ref reader, out var property)",
            subject: "property.Length",
            arms,
            skip: "JsonInput.TrySkip(ref reader, property)");
        EmitEnd(code, message);
    }

    public static void EmitProtobuf(CodeWriter code, WireMessage message)
    {
        EmitStart(code, message, "TryReadProtobuf", "ProtobufInput input");
        code.RefuseIf("!input.TryEnter(out var outerEnd)");
        EmitFields(
            code,
            message,
            next: "input.TryReadTag(out var tag)",
            subject: "tag",
            message.FieldsByNumber.SelectMany(field => ProtobufArms(message, field)),
            skip: "input.TrySkip(tag)");
        code.RefuseIf("!input.TryLeave(outerEnd)");
        EmitEnd(code, message);
    }

    /// <summary>Writes the method that reads a map from a JSON object.</summary>
    public static void EmitJsonMap(CodeWriter code, WireMessage entry)
    {
        code.Line("public static bool TryReadJsonMap(")
            .Open($"    ref Utf8JsonReader reader, out MapBuilder<{entry.TypeName}> entries)")
            .Line("entries = default;");
        RefuseUnlessObject(code);

        var readValue = JsonReadCall(entry, entry.MapValue, target: "found");
        code.Open("while (JsonInput.NextProperty(ref reader, out var property))")
            .Line($"{CSharpTypes.Element(entry, entry.MapValue)}? found = null;")
            .RefuseIf($"property.IsEmpty || !{readValue} || found is not {{ }} value")
            .Line("entries.Set(new(Encoding.UTF8.GetString(property), value));")
            .Close()
            .Line();

        code.Line("return true;").Close().Line();
    }

    private static void EmitStart(
        CodeWriter code, WireMessage message, string method, string source) =>
        code.Line($"public static bool {method}(")
            .Open($"    ref {source}, out {message.TypeName}? message)")
            .Line("message = null;");

    private static void RefuseUnlessObject(CodeWriter code) => code.Block(
        "if (reader.TokenType != JsonTokenType.StartObject)",
        "return reader.TokenType == JsonTokenType.Null;");

    /// <summary>Generates a local variable for each field, and the parsing loop that fills
    /// them.</summary>
    private static void EmitFields(
        CodeWriter code,
        WireMessage message,
        string next,
        string subject,
        IEnumerable<SwitchArm> arms,
        string skip)
    {
        code.Lines(message.Fields.Select(field => Variable(message, field)))
            .Open($"while ({next})")
            .Open($"var isRead = {subject} switch")
            .Lines(arms.SelectMany(arm => new[] { arm.Pattern, $"    {arm.Read}," }))
            .Line($"_ => {skip},")
            .Close("};")
            .Line()
            .RefuseIf("!isRead")
            .Close()
            .Line();
    }

    private static string Variable(WireMessage message, WireField field)
    {
        var element = CSharpTypes.Element(message, field);
        return field.Label switch
        {
            FieldLabel.Map => $"var {field.Local} = default(MapBuilder<{element}>);",
            FieldLabel.Repeated => $"var {field.Local} = default(RepeatedBuilder<{element}>);",
            _ => $"{element}? {field.Local} = null;",
        };
    }

    private static string JsonReadCall(WireMessage owner, WireField field, string target) =>
        field switch
        {
            { Label: FieldLabel.Map } =>
                $"{CSharpTypes.Codec(owner, field)}.TryReadJsonMap(ref reader, out {target})",
            { Label: FieldLabel.Repeated, Kind: FieldKind.Enum } =>
                $"{CSharpTypes.Codec(owner, field)}.TryReadJsonItems(ref reader, out {target})",
            { Label: FieldLabel.Repeated } => $"JsonInput.TryReadItems(ref reader, out {target})",
            { Type: not null } =>
                $"{CSharpTypes.Codec(owner, field)}.TryReadJson(ref reader, out {target})",
            _ => $"JsonInput.TryRead(ref reader, out {target})",
        };

    /// <summary>The tags of a field; a list of numbers has a second tag for the packed
    /// encoding.</summary>
    private static IEnumerable<SwitchArm> ProtobufArms(
        WireMessage owner, WireField field)
    {
        var tag = TagOf(field, WireTypeOf(field.Kind));
        yield return new SwitchArm(
            $"{tag} => // {field.Name} = {field.Number}", ProtobufReadCall(owner, field));
        if (IsNumberList(field))
        {
            yield return new SwitchArm(
                $"{TagOf(field, LengthDelimited)} => // {field.Name}, packed",
                $"input.TryAddPacked(ref {field.Local}, {NumberReader(owner, field)})");
        }
    }

    private static int TagOf(WireField field, int wireType) =>
        (field.Number << WireTypeBits) | wireType;

    private static bool IsNumberList(WireField field) =>
        field.Label == FieldLabel.Repeated && field.Kind is FieldKind.Enum or FieldKind.UInt32;

    private static string ProtobufReadCall(WireMessage owner, WireField field)
    {
        if (IsNumberList(field))
        {
            return $"input.TryAdd(ref {field.Local}, {NumberReader(owner, field)})";
        }

        if (field.IsRepeated)
        {
            return $"input.TryAdd(ref {field.Local})";
        }

        return field.Kind switch
        {
            FieldKind.Enum =>
                $"{CSharpTypes.Codec(owner, field)}.TryReadProtobuf(ref input, ref {field.Local})",
            FieldKind.Message =>
                $"{CSharpTypes.Codec(owner, field)}.TryReadProtobuf(ref input, out {field.Local})",
            _ => $"input.TryRead(out {field.Local})",
        };
    }

    private static string NumberReader(WireMessage owner, WireField field) =>
        field.Kind == FieldKind.Enum
            ? CSharpTypes.Codec(owner, field) + ".Find"
            : "static number => number";

    private static int WireTypeOf(FieldKind kind) => kind switch
    {
        FieldKind.String or FieldKind.Bytes or FieldKind.Message => LengthDelimited,
        FieldKind.Double => Fixed64,
        _ => Varint,
    };

    /// <summary>Writes the last part of both read methods. The generated code fails if a required
    /// field is missing, and otherwise builds the record from the variables.</summary>
    private static void EmitEnd(CodeWriter code, WireMessage message)
    {
        var missingChecks = message.Fields
            .Where(field => field.Label == FieldLabel.Required && !CanBeAbsent(message, field))
            .Select(field => field.Local + " is null")
            .ToList();
        if (missingChecks.Count > 0)
        {
            code.RefuseIf(string.Join(" || ", missingChecks));
        }

        if (message.IsValue)
        {
            var arguments = string.Join(", ", message.Fields.Select(ValueOf));
            code.Line($"message = new {message.TypeName}({arguments});");
        }
        else
        {
            code.Open($"message = new {message.TypeName}")
                .Lines(message.Fields.Select(field => $"{field.GivenName} = {ValueOf(field)},"))
                .Close("};");
        }

        code.Line("return true;").Close().Line();

        string ValueOf(WireField field) => ValueExpression(message, field);
    }

    /// <summary>The code that turns the variable of a field into its value in the record.</summary>
    private static string ValueExpression(WireMessage owner, WireField field)
    {
        if (field.IsRepeated)
        {
            return $"{field.Local}.Build()";
        }

        if (field.HoldsDefault)
        {
            return $"{field.Local} ?? {CSharpTypes.Default(owner, field)}";
        }

        if (CanBeAbsent(owner, field))
        {
            var empty = field.Kind == FieldKind.String ? "\"\"" : "new()";
            return $"{field.Local} ?? {empty}";
        }

        var isRequiredStruct = field.Label == FieldLabel.Required && CSharpTypes.IsStruct(field);
        return isRequiredStruct ? $"{field.Local}.Value" : field.Local;
    }

    /// <summary>The key and the value of a map entry may be absent if they are empty.</summary>
    private static bool CanBeAbsent(WireMessage owner, WireField field)
    {
        if (!owner.IsMapEntry)
        {
            return false;
        }

        if (field.Type is WireMessage message)
        {
            return message.Fields.All(item => item.Label != FieldLabel.Required);
        }

        return field.Kind == FieldKind.String;
    }

    /// <summary>One arm of the generated switch, and the call that reads its field.</summary>
    private sealed class SwitchArm(string pattern, string read)
    {
        public string Pattern => pattern;

        public string Read => read;
    }
}
