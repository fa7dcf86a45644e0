using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>A task's whole TaskInfo as texts, by paths such as <c>command.environment[SHARD]</c>.
/// The paths come from the wire schema, so a field is compared unless this class excuses it.
/// </summary>
internal sealed partial class TaskFields
{
    public const string Name = "name";
    public const string Command = "command.value";
    public const string Arguments = "command.arguments";
    public const string Data = "data";
    public const string Resources = "resources";

    private const int TextLengthMax = 200;
    private const int KeyLengthMax = 40;
    private const int ShortWordLengthMax = 4;

    // A shorter name, such as "a", may be any part of a command.
    private const int OwnWordLengthMin = 3;

    // The fields that always vary. In other fields, the task's own name, ids, host and ports do.
    private static readonly string[] Ids =
        ["task_id", "agent_id", "executor_id", "framework_id", "provider_id"];

    // A resource is compared by its amount and the task's role.
    private static readonly string[] OfResource =
        ["name", "type", "scalar", "ranges", "set", "role", "allocation_info"];

    // Which disk and which volume a task has is its state, and no part of its version.
    private static readonly string[] OfState = ["disk.source", "disk.persistence.id"];

    // These messages only hold a list, and an empty one says nothing.
    private static readonly string[] Lists = ["labels", "environment"];

    // Reading a task takes about 50 microseconds, and each poll may ask for it again.
    private static readonly ConditionalWeakTable<ClusterTask, TaskFields> Known = [];

    private readonly Dictionary<string, FieldValue> _values = [];

    private TaskFields(ClusterTask task)
    {
        var executor = task.Executor?.Info ?? task.Info.Executor;
        using var document = WireCodec.ToDocument(task.Info with { Executor = executor });
        var reader = new Reader(task);
        reader.ReadMessage(document.RootElement, path: "", skipped: [Name]);
        foreach (var field in reader.Fields.GroupBy(one => one.Path, one => one.Value))
        {
            var joined = FieldValue.Join([.. field.Distinct()]);
            _values[field.Key] = joined with
            {
                Plain = Shorten(joined.Plain),
                Exact = Shorten(joined.Exact),
                Rough = Shorten(joined.Rough),
            };
        }
    }

    public IEnumerable<string> Paths => _values.Keys;

    /// <summary>The value of a field; <see cref="FieldValue.Absent"/> if the task lacks it.
    /// </summary>
    public FieldValue this[string path] => _values.GetValueOrDefault(path, FieldValue.Absent);

    public static TaskFields Of(ClusterTask task) => Known.GetValue(task, static one => new(one));

    public static bool IsImage(string path) =>
        path.EndsWith("docker.image", StringComparison.Ordinal)
        || path.EndsWith("image.docker.name", StringComparison.Ordinal);

    /// <summary>Whether a field says what a task runs, which is never an instance's own matter.
    /// </summary>
    public static bool IsProgram(string path) => path is Command or Arguments || IsImage(path);

    /// <summary>A text without any word that may be a number or an id.</summary>
    public static string HideIds(string text) =>
        WordWithDigit().Replace(IdOrPort().Replace(text, "*"), "*");

    private static string Shorten(string text) => text.Length <= TextLengthMax
        ? text
        : $"{TextLengths.Clip(text, TextLengthMax / 2)}{DeterministicRandom.Subject(text):x}";

    // A UUID, a hash, a number as long as a time or a port of Mesos, a port of an address, a year.
    [GeneratedRegex(
        @"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{6,}\b|[0-9]{5,}|(?<=:)[0-9]{4}"
        + @"|[0-9]{4}-[0-9]{2}-[0-9]{2}([T ][0-9:.]+)?")]
    private static partial Regex IdOrPort();

    [GeneratedRegex(@"\b[a-zA-Z]*[0-9]\w*")]
    private static partial Regex WordWithDigit();

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();

    /// <summary>Walks through the JSON of one task.</summary>
    private sealed class Reader(ClusterTask task)
    {
        private readonly string[] _ownWords = [.. FindOwnWords(task)];

        private readonly ValueRange[] _ports =
        [
            .. task.Info.Resources.Concat(task.Executor?.Info.Resources ?? [])
                .SelectMany(resource => resource.Ranges?.Range ?? []),
        ];

        public List<(string Path, FieldValue Value)> Fields { get; } = [];

        public void ReadMessage(JsonElement message, string path, params string[] skipped)
        {
            foreach (var member in message.EnumerateObject())
            {
                if (!Ids.Contains(member.Name) && !skipped.Contains(member.Name))
                {
                    ReadMember(member, path);
                }
            }
        }

        private static IEnumerable<string> FindOwnWords(ClusterTask task)
        {
            var agent = task.Agent;
            var domain = agent.Info.Domain?.FaultDomain;
            string?[] words =
            [
                task.Id.Value, task.Executor?.Id.Value, task.Info.Name, agent.Id.Value,
                agent.Hostname, agent.Ip, domain?.Region.Name, domain?.Zone.Name,
                .. agent.Info.Attributes.Select(attribute => attribute.Text?.Value),
            ];
            return words.OfType<string>().Where(word => word.Length >= OwnWordLengthMin)
                .OrderByDescending(word => word.Length);
        }

        private static double AmountOf(JsonElement resource)
        {
            if (resource.TryGetProperty("scalar", out var scalar))
            {
                var amount = scalar.GetProperty("value");
                return amount.ValueKind == JsonValueKind.Number ? amount.GetDouble() : double.NaN;
            }

            return ItemsOf("set", "item").Count() + ItemsOf("ranges", "range").Sum(range =>
                range.GetProperty("end").GetDouble() - range.GetProperty("begin").GetDouble() + 1);

            IEnumerable<JsonElement> ItemsOf(string kind, string list) =>
                resource.TryGetProperty(kind, out var of) && of.TryGetProperty(list, out var all)
                    ? all.EnumerateArray()
                    : [];
        }

        /// <summary>A short word that begins with a letter, such as v2 or s3, is no id.</summary>
        private static string HideId(Match word) =>
            word.Length <= ShortWordLengthMax && char.IsLetter(word.Value[0]) ? word.Value : "*";

        private void ReadMember(JsonProperty member, string parent)
        {
            var path = parent is "" ? member.Name : $"{parent}.{member.Name}";
            if (OfState.Any(end => path.EndsWith(end, StringComparison.Ordinal)))
            {
                return;
            }

            var value = member.Value;

            // The key of a map is the framework's own word, and may be any field's name.
            if (value.ValueKind == JsonValueKind.Object && Lists.Contains(member.Name)
                && value.EnumerateObject().All(one => one.Value.ValueKind == JsonValueKind.Array))
            {
                foreach (var list in value.EnumerateObject())
                {
                    ReadList(list.Value, path);
                }
            }
            else if (value.ValueKind != JsonValueKind.Array)
            {
                ReadValue(value, path, isBytes: member.Name == Data);
            }
            else if (member.Name == Resources)
            {
                ReadResources(value, path);
            }
            else
            {
                ReadList(value, path);
            }
        }

        private void ReadValue(JsonElement value, string path, bool isBytes)
        {
            switch (value.ValueKind)
            {
                case JsonValueKind.Object:
                    Fields.Add((path, FieldValue.Of("set")));
                    ReadMessage(value, path);
                    break;
                case JsonValueKind.String when isBytes && value.TryGetBytesFromBase64(out var data):
                    AddText(path, Encoding.Latin1.GetString(data));
                    break;
                case JsonValueKind.Number when path.Contains("port", StringComparison.Ordinal):
                    Fields.Add((path, FieldValue.OfNumber(HidePorts(value.GetRawText()))));
                    break;
                case JsonValueKind.Number:
                    Fields.Add((path, FieldValue.OfNumber(value.GetRawText())));
                    break;
                default:
                    AddText(path, $"{value}");
                    break;
            }
        }

        /// <summary>The order of texts counts, and that of messages does not.</summary>
        private void ReadList(JsonElement list, string path)
        {
            var items = list.EnumerateArray().ToList();
            if (items is [{ ValueKind: not JsonValueKind.Object }, ..])
            {
                AddText(path, string.Join('\n', items));
                return;
            }

            // A static reservation is the agent's.
            foreach (var item in items.Where(item => TextOf(item, "type") != "STATIC"))
            {
                if ((TextOf(item, "name") ?? TextOf(item, "key")) is not { } key)
                {
                    ReadMessage(item, path);
                    continue;
                }

                // PORT0 and PORT_31005 are one field, since each task may have other such keys.
                var title = TextLengths.Clip(Digits().Replace(Hide(key), "*"), KeyLengthMax);
                AddText($"{path}[{title}]", $"{key}={TextOf(item, "value")}");
                var isPlain = TextOf(item, "value") is not null;
                ReadMessage(item, $"{path}[{title}]", "name", "key", isPlain ? "value" : "");
            }

            static string? TextOf(JsonElement item, string name) =>
                item.TryGetProperty(name, out var text) && text.ValueKind == JsonValueKind.String
                    ? text.GetString()
                    : null;
        }

        private void ReadResources(JsonElement list, string path)
        {
            foreach (var named in list.EnumerateArray().GroupBy(one => $"{one.GetProperty(Name)}"))
            {
                var own = $"{path}[{TextLengths.Clip(named.Key, KeyLengthMax)}]";
                var amount = named.Sum(AmountOf).ToString("0.###", CultureInfo.InvariantCulture);
                Fields.Add((own, FieldValue.OfNumber(amount)));
                foreach (var resource in named)
                {
                    ReadMessage(resource, own, OfResource);
                }
            }

            Fields.Add(("role", FieldValue.Of(task.Role)));
        }

        private void AddText(string path, string text)
        {
            var exact = IsImage(path) ? text : Hide(text);
            var rough = IsImage(path) ? text : WordWithDigit().Replace(exact, HideId);
            Fields.Add((path, new(text, exact, rough)));
        }

        private string Hide(string text)
        {
            foreach (var word in _ownWords)
            {
                text = text.Replace(word, "*", StringComparison.Ordinal);
            }

            return HidePorts(IdOrPort().Replace(text, "*"));
        }

        private string HidePorts(string text) =>
            Digits().Replace(text, number => IsOwnPort(number.Value) ? "*" : number.Value);

        private bool IsOwnPort(string digits) => ulong.TryParse(digits, out var number)
            && Array.Exists(_ports, range => range.Begin <= number && number <= range.End);
    }
}

/// <summary>What one field of a task holds. A long text ends in a hash.</summary>
/// <param name="Plain">As the framework has sent it.</param>
/// <param name="Exact">Without the task's own name and host, and without ids and ports.</param>
/// <param name="Rough">Also without other numbers.</param>
internal sealed record FieldValue(string Plain, string Exact, string Rough)
{
    public static FieldValue Absent { get; } = Of("\0");

    /// <summary>Whether the schema has a number here, such as an amount.</summary>
    public bool IsNumber { get; private init; }

    public static FieldValue Of(string text) => new(text, text, text);

    public static FieldValue OfNumber(string text) => Of(text) with { IsNumber = true };

    /// <summary>One value for the items of a list, in any order.</summary>
    public static FieldValue Join(List<FieldValue> items)
    {
        return items is [var only]
            ? only
            : new(Join(one => one.Plain), Join(one => one.Exact), Join(one => one.Rough))
            {
                IsNumber = items[0].IsNumber,
            };

        string Join(Func<FieldValue, string> textOf) =>
            string.Join('\n', items.Select(textOf).Order(StringComparer.Ordinal));
    }
}
