using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// CREATE and DESTROY of persistent volumes
/// (src/master/validation.cpp, namespace <c>operation</c>).
/// </summary>
internal static class VolumeValidation
{
    public static string? Validate(OfferOperationCreate create, OperationValidationContext context)
    {
        var volumes = RequestedResource.Read(create.Volumes, context.OfferRole);
        if (ValidateVolumes(create.Volumes, volumes, context.OfferRole) is { } error)
        {
            return error;
        }

        var together = context.Checkpointed.Add(ResourceSet.FromWire(create.Volumes));
        if (ResourceRules.ValidateUniquePersistenceIds(together) is { } duplicate)
        {
            return duplicate;
        }

        var resourceError = Errors.First(volumes, volume =>
            ValidateShared(volume, context.Framework)
            ?? ValidatePrincipal(volume, context.Principal));
        if (resourceError is not null)
        {
            return resourceError;
        }

        return context.Framework is not null
            && ResourceRules.ValidateSingleRole(volumes) is { } roleError
            ? $"Invalid volume resources: {roleError}"
            : null;
    }

    /// <summary>Checks a DESTROY: the volumes must exist and must not be in use.</summary>
    public static string? Validate(
        OfferOperationDestroy destroy, OperationValidationContext context)
    {
        var volumes = RequestedResource.Read(destroy.Volumes, offerRole: null);
        if (ValidateVolumes(destroy.Volumes, volumes, offerRole: null) is { } error)
        {
            return error;
        }

        var wanted = volumes.Select(volume => ResourceSet.Of(volume.Item)).ToList();
        if (wanted.Any(volume => !IsProvided(volume) && !context.Checkpointed.Contains(volume)))
        {
            return "Persistent volumes not found";
        }

        return context.Used.Any(used => wanted.Any(used.Contains))
            ? "Persistent volumes in use"
            : null;
    }

    private static string? ValidateVolumes(
        Repeated<Resource> sent, IReadOnlyList<RequestedResource> volumes, string? offerRole)
    {
        if ((ResourceRules.Validate(sent, offerRole)
            ?? ResourceRules.ValidateSingleProvider(volumes)) is { } error)
        {
            return $"Invalid resources: {error}";
        }

        return ResourceRules.ValidatePersistentVolumes(volumes) is { } volumeError
            ? $"Not a persistent volume: {volumeError}"
            : null;
    }

    private static bool IsProvided(ResourceSet volume) =>
        volume.IsEmpty || volume.Items[0].Key.Details.ProviderId is not null;

    private static string? ValidateShared(RequestedResource volume, FrameworkInfo? framework) =>
        framework is not null && volume.Key.Details.IsShared
        && !FrameworkInfoValidation.HasCapability(
            framework, FrameworkInfoCapabilityType.SharedResources)
            ? $"Create volume operation for '{volume}' has been attempted by framework"
                + $" '{framework.Id?.Value}' with no SHARED_RESOURCES capability"
            : null;

    private static string? ValidatePrincipal(RequestedResource volume, string? principal)
    {
        if (principal is null)
        {
            return null;
        }

        if (volume.Key.Disk?.Persistence?.Principal is not { } creator)
        {
            return $"Create volume operation attempted by principal '{principal}', but there is a"
                + " volume in the operation with no principal set in 'disk.persistence'";
        }

        return creator == principal
            ? null
            : $"Create volume operation attempted by authenticated principal '{principal}', which"
                + $" does not match a volume in the operation with principal '{creator}' set in"
                + " 'disk.persistence'";
    }
}

/// <summary>
/// GROW_VOLUME and SHRINK_VOLUME (src/master/validation.cpp, namespace <c>operation</c>).
/// </summary>
internal static class VolumeResizeValidation
{
    public static string? Validate(
        OfferOperationGrowVolume grow, OperationValidationContext context)
    {
        if (ResourceValidation.Validate(grow.Volume) is { } volumeShape)
        {
            return $"Invalid resource in the 'GrowVolume.volume' field: {volumeShape}";
        }

        if (ResourceValidation.Validate(grow.Addition) is { } additionShape)
        {
            return $"Invalid resource in the 'GrowVolume.addition' field: {additionShape}";
        }

        var volume = RequestedResource.Read(grow.Volume, context.OfferRole);
        var addition = RequestedResource.Read(grow.Addition, context.OfferRole);
        return volume.Key.Details switch
        {
            _ when addition.Item.Amount <= 0 =>
                "The size of 'GrowVolume.addition' field must be greater than zero",
            { ProviderId: not null } =>
                "Growing a volume from a resource provider is not supported",
            _ when ResourceRules.ValidatePersistentVolumes([volume]) is { } error =>
                $"Invalid persistent volume in the 'GrowVolume.volume' field: {error}",
            { IsShared: true } => "Growing a shared persistent volume is not supported",
            _ when !CanMerge(volume, addition) => "Incompatible resources in the"
                + " 'GrowVolume.volume' and 'GrowVolume.addition' fields",
            _ => null,
        };
    }

    public static string? Validate(
        OfferOperationShrinkVolume shrink, OperationValidationContext context)
    {
        if (ResourceValidation.Validate(shrink.Volume) is { } shape)
        {
            return $"Invalid resource in the 'ShrinkVolume.volume' field: {shape}";
        }

        var volume = RequestedResource.Read(shrink.Volume, context.OfferRole);
        var subtract = FixedPoint.FromDouble(shrink.Subtract.Value);
        return volume.Key.Details switch
        {
            _ when subtract <= 0 => "Value of 'ShrinkVolume.subtract' must be greater than zero",
            _ when volume.Item.Amount <= subtract =>
                "Value of 'ShrinkVolume.subtract' must be smaller than the size of"
                + " 'ShrinkVolume.volume'",
            { ProviderId: not null } =>
                "Shrinking a volume from a resource provider is not supported",
            { Disk.Source.Type: ResourceDiskInfoSourceType.Mount } =>
                "Shrinking a volume on a MOUNT disk is not supported",
            _ when ResourceRules.ValidatePersistentVolumes([volume]) is { } error =>
                $"Invalid persistent volume in the 'ShrinkVolume.volume' field: {error}",
            { IsShared: true } => "Shrinking a shared persistent volume is not supported",
            _ => null,
        };
    }

    // The disk below the volume must be able to merge with the addition.
    private static bool CanMerge(RequestedResource volume, RequestedResource addition)
    {
        var disk = volume.Key.With(volume.Key.Details.WithoutVolume());
        return volume.Role == addition.Role && !disk.IsExclusive && disk.Equals(addition.Key);
    }
}

/// <summary>
/// CREATE_DISK and DESTROY_DISK on resource providers
/// (src/master/validation.cpp, namespace <c>operation</c>).
/// </summary>
internal static class DiskValidation
{
    public static string? Validate(
        OfferOperationCreateDisk create, OperationValidationContext context) =>
        ValidateSource(create.Source, context.OfferRole) ?? create.Source.Disk?.Source switch
        {
            not { Type: ResourceDiskInfoSourceType.Raw } => "'source' is not a RAW disk resource",
            _ when create.TargetType
                is not (ResourceDiskInfoSourceType.Mount or ResourceDiskInfoSourceType.Block) =>
                "'target_type' is neither MOUNT or BLOCK",
            { Profile: not null } when create.TargetProfile is not null =>
                "'target_profile' must not be set when 'source' has a profile",
            { Profile: null } when create.TargetProfile is null =>
                "'target_profile' must be set when 'source' has no profile",
            _ => null,
        };

    public static string? Validate(
        OfferOperationDestroyDisk destroy, OperationValidationContext context) =>
        ValidateSource(destroy.Source, context.OfferRole) ?? destroy.Source.Disk switch
        {
            not
            {
                Source.Type: ResourceDiskInfoSourceType.Mount or ResourceDiskInfoSourceType.Block
                    or ResourceDiskInfoSourceType.Raw,
            } => "'source' is neither a MOUNT, BLOCK or RAW disk resource",
            { Source.Id: null } => "'source' is not backed by a CSI volume",
            { Persistence: not null } => "A disk resource containing a persistent volume"
                + $" {RequestedResource.Read(destroy.Source, context.OfferRole)} cannot be"
                + " destroyed directly. Please destroy the persistent volume first then destroy"
                + " the disk resource",
            _ => null,
        };

    private static string? ValidateSource(Resource source, string? offerRole)
    {
        if (ResourceRules.Validate([source], offerRole) is { } error)
        {
            return $"Invalid resource: {error}";
        }

        return source.ProviderId is null
            ? "'source' is not managed by a resource provider"
            : null;
    }
}
