using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Combinations;

/// <summary>A task of which one field is changed, dropped or added. The fields come from the wire
/// schema, so the laws also meet harms that nobody has thought of.</summary>
/// <param name="Title">Such as <c>drop command.user</c>.</param>
/// <param name="Task">The task after the change.</param>
internal sealed record FieldChange(string Title, TaskInfo Task)
{
    // What the manual excuses: the task's name, ids, and the numbers of its ports.
    private static readonly string[] Excused =
        ["task_id", "agent_id", "executor_id", "framework_id", "provider_id", "begin", "end"];

    public static List<FieldChange> ListAll(TaskInfo task)
    {
        var original = WireCodec.ToJson(task);
        var given = new System.Buffers.ArrayBufferWriter<byte>();
        WireCodec.WriteAsGiven(task, given);
        var root = JsonNode.Parse(given.WrittenSpan)!.AsObject();
        List<FieldChange> changes = [];
        Visit(root, DescriptorOf<TaskInfo>(), "");
        return changes;

        void Visit(JsonObject message, MessageDescriptor schema, string parent)
        {
            foreach (var field in schema.Fields.Where(one => !Excused.Contains(one.Name)))
            {
                var path = $"{parent}{field.Name}";
                if (message[field.Name] is not { } value)
                {
                    Try($"add {path}", message, field.Name, SampleOf(field));
                    continue;
                }

                Try($"drop {path}", message, field.Name, replacement: null);
                foreach (var (i, item) in (value as JsonArray ?? []).Index().ToList())
                {
                    var rest =
                        value.AsArray().Where(one => one != item).Select(one => one!.DeepClone());
                    Try($"drop {path}[{i}]", message, field.Name, new JsonArray([.. rest]));
                }

                if (field.Kind != FieldKind.Message)
                {
                    Try($"change {path}", message, field.Name, Change(value, field));
                    continue;
                }

                JsonNode?[] items = value is JsonArray list ? [.. list] : [value];
                foreach (var (i, item) in field.Label == FieldLabel.Map ? [] : items.Index())
                {
                    var place = field.IsRepeated ? $"[{i}]" : "";
                    Visit(item!.AsObject(), field.Message!(), $"{path}{place}.");
                }
            }
        }

        void Try(string title, JsonObject message, string name, JsonNode? replacement)
        {
            var before = message[name];
            Set(replacement);
            var bytes = Encoding.UTF8.GetBytes(root.ToJsonString());
            Set(before);
            if (WireCodec.TryRead<TaskInfo>(bytes, WireFormat.Json, out var changed, out _)
                && changed.Name == task.Name && WireCodec.ToJson(changed) != original)
            {
                changes.Add(new(title, changed));
            }

            void Set(JsonNode? node)
            {
                message.Remove(name);
                if (node is not null)
                {
                    message[name] = node;
                }
            }
        }
    }

    private static MessageDescriptor DescriptorOf<T>()
        where T : IWireMessage<T> => T.Descriptor;

    private static JsonNode Change(JsonNode value, FieldDescriptor field) => value switch
    {
        JsonArray list => new JsonArray([.. list.Select(item => Change(item!, field))]),
        _ when field.Kind == FieldKind.Enum =>
            field.Enum!().Members.Last(member => member.Name != $"{value}").Name,
        _ when field.Kind == FieldKind.Bytes => "b3RoZXI=",
        _ => value.GetValueKind() switch
        {
            JsonValueKind.Number => 2 * value.GetValue<double>(),
            JsonValueKind.String => $"{value}-other",
            var truth => truth != JsonValueKind.True,
        },
    };

    /// <summary>A value with all required fields, or with the first one if none is required.
    /// </summary>
    private static JsonNode SampleOf(FieldDescriptor field)
    {
        JsonNode value = field.Kind switch
        {
            FieldKind.String => "other",
            FieldKind.Bytes => "b3RoZXI=",
            FieldKind.Bool => true,
            FieldKind.Enum => field.Enum!().Members[^1].Name,
            FieldKind.Message when field.Label == FieldLabel.Map =>
                new JsonObject { ["cpus"] = SampleOf(field.Message!().MapValue) },
            FieldKind.Message => SampleOf(field.Message!()),
            _ => field.Name == "nanoseconds" ? 3_600_000_000_000 : 7,
        };
        return field.Label == FieldLabel.Repeated ? new JsonArray(value) : value;
    }

    private static JsonObject SampleOf(MessageDescriptor schema)
    {
        var required = schema.Fields.Where(field => field.Label == FieldLabel.Required).ToList();
        return new((required is [] ? schema.Fields.Take(1) : required).Select(
            field => KeyValuePair.Create(field.Name, (JsonNode?)SampleOf(field))));
    }
}
