using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Names the field in which a launch's ExecutorInfo differs from that of the running
/// executor. It quotes no value but resources.</summary>
internal static class ExecutorDifference
{
    // The resources of both executors must fit into one lint finding.
    private const int TextLengthMax = 150;

    public static string Describe(ExecutorInfo running, ExecutorInfo launched)
    {
        var executor = $"executor {running.ExecutorId.Value}";
        if (FindField(running, launched) is { } field)
        {
            return $"{executor} runs with another {field} than the launch has";
        }

        return $"{executor} runs with resources {PrintResources(running)}, "
            + $"but the launch has {PrintResources(launched)}";
    }

    /// <returns>Null if only the resources differ.</returns>
    private static string? FindField(ExecutorInfo running, ExecutorInfo launched)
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
            return null;
        }

        if (FindVariable(command, changed.Command) is { } name)
        {
            return $"variable {TextLengths.Clip(name, TextLengthMax)}";
        }

        using var before = JsonDocument.Parse(WireCodec.ToJson(running));
        using var after = JsonDocument.Parse(WireCodec.ToJson(changed));
        return Descend(path: "", before.RootElement, after.RootElement);
    }

    private static string? FindVariable(CommandInfo first, CommandInfo? second)
    {
        var differing = VariablesOf(first).ToHashSet();
        differing.SymmetricExceptWith(VariablesOf(second));
        return differing.Select(variable => variable.Name).Min(StringComparer.Ordinal);
    }

    private static IEnumerable<(string Name, string Value)> VariablesOf(CommandInfo? command) =>
        (command?.Environment?.Variables ?? []).Select(one => (one.Name, one.Value ?? ""));

    private static string Descend(string path, JsonElement before, JsonElement after)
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

        return path.TrimStart('.');
    }

    private static string? TextOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.Undefined ? null : value.GetRawText();

    private static string PrintResources(ExecutorInfo executor) =>
        TextLengths.Clip($"{ResourceSet.FromWire(executor.Resources)}", TextLengthMax);
}
