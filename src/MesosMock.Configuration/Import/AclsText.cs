using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace MesosMock.Configuration.Import;

/// <summary>
/// Turns the ACLs as <c>/flags</c> shows them, in protobuf's text format, back into the JSON that
/// the master was given (src/authorizer/acls.cpp, the output operator).
/// </summary>
internal static partial class AclsText
{
    private const string NamePattern = "(?<name>[a-z_]+)";
    private const string QuotedPattern = @"""([^""\\]|\\.)*""";
    private const string ValuePattern = $@"(?<value>\w+|{QuotedPattern})";
    private const string OpeningPattern = NamePattern + @" \{";
    private const string FieldPattern = $"{NamePattern}: {ValuePattern}";
    private const string ClosingPattern = @"\}";

    // Three levels: the ACLs, a rule, and the rule's subject or object.
    private const int DepthMax = 3;

    /// <summary>Whether a value of the acls flag is in protobuf's text format, and not a path or
    /// JSON.</summary>
    public static bool IsTextFormat(string text) => Start().IsMatch(text);

    /// <returns>The JSON; null if the text is damaged.</returns>
    public static string? ToJson(string text)
    {
        var root = new JsonObject();
        var open = new Stack<JsonObject>([root]);
        var end = 0;
        foreach (Match part in Part().Matches(text))
        {
            end += part.Length;
            var name = part.Groups["name"].Value;
            var value = part.Groups["value"];
            if (value.Success)
            {
                Add(open.Peek(), name, ValueOf(value.Value), isRepeated: name == "values");
            }
            else if (name.Length > 0)
            {
                if (open.Count >= DepthMax)
                {
                    return null;
                }

                var child = new JsonObject();
                var isRule = open.Peek() == root;
                Add(open.Peek(), name, child, isRepeated: isRule);
                open.Push(child);
            }
            else
            {
                // The matched token is a closing brace.
                var closed = open.Pop();
                if (closed == root)
                {
                    return null;
                }
            }
        }

        var isComplete = open.Count == 1 && text.AsSpan(end).IsWhiteSpace();
        return isComplete ? root.ToJsonString() : null;
    }

    private static void Add(JsonObject parent, string name, JsonNode value, bool isRepeated)
    {
        if (isRepeated && parent[name] is JsonArray list)
        {
            list.Add(value);
        }
        else
        {
            parent[name] = isRepeated ? new JsonArray(value) : value;
        }
    }

    private static JsonValue ValueOf(string text) => text switch
    {
        "true" or "false" => JsonValue.Create(text == "true"),
        ['"', .., '"'] => JsonValue.Create(Escape().Replace(text[1..^1], Unescape)),
        _ => JsonValue.Create(text),
    };

    /// <summary>Decodes an escape of protobuf's text format, which writes non-ASCII bytes in
    /// octal.</summary>
    private static string Unescape(Match escape)
    {
        var octals = escape.Groups["octal"].Captures;
        if (octals.Count > 0)
        {
            var bytes = octals.Select(octal => Convert.ToByte(octal.Value, fromBase: 8)).ToArray();
            return Encoding.UTF8.GetString(bytes);
        }

        return escape.Value[1] switch
        {
            'n' => "\n",
            'r' => "\r",
            't' => "\t",
            var other => $"{other}",
        };
    }

    // Matches a first field, such as "permissive: " or "run_tasks {".
    [GeneratedRegex(@"\A\s*[a-z_]+(: | \{)")]
    private static partial Regex Start();

    // Matches the next of: "}", "principals {", or a field with its value, such as "type: ANY".
    [GeneratedRegex($@"\G\s*({ClosingPattern}|{OpeningPattern}|{FieldPattern})")]
    private static partial Regex Part();

    // Matches a run of octal bytes, such as \303\244, or one escaped character, such as \n.
    [GeneratedRegex(@"(\\(?<octal>[0-3][0-7]{2}))+|\\.")]
    private static partial Regex Escape();
}
