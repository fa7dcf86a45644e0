using System.Text.Json;

namespace MesosMock.Client.Control;

/// <summary>The answer of <c>GET tasks</c>; <c>openapi.json</c> describes the members.</summary>
internal sealed record LaunchedTasks(IReadOnlyList<LaunchedTask> Tasks);

internal sealed record LaunchedTask(
    string Id, string Name, string State, string? Command, JsonElement Info);

internal sealed record ReceivedCalls(IReadOnlyList<ReceivedCall> Calls);

internal sealed record ReceivedCall(
    string Type, string Framework, int Status, IReadOnlyList<string> TaskIds, JsonElement Body);

internal sealed record TestPass(
    string Verdict, string Explanation, IReadOnlyList<string> Unverified);

internal sealed record FrameworkExit(int ExitCode);

internal sealed record TestEvidence(string Text);
