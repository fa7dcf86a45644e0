using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.Console.Data;

/// <summary>JSON text as lines that can be folded.</summary>
internal sealed class JsonTree
{
    private static readonly JavaScriptEncoder Relaxed = JavaScriptEncoder.UnsafeRelaxedJsonEscaping;

    private static readonly JsonSerializerOptions Indented =
        new() { WriteIndented = true, Encoder = Relaxed };

    private readonly List<Line> _all = [];
    private readonly HashSet<int> _folded = [];
    private readonly List<int> _shown = [];

    private JsonTree()
    {
    }

    public int Count => _shown.Count;

    /// <summary>Parses a text; null if it is not JSON.</summary>
    public static JsonTree? Read(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            var tree = new JsonTree();
            tree.Add(name: "", document.RootElement, depth: 0, comma: "");
            tree.Arrange();
            return tree;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // Not JSON, or text with a broken surrogate pair: show it as plain text.
            return null;
        }
    }

    public static string Indent(string text) =>
        JsonNode.Parse(text)!.ToJsonString(Indented); // the text of a message is no null

    /// <summary>The text of a line, with a symbol in front if it can be folded.</summary>
    public string LineAt(int place)
    {
        var index = _shown[place];
        var (text, depth, _, children) = _all[index];
        var isFolded = _folded.Contains(index);
        var arrow = isFolded ? "▸ " : "▾ ";
        var mark = CanFold(index) ? arrow : "  ";
        var closing = text.EndsWith('[') ? "]" : "}";
        var rest = isFolded ? $" {children} {closing}" : "";
        return new string(' ', depth * 2) + mark + text + rest;
    }

    public bool Toggle(int place)
    {
        if (place >= _shown.Count || !CanFold(_shown[place]))
        {
            return false;
        }

        var index = _shown[place];
        if (!_folded.Remove(index))
        {
            _folded.Add(index);
        }

        Arrange();
        return true;
    }

    private bool CanFold(int index) => _all[index].End > index;

    private void Arrange()
    {
        _shown.Clear();
        for (var i = 0; i < _all.Count; i++)
        {
            _shown.Add(i);
            if (_folded.Contains(i))
            {
                i = _all[i].End;
            }
        }
    }

    private void Add(string name, JsonElement element, int depth, string comma)
    {
        var isObject = element.ValueKind == JsonValueKind.Object;
        if (!isObject && element.ValueKind != JsonValueKind.Array)
        {
            var value = element.ValueKind == JsonValueKind.String
                ? $"\"{JsonEncodedText.Encode(element.GetString() ?? "", Relaxed)}\""
                : element.GetRawText();
            _all.Add(new Line(name + value + comma, depth, End: _all.Count, Children: 0));
            return;
        }

        var start = _all.Count;
        var count = isObject ? element.GetPropertyCount() : element.GetArrayLength();
        var opening = isObject ? "{" : "[";
        var closing = isObject ? "}" : "]";
        _all.Add(new Line(name + opening, depth, End: start, Children: count));
        var children = isObject
            ? element.EnumerateObject().Select(member => ($"\"{member.Name}\": ", member.Value))
            : element.EnumerateArray().Select(item => ("", item));
        foreach (var (place, (label, child)) in children.Index())
        {
            Add(label, child, depth + 1, comma: place < count - 1 ? "," : "");
        }

        _all[start] = _all[start] with { End = _all.Count };
        _all.Add(new Line(closing + comma, depth, End: _all.Count, Children: 0));
    }

    /// <summary>If a line opens an object or an array, <c>End</c> is the index of the line that
    /// closes it. For other lines it is their own index.</summary>
    private readonly record struct Line(string Text, int Depth, int End, int Children);
}
