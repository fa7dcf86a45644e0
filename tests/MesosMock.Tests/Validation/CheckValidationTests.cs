using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Validation;

public sealed class CheckValidationTests
{
    private static readonly CommandInfo LastAction = new() { Value = "echo" };

    public static IEnumerable<object?[]> Checks => new TheoryData<CheckInfo, string?>
    {
        { new(), "CheckInfo must specify 'type'" },
        { new() { Type = CheckInfoType.Unknown }, "'UNKNOWN' is not a valid check type" },
        {
            new() { Type = CheckInfoType.Command },
            "Expecting 'command' to be set for COMMAND check"
        },
        {
            new() { Type = CheckInfoType.Command, Command = new() { Command = new() } },
            "Command check must contain 'shell command'"
        },
        {
            new()
            {
                Type = CheckInfoType.Command,
                Command = new() { Command = new() { Shell = false } },
            },
            "Command check must contain 'executable path'"
        },
        { new() { Type = CheckInfoType.Http }, "Expecting 'http' to be set for HTTP check" },
        {
            new() { Type = CheckInfoType.Http, Http = new() { Port = 80, Path = "x" } },
            "The path 'x' of HTTP check must start with '/'"
        },
        { new() { Type = CheckInfoType.Tcp }, "Expecting 'tcp' to be set for TCP check" },
        {
            new() { Type = CheckInfoType.Command, Command = new() { Command = LastAction } },
            null
        },
        {
            new()
            {
                Type = CheckInfoType.Tcp,
                Tcp = new CheckInfoTcp(80),
                IntervalSeconds = -1,
                TimeoutSeconds = -1,
            },
            "Expecting 'interval_seconds' to be non-negative"
        },
    };

    public static IEnumerable<object?[]> HealthChecks => new TheoryData<HealthCheck, string?>
    {
        { new(), "HealthCheck must specify 'type'" },
        { new() { Type = HealthCheckType.Unknown }, "'UNKNOWN' is not a valid health check type" },
        {
            new() { Type = HealthCheckType.Command },
            "Expecting 'command' to be set for COMMAND health check"
        },
        {
            new() { Type = HealthCheckType.Command, Command = new() },
            "Command health check must contain 'shell command'"
        },
        {
            new() { Type = HealthCheckType.Http },
            "Expecting 'http' to be set for HTTP health check"
        },
        {
            new() { Type = HealthCheckType.Http, Http = new() { Port = 80, Scheme = "ftp" } },
            "Unsupported HTTP health check scheme: 'ftp'"
        },
        {
            new() { Type = HealthCheckType.Http, Http = new() { Port = 80, Path = "x" } },
            "The path 'x' of HTTP health check must start with '/'"
        },
        {
            new() { Type = HealthCheckType.Tcp },
            "Expecting 'tcp' to be set for TCP health check"
        },
        {
            new()
            {
                Type = HealthCheckType.Command,
                Command = LastAction,
                GracePeriodSeconds = -1,
                TimeoutSeconds = -1,
            },
            "Expecting 'grace_period_seconds' to be non-negative"
        },
        { new() { Type = HealthCheckType.Command, Command = LastAction }, null },
    };

    [Theory]
    [MemberData(nameof(Checks))]
    internal void A_CheckInfo_is_validated_against_its_type(CheckInfo check, string? expected) =>
        Assert.Equal(expected, CheckValidation.Validate(check)?.Sent);

    [Theory]
    [MemberData(nameof(HealthChecks))]
    internal void Health_checks_are_validated_against_their_type(
        HealthCheck check, string? expected) =>
        Assert.Equal(expected, CheckValidation.Validate(check)?.Sent);
}
