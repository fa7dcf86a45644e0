using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Resources;

/// <summary>
/// Validates the reservation fields of a resource: <c>role</c> and <c>reservation</c>, or
/// <c>reservations</c> (src/common/resources.cpp, <c>Resources::validate</c>, second half).
/// </summary>
internal static class ReservationValidation
{
    public static string? Validate(Resource resource)
    {
        if (resource.Reservations.IsEmpty)
        {
            return RoleValidation.Validate(resource.Role ?? RoleNames.Star)
                ?? ValidateOldFormat(resource);
        }

        var error = Errors.First(resource.Reservations, ValidateFields)
            ?? ValidateRefinement(resource.Reservations);
        if (error is not null)
        {
            return error;
        }

        return resource.Reservations.Count == 1
            ? ValidateBothFormats(resource, resource.Reservations[0])
            : ValidateAbsenceOfOldFormat(resource);
    }

    private static string? ValidateOldFormat(Resource resource) => resource switch
    {
        { Reservation: null } => null,
        { Reservation.Type: not null } =>
            "'Resource.ReservationInfo.type' must not be set for the 'Resource.reservation' field",
        { Reservation.Role: not null } =>
            "'Resource.ReservationInfo.role' must not be set for the 'Resource.reservation' field",
        { Role: null or RoleNames.Star } =>
            "Invalid reservation: role \"*\" cannot be dynamically reserved",
        _ => null,
    };

    private static string? ValidateFields(ResourceReservationInfo reservation) => reservation switch
    {
        { Type: null } =>
            "Invalid reservation: 'Resource.ReservationInfo.type' field must be set.",
        { Role: null } =>
            "Invalid reservation: 'Resource.ReservationInfo.role' field must be set.",
        { Role: RoleNames.Star } => "Invalid reservation: role \"*\" cannot be reserved",
        _ => RoleValidation.Validate(reservation.Role),
    };

    private static string? ValidateRefinement(Repeated<ResourceReservationInfo> reservations)
    {
        // Every reservation has a role: that was validated before.
        var ancestor = reservations[0].Role!;
        for (var i = 1; i < reservations.Count; i++)
        {
            var descendant = reservations[i].Role!;
            if (reservations[i].Type == ResourceReservationInfoType.Static)
            {
                return "Invalid refined reservation: A refined reservation cannot be STATIC";
            }

            if (!RoleNames.IsStrictSubroleOf(descendant, ancestor))
            {
                return $"Invalid refined reservation: role '{descendant}'"
                    + $" is not a refinement of '{ancestor}'";
            }

            ancestor = descendant;
        }

        return null;
    }

    // A single reservation may be given in both the pre-refinement and the post-refinement format
    // if they agree.
    private static string? ValidateBothFormats(
        Resource resource, ResourceReservationInfo reservation)
    {
        if (resource.Role is not null && resource.Role != reservation.Role)
        {
            return $"Invalid resource format: 'Resource.role' field with '{resource.Role}'"
                + $" does not match the role '{reservation.Role}' in 'Resource.reservations'";
        }

        return reservation.Type switch
        {
            ResourceReservationInfoType.Static => resource.Reservation is null
                ? null
                : "Invalid resource format: 'Resource.reservation' must not be set if the single"
                    + " reservation in 'Resource.reservations' is STATIC",
            ResourceReservationInfoType.Dynamic => ValidateBothDynamic(resource, reservation),
            _ => "Unsupported 'Resource.ReservationInfo.Type'",
        };
    }

    private static string? ValidateBothDynamic(
        Resource resource, ResourceReservationInfo reservation)
    {
        var hasRole = resource.Role is not null;
        var hasReservation = resource.Reservation is not null;
        if (hasRole != hasReservation)
        {
            return "Invalid resource format: 'Resource.role' and 'Resource.reservation' must"
                + " either be both set or both not set if the single reservation in"
                + " 'Resource.reservations' is DYNAMIC";
        }

        if (resource.Reservation is not { } old)
        {
            return null;
        }

        if ((old.Principal ?? "") != (reservation.Principal ?? ""))
        {
            return "Invalid resource format: 'Resource.reservation.principal' field with"
                + $" '{old.Principal}' does not match the principal '{reservation.Principal}'"
                + " in 'Resource.reservations'";
        }

        if (!ResourceIdentity.SameLabels(old.Labels, reservation.Labels))
        {
            return "Invalid resource format: 'Resource.reservation.labels' field with"
                + $" '{ResourcePrinter.Print(old.Labels)}' does not match the labels"
                + $" '{ResourcePrinter.Print(reservation.Labels)}' in 'Resource.reservations'";
        }

        return null;
    }

    private static string? ValidateAbsenceOfOldFormat(Resource resource) => resource switch
    {
        { Role: not null } => "Invalid resource format: 'Resource.role' must not be set if"
            + " there is more than one reservation in 'Resource.reservations'",
        { Reservation: not null } =>
            "Invalid resource format: 'Resource.reservation' must not be set if"
            + " there is more than one reservation in 'Resource.reservations'",
        _ => null,
    };
}
