using System.Text;

namespace MesosMock.Protocol.Generator.Emit;

/// <summary>Collects lines of C# with the right indentation.</summary>
internal sealed class CodeWriter
{
    private const int IndentSize = 4;

    private readonly StringBuilder text = new();
    private int depth;

    /// <summary>Adds one line, without indentation if it is empty.</summary>
    public CodeWriter Line(string line = "")
    {
        if (line.Length > 0)
        {
            text.Append(' ', depth * IndentSize);
        }

        text.Append(line).Append('\n');
        return this;
    }

    public CodeWriter Lines(IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            Line(line);
        }

        return this;
    }

    /// <summary>Emits a C# declaration or statement header, and opens its block.</summary>
    public CodeWriter Open(string heading)
    {
        Line(heading).Line("{");
        depth++;
        return this;
    }

    /// <summary>Closes the innermost block, without an empty line in front.</summary>
    public CodeWriter Close(string end = "}")
    {
        depth--;
        var length = text.Length;
        var endsWithEmptyLine = length > 1 && text[length - 1] == '\n' && text[length - 2] == '\n';
        if (endsWithEmptyLine)
        {
            text.Length--;
        }

        return Line(end);
    }

    /// <summary>Adds a whole block, then an empty line.</summary>
    public CodeWriter Block(string heading, params string[] lines) =>
        Open(heading).Lines(lines).Close().Line();

    /// <summary>Emits an if statement that makes the generated method return false, then an empty
    /// line.</summary>
    public CodeWriter RefuseIf(string condition) => Block($"if ({condition})", "return false;");

    public override string ToString() => text.ToString();
}

/// <summary>Generates the XML documentation for the types and fields of the wire schema.</summary>
internal static class Docs
{
    private const int Width = 92;

    /// <summary>Documents a message or an enum with its source.</summary>
    public static void Type(CodeWriter code, WireType type)
    {
        var kind = type is WireEnum ? "enum" : "message";
        var name = $"{kind} <c>{type.Name}</c>";
        Element(code, "summary", type.Doc.Length > 0 ? type.Doc : $"The {name}.");
        Element(code, "remarks", $"<c>{type.Package.Source}</c>, {name}.");
    }

    /// <summary>Documents one field: its description, then name and number on the wire.</summary>
    public static string Field(WireField field)
    {
        var place = $"Wire field <c>{field.Name}</c> ({field.Number})";
        var fallback = field.Default == null ? "" : $", default <c>{field.Default}</c>";
        var deprecated = field.IsDeprecated ? ", deprecated" : "";
        var sentence = field.Doc.Length > 0 ? field.Doc + " " : "";
        return $"{sentence}{place}{fallback}{deprecated}.";
    }

    /// <summary>Writes one XML element, wrapped where it is long.</summary>
    public static void Element(CodeWriter code, string name, string text, string attributes = "")
    {
        var line = $"<{name}{attributes}>{text}</{name}>";
        if (line.Length <= Width)
        {
            code.Line("/// " + line);
            return;
        }

        code.Line($"/// <{name}{attributes}>")
            .Lines(Wrap(text).Select(part => "/// " + part))
            .Line($"/// </{name}>");
    }

    private static IEnumerable<string> Wrap(string text)
    {
        var line = "";
        foreach (var word in text.Split(' '))
        {
            if (line.Length > 0 && line.Length + word.Length + 1 > Width)
            {
                yield return line;
                line = "";
            }

            if (line.Length > 0)
            {
                line += " ";
            }

            line += word;
        }

        yield return line;
    }
}

/// <summary>Maps the fields of the wire schema to C#.</summary>
internal static class CSharpTypes
{
    private const string RootNamespace = "MesosMock.Protocol.V1";

    /// <summary>The type of one value of the field.</summary>
    public static string Element(WireMessage owner, WireField field) => field.Kind switch
    {
        FieldKind.String => "string",
        FieldKind.Bytes => "Bytes",
        FieldKind.Bool => "bool",
        FieldKind.Double => "double",
        FieldKind.Int32 => "int",
        FieldKind.Int64 => "long",
        FieldKind.UInt32 => "uint",
        FieldKind.UInt64 => "ulong",
        _ => Qualify(owner, field.Type!, field.Type!.TypeName),
    };

    public static string Property(WireMessage owner, WireField field)
    {
        var element = Element(owner, field);
        if (field.IsRepeated)
        {
            return $"Repeated<{element}>";
        }

        var isAlwaysSet = field.Label == FieldLabel.Required || field.HoldsDefault;
        return isAlwaysSet ? element : element + "?";
    }

    public static bool IsStruct(WireField field) =>
        field.Type is WireMessage message ? message.IsValue : field.Kind != FieldKind.String;

    /// <summary>The codec of the field's message or enum.</summary>
    public static string Codec(WireMessage owner, WireField field)
    {
        var codec = Qualify(owner, field.Type!, field.Type!.CodecName);
        return field.Kind == FieldKind.Enum ? codec + ".Table" : codec;
    }

    /// <summary>The field's default as a C# expression.</summary>
    public static string Default(WireMessage owner, WireField field)
    {
        var value = field.Default!;
        if (field.Type is WireEnum wireEnum)
        {
            var member = wireEnum.Members.Find(candidate => candidate.Name == value);
            return $"{Element(owner, field)}.{member.MemberName}";
        }

        return field.Kind switch
        {
            FieldKind.String => "\"" + value + "\"",
            FieldKind.Double => value.Contains(".") ? value : value + ".0",
            _ => value,
        };
    }

    private static string Qualify(WireMessage owner, WireType type, string name)
    {
        var typeNamespace = type.Package.Namespace;
        if (typeNamespace == owner.Package.Namespace || typeNamespace == RootNamespace)
        {
            return name;
        }

        var belowRoot = typeNamespace.Substring($"{RootNamespace}.".Length);
        return $"{belowRoot}.{name}";
    }
}
