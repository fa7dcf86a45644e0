using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Names the field in which a launch's ExecutorInfo differs from that of the running
/// executor.</summary>
internal static class ExecutorDifference
{
    // Both values of the executor's differing field must fit into one lint finding.
    private const int ValueLengthMax = 150;
    private const int ContextLength = 40;

    public static string Describe(ExecutorInfo running, ExecutorInfo launched)
    {
        var (path, before, after) = Find(running, launched);
        var start = 0;
        if (Math.Max(before.Length, after.Length) > ValueLengthMax)
        {
            start = Math.Max(0, before.AsSpan().CommonPrefixLength(after) - ContextLength);
        }

        return $"executor {running.ExecutorId.Value} runs with {path} {Excerpt(before, start)}, "
            + $"but the launch has {Excerpt(after, start)}";
    }

    private static Difference Find(ExecutorInfo running, ExecutorInfo launched)
    {
        // Copies the new ExecutorInfo's fields into the running executor's one at a time, to find a
        // difference that a master does not ignore.
        var command = running.Command ?? new();
        var other = launched.Command ?? new();
        ExecutorInfo[] variants =
        [
            running with { Type = launched.Type },
            running with { Command = command with { Value = other.Value } },
            running with { Command = command with { Arguments = other.Arguments } },
            running with { Command = command with { Environment = other.Environment } },
            running with { Command = command with { Uris = other.Uris } },
            running with { Command = command with { User = other.User } },
            running with { Command = command with { Shell = other.Shell } },
            running with { Container = launched.Container },
            running with { Data = launched.Data },
            running with { Name = launched.Name },
            running with { Source = launched.Source },
            running with { Discovery = launched.Discovery },
        ];
        var changed = Array.Find(variants, variant => !ExecutorEquality.AreSame(variant, running));
        if (changed is null)
        {
            return new(
                "resources",
                ResourceSet.FromWire(running.Resources).ToString(),
                ResourceSet.FromWire(launched.Resources).ToString());
        }

        using var before = JsonDocument.Parse(WireCodec.ToJson(running));
        using var after = JsonDocument.Parse(WireCodec.ToJson(changed));
        return Descend(path: "", before.RootElement, after.RootElement);
    }

    private static Difference Descend(string path, JsonElement before, JsonElement after)
    {
        if (before.ValueKind == JsonValueKind.Object && after.ValueKind == JsonValueKind.Object)
        {
            foreach (var property in before.EnumerateObject().Concat(after.EnumerateObject()))
            {
                before.TryGetProperty(property.Name, out var first);
                after.TryGetProperty(property.Name, out var second);
                if (TextOf(first) != TextOf(second))
                {
                    return Descend($"{path}.{property.Name}", first, second);
                }
            }
        }

        return new(path.TrimStart('.'), TextOf(before), TextOf(after));
    }

    private static string TextOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.Undefined ? "(none)" : value.GetRawText();

    private static string Excerpt(string text, int start)
    {
        var rest = start == 0 ? text : $"…{text[start..]}";
        return rest.Length > ValueLengthMax ? $"{rest[..ValueLengthMax]}…" : rest;
    }

    private sealed record Difference(string Path, string Before, string After);
}
