using System.Text;
using System.Text.Json;

namespace MesosMock.Simulation.Master;

/// <summary>A JSON value in a file of ACLs, with the line in which it begins.</summary>
/// <param name="Kind">The value's first token.</param>
/// <param name="Line">From 1.</param>
/// <param name="Name">The value's key; empty outside an object.</param>
internal sealed record AclNode(JsonTokenType Kind, int Line, string Name)
{
    /// <summary>The value of a JSON string in an ACL file.</summary>
    public string Text { get; private init; } = "";

    /// <summary>The members of an object or the items of an array.</summary>
    public List<AclNode> Children { get; } = [];

    public string KindName => Kind switch
    {
        JsonTokenType.StartObject => "an object",
        JsonTokenType.StartArray => "an array",
        JsonTokenType.String => $"\"{Text}\"",
        JsonTokenType.Number => "a number",
        JsonTokenType.Null => "null",
        _ => "a boolean",
    };

    /// <summary>
    /// The values of a repeated field. Mesos also takes one value without brackets, and skips null
    /// (3rdparty/stout/include/stout/protobuf.hpp, Parser).
    /// </summary>
    public IEnumerable<AclNode> Items => Kind switch
    {
        JsonTokenType.StartArray => Children.SelectMany(child => child.Items),
        JsonTokenType.Null => [],
        _ => [this],
    };

    /// <summary>Parses the whole JSON text of a file of ACLs.</summary>
    /// <returns>The root value; null if the text is not JSON, which is then added to the
    /// problems.</returns>
    public static AclNode? Parse(string text, List<AclRemark> problems)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var reader = new Utf8JsonReader(bytes);

        // An artificial array holds the root value, so that every node has a parent.
        var top = new AclNode(JsonTokenType.StartArray, Line: 1, Name: "");
        var openNodes = new Stack<AclNode>([top]);
        var line = 1;
        var countedBytes = 0;
        var pendingKey = "";
        try
        {
            while (reader.Read())
            {
                var tokenStart = (int)reader.TokenStartIndex;
                line += bytes.AsSpan(countedBytes..tokenStart).Count((byte)'\n');
                countedBytes = tokenStart;
                switch (reader.TokenType)
                {
                    case JsonTokenType.PropertyName:
                        pendingKey = reader.GetString() ?? "";
                        break;
                    case JsonTokenType.EndObject or JsonTokenType.EndArray:
                        openNodes.Pop();
                        break;
                    default:
                        AddValue(ref reader, line, pendingKey, openNodes);
                        pendingKey = "";
                        break;
                }
            }

            return top.Children[0];
        }
        catch (JsonException error)
        {
            var lineIndex = (int)(error.LineNumber ?? 0);
            var offset = (int)(error.BytePositionInLine ?? 0);

            // A file that does not begin as JSON may be an unrelated, private file, so the error
            // quotes none of it.
            var beginsAsJson = top.Children is [{ Kind: JsonTokenType.StartObject }, ..];
            var cause = beginsAsJson || string.IsNullOrWhiteSpace(text)
                ? Describe(text, lineIndex, offset)
                : DescribeWrongStart(text);
            problems.Add(new AclRemark(lineIndex + 1, $"not JSON{cause}"));
        }
        catch (InvalidOperationException)
        {
            problems.Add(new AclRemark(line, "not JSON: a \\u escape is half of a character"));
        }

        return null;
    }

    /// <summary>Adds the reader's current value to the innermost open object or array.</summary>
    private static void AddValue(
        ref Utf8JsonReader reader, int line, string name, Stack<AclNode> openNodes)
    {
        var kind = reader.TokenType;
        var text = kind == JsonTokenType.String ? reader.GetString() : null;
        var node = new AclNode(kind, line, name) { Text = text ?? "" };
        openNodes.Peek().Children.Add(node);
        if (kind is JsonTokenType.StartObject or JsonTokenType.StartArray)
        {
            openNodes.Push(node);
        }
    }

    private static string DescribeWrongStart(string text)
    {
        var isComment = text.TrimStart()[0] is '/' or '#';
        return isComment ? ": Mesos takes no comments" : ": it must begin with {";
    }

    private static string Describe(string text, int line, int offset)
    {
        const int ShownMax = 20;
        var lineText = text.Split('\n').ElementAtOrDefault(line) ?? "";
        var bytes = Encoding.UTF8.GetBytes(lineText);
        var start = Math.Min(offset, bytes.Length);
        var rest = Encoding.UTF8.GetString(bytes.AsSpan(start)).Trim();
        var shown = string.Concat(
            rest.Where(character => !char.IsControl(character)).Take(ShownMax));
        return shown switch
        {
            "" => ": the text ends too early",
            ['/' or '#', ..] => $" at '{shown}': Mesos takes no comments",
            [']' or '}', ..] => $" at '{shown}': look for a comma or a bracket too many",
            _ => $" at '{shown}'",
        };
    }
}

/// <summary>An error or an ineffective entry in a file of ACLs.</summary>
/// <param name="Line">From 1.</param>
/// <param name="Text">The key and the cause.</param>
internal sealed record AclRemark(int Line, string Text);
