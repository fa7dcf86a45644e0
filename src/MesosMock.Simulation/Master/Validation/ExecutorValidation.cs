using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Rules for every executor, in a LAUNCH as in a LAUNCH_GROUP (src/master/validation.cpp, namespace
/// <c>executor</c>).
/// </summary>
internal static class ExecutorValidation
{
    private const string Rule = "------------------------------------------------------------";

    /// <summary>Checks the executor by itself, then against the framework and the agent.</summary>
    public static MasterRefusal? Validate(ExecutorInfo executor, ITaskValidationContext context) =>
        MasterRefusal.FromError(ValidateFields(executor, context))
        ?? ValidateCompatibility(executor, context.FindExecutor(executor.ExecutorId));

    private static string? ValidateFields(ExecutorInfo executor, ITaskValidationContext context) =>
        ValidateType(executor)
        ?? IdValidation.Validate(executor.ExecutorId.Value)
        ?? ValidateGracePeriod(executor)
        ?? CommandValidation.Validate(executor.Command, "Executor's")
        ?? ContainerValidation.Validate(executor.Container, "Executor's")
        ?? ValidateFrameworkId(executor, context.FrameworkId)
        ?? ResourceRules.ValidateUse(executor.Resources, context.Role, "Executor");

    // Newer executor types are parsed as UNKNOWN and pass this validation.
    private static string? ValidateType(ExecutorInfo executor) => executor switch
    {
        { Type: ExecutorInfoType.Custom, Command: null } =>
            "'ExecutorInfo.command' must be set for 'CUSTOM' executor",
        { Type: not ExecutorInfoType.Default } => null,
        { Command: not null } =>
            "'ExecutorInfo.command' must not be set for 'DEFAULT' executor",
        { Container: { Type: not ContainerInfoType.Mesos } } =>
            "'ExecutorInfo.container.type' must be 'MESOS' for 'DEFAULT' executor",
        { Container.Mesos.Image: not null } =>
            "'ExecutorInfo.container.mesos.image' must not be set for 'DEFAULT' executor",
        _ => null,
    };

    private static string? ValidateGracePeriod(ExecutorInfo executor) =>
        executor.ShutdownGracePeriod is { Nanoseconds: < 0 }
            ? "ExecutorInfo's 'shutdown_grace_period' must be non-negative"
            : null;

    private static string? ValidateFrameworkId(ExecutorInfo executor, FrameworkId expected)
    {
        if (executor.FrameworkId is not { } actual)
        {
            return "'ExecutorInfo.framework_id' must be set";
        }

        return actual == expected
            ? null
            : $"ExecutorInfo has an invalid FrameworkID (Actual: {actual.Value}"
                + $" vs Expected: {expected.Value})";
    }

    private static MasterRefusal? ValidateCompatibility(
        ExecutorInfo executor, ExecutorInfo? existing)
    {
        if (existing is null || ExecutorEquality.AreSame(executor, existing))
        {
            return null;
        }

        // Differs from Mesos: it dumps protobuf's debug text, this prints JSON.
        const string Incompatible =
            "ExecutorInfo is not compatible with existing ExecutorInfo with same ExecutorID";
        var message = $"{Incompatible}.\n"
            + $"{Rule}\nExisting ExecutorInfo:\n{WireCodec.ToJson(existing)}\n"
            + $"{Rule}\nExecutorInfo:\n{WireCodec.ToJson(executor)}\n{Rule}\n";
        var difference = ExecutorDifference.Describe(existing, executor);
        var text = new ErrorText(message, $"{Incompatible}: {difference}");
        return new MasterRefusal(RefusalKind.ExecutorChanged, text) { Summary = difference };
    }

    public static string? ValidateShareCgroups(ExecutorInfo executor) =>
        executor.Container?.LinuxInfo is { ShareCgroups: true }
            ? "The 'share_cgroups' field cannot be set to 'true' on executor containers"
            : null;
}
