using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>All that a master can send reaches a framework in some check of the grade profile
/// <c>full</c>.</summary>
public sealed class ProtocolCoverageTests
{
    private const string NotFinal = "a later state follows";
    private const string UpdatesFollow = "the tasks' updates say the same";
    private const string ForbiddenFollows = "the next call or the missing heartbeats say the same";
    private const string OwnMistake = "it answers a wrong request, which no failure causes";

    // The schema has no HTTP statuses. These are those of src/master/http.cpp,
    // Master::Http::scheduler, and those that libprocess adds: 401, 404 and 500.
    private static readonly int[] Statuses =
        [200, 202, 307, 400, 401, 403, 404, 405, 406, 415, 500, 501, 503];

    private static readonly FrameworkTraits Usual = new() { HasExtras = true };
    private static readonly FrameworkTraits Reserving = new() { Design = Design.Reserving };

    // This framework sends one REVIVE for new work, and another only if the first was refused.
    private static readonly FrameworkTraits Suppressing = new() { Suppresses = true };

    private static readonly Row[] Rows =
    [
        new(TaskState.Staging, "pending-staging-failover") { Harmless = NotFinal },
        new(TaskState.Starting, "task-failed") { Harmless = NotFinal },
        new(TaskState.Running, "agent-returns", "twice"),
        new(TaskState.Killing, "agent-drained") { Harmless = NotFinal },
        new(TaskState.Finished, "task-finished", "lost"),
        new(TaskState.Failed, "task-failed", "lost"),
        new(TaskState.Killed, "task-rare-ends", "lost"),
        new(TaskState.Error, "task-rare-ends", "unclear")
        {
            Harmless = "giving up may be a policy",
        },
        new(TaskState.Lost, "task-lost", "lost"),
        new(TaskState.Dropped, "offer-rescinded", "lost"),
        new(TaskState.Unreachable, "agent-dies", "unclear")
        {
            Harmless = "waiting may be a policy",
        },
        new(TaskState.Gone, "launch-lost", "lost"),
        new(TaskState.GoneByOperator, "agent-gone", "lost"),
        new(TaskState.Unknown, "away-agent-new-id", "lost"),
        new(EventType.Unknown, "unknown-event") { Harmless = "that is right" },
        new(EventType.Subscribed, "stream-closed", "dead"),
        new(EventType.Offers, "task-failed", "lost"),
        new(EventType.InverseOffers, "agent-maintenance") { Harmless = UpdatesFollow },
        new(EventType.Rescind, "offer-held", "wrong") { Traits = new(Bug.HoldsOffers) },
        new(EventType.RescindInverseOffer, "agent-maintenance")
        {
            Harmless = "the master ignores a late answer",
        },
        new(EventType.Update, "task-failed", "lost"),
        new(EventType.UpdateOperationStatus, "operation-failed", "lost") { Traits = Reserving },
        new(EventType.Message, "executor-message")
        {
            Traits = new() { Design = Design.Executor },
            Harmless = "Mesos may lose it, and only the framework knows what it should contain",
        },
        new(EventType.Failure, "agent-gone") { Harmless = UpdatesFollow },
        new(EventType.Error, "id-removed", "dead", IfCrashing: "pass"),
        new(EventType.Heartbeat, "stream-silent", "dead"),
        Of(OperationState.Pending, "operation-unreachable") with { Harmless = NotFinal },
        Of(OperationState.Unreachable, "operation-unreachable") with { Harmless = NotFinal },
        Of(OperationState.Recovering, "operation-failover") with { Harmless = NotFinal },
        Of(OperationState.Finished, "operation-unreachable", "lost"),
        Of(OperationState.Error, "operation-failed", "lost"),
        Of(OperationState.Dropped, "operation-failed", "lost"),
        Of(OperationState.Unknown, "operation-failed", "lost"),
        Of(OperationState.GoneByOperator, "operation-gone", "lost"),
        new(ToSubscribe(200), "stream-closed", "dead"),
        new(ToSubscribe(307), "master-redirects", "dead"),
        new(ToSubscribe(401), "refused-credentials", "dead", IfCrashing: "pass"),
        new(ToSubscribe(404), "away-handshake", "dead"),
        new(ToSubscribe(500), "away-handshake", "dead"),
        new(ToSubscribe(503), "master-refuses", "dead"),
        new(ToCall(202), "task-failed") { Harmless = "it asks for nothing" },
        new(ToCall(307), "refused-redirect") { Harmless = ForbiddenFollows },
        new(ToCall(400), "refused-unknown-framework") { Harmless = ForbiddenFollows },
        new(ToCall(401), "refused-credentials", IfCrashing: "pass")
        {
            Harmless = "the next subscription makes up for the call",
        },
        new(ToCall(403), "refused-not-subscribed", "weak") { Harmless = ForbiddenFollows },
        new(ToCall(404), "refused-not-found") { Harmless = ForbiddenFollows },
        new(ToCall(500), "call-ambiguous") { Harmless = "the call was carried out" },
        new(ToCall(503), "refused-revive", "lost") { Traits = Suppressing },
    ];

    private static readonly (string Reason, object[] Messages)[] Exempt =
    [
        ("no master sends it; a client reads a newer state as this", [OperationState.Unsupported]),
        ("only a resource provider sends it, and the mock has none", [OperationState.Failed]),
        ("no master gives it to SUBSCRIBE", [ToSubscribe(202), ToSubscribe(501)]),
        ("it answers only UPDATE_FRAMEWORK, and needs no failure", [ToCall(200)]),
        ("it refuses a principal for good, which no failure causes", [ToSubscribe(403)]),
        (OwnMistake, [ToSubscribe(400), ToSubscribe(405), ToSubscribe(406), ToSubscribe(415)]),
        (OwnMistake, [ToCall(405), ToCall(406), ToCall(415), ToCall(501)]),
    ];

    public static TheoryData<string> Names => [.. Rows.Select(row => NameOf(row.Message))];

    [Fact]
    public void Each_state_event_and_response_has_a_grade_check_or_a_reason_for_exemption()
    {
        object[] all =
        [
            .. Enum.GetValues<TaskState>(), .. Enum.GetValues<EventType>(),
            .. Enum.GetValues<OperationState>(),
            .. Statuses.Select(ToSubscribe), .. Statuses.Select(ToCall),
        ];

        var listed = Rows.Select(row => row.Message).Concat(Exempt.SelectMany(one => one.Messages));

        Assert.Equal(all.Select(NameOf).Order(), listed.Select(NameOf).Order());
        Assert.Empty(Rows.Select(row => row.Check).Except(Full().Checks.Select(check => check.Id)));
        Assert.All(Rows, row => Assert.Equal(
            row.IfIgnoring is "pass" or "weak" or "unclear", row.Harmless is not null));
    }

    [SampledTheory(0, VerdictCases = 12)]
    [MemberData(nameof(Names))]
    public async Task Grade_tells_handling_ignoring_and_crashing_apart_for_each_protocol_message(
        string name)
    {
        var row = Rows.Single(row => NameOf(row.Message) == name);

        var handling = await PlayAsync(row, gap: null);
        var ignoring = await PlayAsync(row, new(row.Message));
        var crashing = await PlayAsync(row, new(row.Message, Crashes: true));

        Assert.Equal(
            ("pass", row.IfIgnoring, row.IfCrashing),
            (handling.Word, ignoring.Word, crashing.Word));

        // The crashing framework's exit code proves that the message reached it, even if the grade
        // check allows that exit.
        Assert.Equal((null, 1), (handling.ExitCode, crashing.ExitCode));
    }

    [SampledTheory(1)]
    [InlineData(Bug.None, "")]
    [InlineData(Bug.CrashesAtExecutorFailure, "task-rare-ends dead")]
    public async Task A_grade_check_sends_a_FAILURE_event_to_a_framework_with_a_custom_executor(
        Bug bug, string expected)
    {
        var grade = await RunAsync(new(bug) { Design = Design.Executor }, Only("task-rare-ends"));

        Assert.Equal(expected, NotPassed(grade));
    }

    [Fact]
    public void The_protocol_coverage_table_of_the_manual_matches_the_tested_one()
    {
        var rows = Rows.Select(row => $"| {NameOf(row.Message)} | `{row.Check}` | {row.IfCrashing} "
            + $"| {row.IfIgnoring}{(row.Harmless is null ? "" : ": ")}{row.Harmless} |\n");
        var exempt = Exempt.Select(
            one => $"| {string.Join(", ", one.Messages.Select(NameOf))} | {one.Reason} |\n");

        Golden.VerifyPart("docs/reference/catalogues/CHECKS.md", "coverage", $"""
            | message | check | verdict if it exits | verdict if it ignores the message |
            |---|---|---|---|
            {string.Concat(rows)}
            No check sends these messages:

            | message | why |
            |---|---|
            {string.Concat(exempt)}
            """);
    }

    private static async Task<CheckResult> PlayAsync(Row row, Gap? gap)
    {
        var plan = Only(row.Check).As(FrameworkKind.Service);
        return (await RunAsync(row.Traits with { Gap = gap }, plan)).Checks.Single();
    }

    private static HttpAnswer ToSubscribe(int status) => new(status, IsToSubscribe: true);

    private static HttpAnswer ToCall(int status) => new(status, IsToSubscribe: false);

    private static Row Of(OperationState state, string check, string ifIgnoring = "pass") =>
        new(state, check, ifIgnoring) { Traits = Reserving };

    private static string NameOf(object message) => message switch
    {
        TaskState state => EnumNames<TaskState>.Name(state),
        OperationState state => EnumNames<OperationState>.Name(state),
        EventType type => $"event {EnumNames<EventType>.Name(type)}",
        HttpAnswer answer =>
            $"{answer.Status} to {(answer.IsToSubscribe ? "SUBSCRIBE" : "a call")}",
        _ => throw new ArgumentOutOfRangeException(nameof(message)),
    };

    private sealed record Row(
        object Message, string Check, string IfIgnoring = "pass", string IfCrashing = "dead")
    {
        public FrameworkTraits Traits { get; init; } = Usual;

        /// <summary>Why a framework may ignore this message from the master without failing a
        /// <c>grade</c> check; null if it does fail one.</summary>
        public string? Harmless { get; init; }
    }
}
