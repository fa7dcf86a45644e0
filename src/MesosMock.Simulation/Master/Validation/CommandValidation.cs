using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Validates commands; Mesos checks only their environment (src/common/validation.cpp,
/// <c>validateCommandInfo</c> and what it calls).</summary>
internal static class CommandValidation
{
    /// <param name="command">The command; null if there is none.</param>
    /// <param name="owner">The command's owner, such as <c>Task's</c>.</param>
    public static string? Validate(CommandInfo? command, string owner)
    {
        if (command?.Environment is not { } environment)
        {
            return null;
        }

        var error = Errors.First(environment.Variables, ValidateVariable);
        return error is null ? null : $"{owner} `CommandInfo` is invalid: {error}";
    }

    private static string? ValidateVariable(CommandEnvironmentVariable variable) => variable switch
    {
        { Type: CommandEnvironmentVariableType.Secret, Secret: null } =>
            $"Environment variable '{variable.Name}' of type 'SECRET' must have a secret set",
        { Type: CommandEnvironmentVariableType.Secret, Value: not null } =>
            $"Environment variable '{variable.Name}' of type 'SECRET' must not have a value set",
        { Type: CommandEnvironmentVariableType.Secret, Secret: { } secret } =>
            ValidateSecretOf(variable.Name, secret),
        { Type: not CommandEnvironmentVariableType.Value } =>
            "Environment variable of type 'UNKNOWN' is not allowed",
        { Value: null } =>
            $"Environment variable '{variable.Name}' of type 'VALUE' must have a value set",
        { Secret: not null } =>
            $"Environment variable '{variable.Name}' of type 'VALUE' must not have a secret set",
        _ => null,
    };

    private static string? ValidateSecretOf(string name, Secret secret)
    {
        if (ValidateSecretFields(secret) is { } error)
        {
            return $"Environment variable '{name}' specifies an invalid secret: {error}";
        }

        return secret.Value is { } value && value.Data.Span.Contains((byte)0)
            ? $"Environment variable '{name}' specifies a secret containing null bytes, which is"
                + " not allowed in the environment"
            : null;
    }

    private static string? ValidateSecretFields(Secret secret) => secret.Type switch
    {
        SecretType.Reference when secret.Reference is null =>
            "Secret of type REFERENCE must have the 'reference' field set",
        SecretType.Reference when secret.Value is not null =>
            $"Secret '{secret.Reference.Name}' of type REFERENCE must not have the 'value' field"
                + " set",
        SecretType.Value when secret.Value is null =>
            "Secret of type VALUE must have the 'value' field set",
        SecretType.Value when secret.Reference is not null =>
            "Secret of type VALUE must not have the 'reference' field set",
        _ => null,
    };
}

/// <summary>Validates checks and health checks of tasks (src/common/validation.cpp,
/// <c>validateCheckInfo</c> and <c>validateHealthCheck</c>).</summary>
internal static class CheckValidation
{
    public static ErrorText? Validate(CheckInfo check)
    {
        var error = check.Type switch
        {
            null => "CheckInfo must specify 'type'",
            CheckInfoType.Command => check.Command is null
                ? "Expecting 'command' to be set for COMMAND check"
                : ValidateCommand(check.Command.Command, "Command check", "Check's"),
            CheckInfoType.Http => check.Http is null
                ? "Expecting 'http' to be set for HTTP check"
                : ValidatePath(check.Http.Path, "HTTP check"),
            CheckInfoType.Tcp => check.Tcp is null
                ? "Expecting 'tcp' to be set for TCP check"
                : null,
            _ => "'UNKNOWN' is not a valid check type",
        };
        return error
            ?? NonNegative(check.DelaySeconds, "delay_seconds")
            ?? NonNegative(check.IntervalSeconds, "interval_seconds")
            ?? NonNegative(check.TimeoutSeconds, "timeout_seconds");
    }

    public static ErrorText? Validate(HealthCheck check)
    {
        var error = check.Type switch
        {
            null => "HealthCheck must specify 'type'",
            HealthCheckType.Command => check.Command is null
                ? "Expecting 'command' to be set for COMMAND health check"
                : ValidateCommand(check.Command, "Command health check", "Health check's"),
            HealthCheckType.Http => check.Http is null
                ? "Expecting 'http' to be set for HTTP health check"
                : ValidateHttp(check.Http),
            HealthCheckType.Tcp => check.Tcp is null
                ? "Expecting 'tcp' to be set for TCP health check"
                : null,
            _ => "'UNKNOWN' is not a valid health check type",
        };
        return error
            ?? NonNegative(check.DelaySeconds, "delay_seconds")
            ?? NonNegative(check.GracePeriodSeconds, "grace_period_seconds")
            ?? NonNegative(check.IntervalSeconds, "interval_seconds")
            ?? NonNegative(check.TimeoutSeconds, "timeout_seconds");
    }

    private static string? ValidateCommand(CommandInfo command, string subject, string owner)
    {
        if (command.Value is null)
        {
            var wanted = command.Shell ? "'shell command'" : "'executable path'";
            return $"{subject} must contain {wanted}";
        }

        return CommandValidation.Validate(command, owner);
    }

    private static ErrorText? ValidateHttp(HealthCheckHttpCheckInfo http)
    {
        const string Unsupported = "Unsupported HTTP health check scheme";
        return http.Scheme is null or "http" or "https"
            ? ValidatePath(http.Path, "HTTP health check")
            : new($"{Unsupported}: '{http.Scheme}'", Unsupported);
    }

    private static ErrorText? ValidatePath(string? path, string subject)
    {
        var rule = $"of {subject} must start with '/'";
        return path is null || path.StartsWith('/')
            ? null
            : new($"The path '{path}' {rule}", $"The path {rule}");
    }

    private static string? NonNegative(double seconds, string field) =>
        seconds < 0 ? $"Expecting '{field}' to be non-negative" : null;
}

/// <summary>Validates containers and their volumes (src/common/validation.cpp,
/// <c>validateContainerInfo</c> and <c>validateVolume</c>).</summary>
internal static class ContainerValidation
{
    /// <param name="container">The container; null if there is none.</param>
    /// <param name="owner">The container's owner, such as <c>Task's</c>.</param>
    public static string? Validate(ContainerInfo? container, string owner)
    {
        if (container is null)
        {
            return null;
        }

        var volumeError = Errors.First(container.Volumes, ValidateVolume);
        var problem = volumeError is null
            ? ValidateDocker(container)
            : $"Invalid volume: {volumeError}";
        return problem is null ? null : $"{owner} `ContainerInfo` is invalid: {problem}";
    }

    private static string? ValidateDocker(ContainerInfo container) => container switch
    {
        { Type: not ContainerInfoType.Docker } => null,
        { Docker: null } => "DockerInfo 'docker' is not set for DOCKER typed ContainerInfo",
        _ when container.Docker.Parameters.Any(parameter => parameter.Key == "name") =>
            "Parameter in DockerInfo must not be 'name'",
        _ => null,
    };

    private static string? ValidateVolume(Volume volume)
    {
        object?[] origins = [volume.HostPath, volume.Image, volume.Source];
        if (origins.Count(origin => origin is not null) != 1)
        {
            return "Only one of them should be set: 'host_path', 'image' and 'source'";
        }

        return volume.Source is null ? null : ValidateSource(volume.Source);
    }

    private static string? ValidateSource(VolumeSource source) => source.Type switch
    {
        VolumeSourceType.DockerVolume => source.DockerVolume is null
            ? "'source.docker_volume' is not set for DOCKER_VOLUME volume"
            : null,
        VolumeSourceType.HostPath => source.HostPath is null
            ? "'source.host_path' is not set for HOST_PATH volume"
            : null,
        VolumeSourceType.SandboxPath => source.SandboxPath is null
            ? "'source.sandbox_path' is not set for SANDBOX_PATH volume"
            : null,
        VolumeSourceType.Secret => source.Secret is null
            ? "'source.secret' is not set for SECRET volume"
            : null,
        VolumeSourceType.CsiVolume when source.CsiVolume is null =>
            "'source.csi_volume' is not set for CSI volume",
        VolumeSourceType.CsiVolume => source.CsiVolume.StaticProvisioning is null
            ? "'source.csi_volume.static_provisioning' is not set for CSI volume"
            : null,
        _ => "'source.type' is unknown",
    };
}
