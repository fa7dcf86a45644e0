using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>Validates CREATE and DESTROY of persistent volumes (src/master/validation.cpp,
/// namespace <c>operation</c>).</summary>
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
        if (resourceError is not null || context.Framework is null)
        {
            return resourceError;
        }

        var roleError = ResourceRules.ValidateSingleRole(volumes);
        return roleError is null ? null : $"Invalid volume resources: {roleError}";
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
        var ofAgent = wanted.Where(IsAgentVolume);
        if (ofAgent.Any(volume => !context.Checkpointed.Contains(volume)))
        {
            return "Persistent volumes not found";
        }

        var isAnyInUse = context.Used.Any(used => wanted.Any(used.Contains));
        return isAnyInUse ? "Persistent volumes in use" : null;
    }

    private static string? ValidateVolumes(
        Repeated<Resource> sent, IReadOnlyList<RequestedResource> volumes, string? offerRole)
    {
        var error = ResourceRules.Validate(sent, offerRole)
            ?? ResourceRules.ValidateSingleProvider(volumes);
        if (error is not null)
        {
            return $"Invalid resources: {error}";
        }

        return ResourceRules.ValidatePersistentVolumes(volumes) is { } volumeError
            ? $"Not a persistent volume: {volumeError}"
            : null;
    }

    private static bool IsAgentVolume(ResourceSet volume) =>
        !volume.IsEmpty && volume.Items[0].Key.Details.ProviderId is null;

    private static string? ValidateShared(RequestedResource volume, FrameworkInfo? framework)
    {
        if (framework is null || !volume.Key.Details.IsShared)
        {
            return null;
        }

        var isCapable = FrameworkInfoValidation.HasCapability(
            framework, FrameworkInfoCapabilityType.SharedResources);
        if (isCapable)
        {
            return null;
        }

        return $"Create volume operation for '{volume}' has been attempted by framework"
            + $" '{framework.Id?.Value}' with no SHARED_RESOURCES capability";
    }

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

/// <summary>Validates GROW_VOLUME and SHRINK_VOLUME (src/master/validation.cpp, namespace
/// <c>operation</c>).</summary>
internal static class VolumeResizeValidation
{
    public static string? Validate(
        OfferOperationGrowVolume grow, OperationValidationContext context)
    {
        if (ResourceValidation.Validate(grow.Volume) is { } volumeError)
        {
            return $"Invalid resource in the 'GrowVolume.volume' field: {volumeError}";
        }

        if (ResourceValidation.Validate(grow.Addition) is { } additionError)
        {
            return $"Invalid resource in the 'GrowVolume.addition' field: {additionError}";
        }

        var volume = RequestedResource.Read(grow.Volume, context.OfferRole);
        var addition = RequestedResource.Read(grow.Addition, context.OfferRole);
        if (addition.Item.Amount <= 0)
        {
            return "The size of 'GrowVolume.addition' field must be greater than zero";
        }

        if (volume.Key.Details.ProviderId is not null)
        {
            return "Growing a volume from a resource provider is not supported";
        }

        if (ResourceRules.ValidatePersistentVolumes([volume]) is { } error)
        {
            return $"Invalid persistent volume in the 'GrowVolume.volume' field: {error}";
        }

        if (volume.Key.Details.IsShared)
        {
            return "Growing a shared persistent volume is not supported";
        }

        if (!CanMerge(volume, addition))
        {
            return "Incompatible resources in the"
                + " 'GrowVolume.volume' and 'GrowVolume.addition' fields";
        }

        return null;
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
        if (subtract <= 0)
        {
            return "Value of 'ShrinkVolume.subtract' must be greater than zero";
        }

        if (volume.Item.Amount <= subtract)
        {
            return "Value of 'ShrinkVolume.subtract' must be smaller than the size of"
                + " 'ShrinkVolume.volume'";
        }

        var details = volume.Key.Details;
        if (details.ProviderId is not null)
        {
            return "Shrinking a volume from a resource provider is not supported";
        }

        if (details.Disk?.Source?.Type == ResourceDiskInfoSourceType.Mount)
        {
            return "Shrinking a volume on a MOUNT disk is not supported";
        }

        if (ResourceRules.ValidatePersistentVolumes([volume]) is { } error)
        {
            return $"Invalid persistent volume in the 'ShrinkVolume.volume' field: {error}";
        }

        return details.IsShared ? "Shrinking a shared persistent volume is not supported" : null;
    }

    // The disk resource that the volume was created from must be able to merge with the addition of
    // GROW_VOLUME.
    private static bool CanMerge(RequestedResource volume, RequestedResource addition)
    {
        var disk = volume.Key.With(volume.Key.Details.WithoutVolume());
        return volume.Role == addition.Role && !disk.IsExclusive && disk.Equals(addition.Key);
    }
}

/// <summary>Validates CREATE_DISK and DESTROY_DISK on resource providers
/// (src/master/validation.cpp, namespace <c>operation</c>).</summary>
internal static class DiskValidation
{
    public static string? Validate(
        OfferOperationCreateDisk create, OperationValidationContext context)
    {
        if (ValidateSource(create.Source, context.OfferRole) is { } error)
        {
            return error;
        }

        var source = create.Source.Disk?.Source;
        if (source is null || source.Type != ResourceDiskInfoSourceType.Raw)
        {
            return "'source' is not a RAW disk resource";
        }

        if (!IsMountOrBlock(create.TargetType))
        {
            return "'target_type' is neither MOUNT or BLOCK";
        }

        if (source.Profile is not null && create.TargetProfile is not null)
        {
            return "'target_profile' must not be set when 'source' has a profile";
        }

        if (source.Profile is null && create.TargetProfile is null)
        {
            return "'target_profile' must be set when 'source' has no profile";
        }

        return null;
    }

    public static string? Validate(
        OfferOperationDestroyDisk destroy, OperationValidationContext context)
    {
        if (ValidateSource(destroy.Source, context.OfferRole) is { } error)
        {
            return error;
        }

        var disk = destroy.Source.Disk;
        var type = disk?.Source?.Type;
        if (!IsMountOrBlock(type) && type != ResourceDiskInfoSourceType.Raw)
        {
            return "'source' is neither a MOUNT, BLOCK or RAW disk resource";
        }

        if (disk?.Source?.Id is null)
        {
            return "'source' is not backed by a CSI volume";
        }

        if (disk.Persistence is null)
        {
            return null;
        }

        return "A disk resource containing a persistent volume"
            + $" {RequestedResource.Read(destroy.Source, context.OfferRole)} cannot be"
            + " destroyed directly. Please destroy the persistent volume first then destroy"
            + " the disk resource";
    }

    private static bool IsMountOrBlock(ResourceDiskInfoSourceType? type) =>
        type is ResourceDiskInfoSourceType.Mount or ResourceDiskInfoSourceType.Block;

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
