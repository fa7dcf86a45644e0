using System.Globalization;

namespace MesosMock.Protocol.Generator.Schema;

/// <summary>
/// Reads one <c>.wire</c> file. A file names its package and its source, then lists messages
/// (<c>message</c>, or <c>value</c> for those that become structs) and enums; the indented
/// lines below each are its fields or members. Text after <c>--</c> is documentation.
/// </summary>
internal sealed class PackageParser(string file)
{
    private const string DocMark = "--";

    // A field has a number, a label, a type and a name. Its options follow.
    private const int FieldWordCount = 4;

    private static readonly char[] Blanks = [' '];

    private readonly WirePackage package = new();
    private WireType? type;
    private string pendingDoc = "";
    private int line;

    /// <summary>Reads a file; throws <see cref="SchemaException"/> on the first error.</summary>
    public static WirePackage Parse(string file, string text)
    {
        var parser = new PackageParser(file);
        foreach (var rawLine in text.Split('\n'))
        {
            parser.line++;
            parser.ReadLine(rawLine.TrimEnd());
        }

        return parser.package;
    }

    private void ReadLine(string text)
    {
        var (code, doc) = SplitDoc(text);
        var words = code.Split(Blanks, StringSplitOptions.RemoveEmptyEntries);
        if (words.Length == 0)
        {
            pendingDoc = doc;
        }
        else if (code[0] != ' ')
        {
            ReadHeading(words);
        }
        else if (type is WireEnum wireEnum)
        {
            ReadMember(wireEnum, words, doc);
        }
        else
        {
            ReadField(words, doc);
        }
    }

    private static (string Code, string Doc) SplitDoc(string text)
    {
        var mark = text.IndexOf(DocMark, StringComparison.Ordinal);
        return mark < 0
            ? (text, "")
            : (text.Substring(0, mark), text.Substring(mark + DocMark.Length).Trim());
    }

    private void ReadHeading(string[] words)
    {
        switch (words[0])
        {
            case "package" when words.Length == 2:
                package.Name = words[1];
                package.Namespace = Naming.Namespace(words[1]);
                break;
            case "source" when words.Length == 2:
                package.Source = words[1];
                break;
            case "message" or "value":
                StartType(new WireMessage { IsValue = words[0] == "value" }, words);
                break;
            case "enum":
                StartType(new WireEnum(), words);
                break;
            default:
                throw Error($"'{words[0]}' is not a heading");
        }
    }

    private void StartType(WireType started, string[] words)
    {
        var hasAlias = words.Length == 4 && words[2] == "as";
        if (words.Length != 2 && !hasAlias)
        {
            throw Error("a heading is written: kind name [as Name]");
        }

        type = started;
        type.Name = words[1];
        type.Package = package;
        type.TypeName = hasAlias ? words[3] : "";
        type.Doc = pendingDoc;
        pendingDoc = "";
        package.Types.Add(type);
    }

    private void ReadMember(WireEnum wireEnum, string[] words, string doc)
    {
        if (words.Length != 2)
        {
            throw Error("an enum member is written: number name");
        }

        wireEnum.Members.Add(new WireEnumMember
        {
            Number = ParseNumber(words[0]),
            Name = words[1],
            Doc = doc,
        });
    }

    private void ReadField(string[] words, string doc)
    {
        if (type is not WireMessage message || words.Length < FieldWordCount)
        {
            throw Error("a field is written: number label type name [options]");
        }

        var field = new WireField
        {
            Number = ParseNumber(words[0]),
            Label = ParseLabel(words[1]),
            TypeName = words[2],
            Name = words[3],
            PropertyName = Naming.Pascal(words[3]),
            Doc = doc,
            Line = line,
        };
        ReadOptions(field, words);
        var isAlwaysStored =
            message.IsValue || field.Label == FieldLabel.Required || field.Default != null;
        if (field.IsRare && isAlwaysStored)
        {
            throw Error("a rare field cannot be required, have a default or be part of a value");
        }

        message.Fields.Add(field);
    }

    private void ReadOptions(WireField field, string[] words)
    {
        for (var i = FieldWordCount; i < words.Length; i++)
        {
            switch (words[i])
            {
                case "=" when i + 1 < words.Length:
                    i++;
                    field.Default = words[i];
                    break;
                case "as" when i + 1 < words.Length:
                    i++;
                    field.PropertyName = words[i];
                    break;
                case "deprecated":
                    field.IsDeprecated = true;
                    break;
                case "explicit":
                    field.IsExplicit = true;
                    break;
                case "tracked" when field.Default != null:
                    field.IsExplicit = true;
                    field.IsTracked = true;
                    break;
                case "shown" when field.Label == FieldLabel.Repeated:
                    field.IsShownEmpty = true;
                    break;
                case "rare":
                    field.IsRare = true;
                    break;
                default:
                    throw Error($"'{words[i]}' is not an option of a field");
            }
        }
    }

    private int ParseNumber(string word)
    {
        if (!int.TryParse(word, NumberStyles.Integer, CultureInfo.InvariantCulture, out var number))
        {
            throw Error($"'{word}' is not a number");
        }

        return number;
    }

    private FieldLabel ParseLabel(string word)
    {
        if (!Enum.TryParse(word, ignoreCase: true, out FieldLabel label))
        {
            throw Error($"'{word}' is not a label");
        }

        return label;
    }

    private SchemaException Error(string problem) => new(file, line, problem);
}
