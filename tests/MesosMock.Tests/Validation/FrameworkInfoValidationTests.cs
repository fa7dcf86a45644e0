using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Validation;

public sealed class FrameworkInfoValidationTests
{
    private static readonly FrameworkInfo Single = new() { User = "svc", Name = "demo" };

    private static readonly FrameworkInfo Multi = Single with
    {
        Capabilities = [new() { Type = FrameworkInfoCapabilityType.MultiRole }],
    };

    [Fact]
    [Trait("Fact", "S-076")]
    public void The_roles_field_is_refused_without_MULTI_ROLE() => Refused(
        Single with { Roles = ["eng"] },
        "'FrameworkInfo.roles' must not be set when the framework is not MULTI_ROLE capable");

    [Fact]
    [Trait("Fact", "S-077")]
    public void The_role_field_is_refused_with_the_MULTI_ROLE_capability() => Refused(
        Multi with { Role = "eng" },
        "'FrameworkInfo.role' must not be set when the framework is MULTI_ROLE capable");

    [Fact]
    [Trait("Fact", "S-078")]
    public void FrameworkInfo_validation_reports_the_first_invalid_role() => Refused(
        Multi with { Roles = ["ok", "/x", "y/"] },
        "'FrameworkInfo.roles' contains invalid role: Role '/x' cannot start with a slash");

    [Fact]
    public void An_invalid_single_role_in_FrameworkInfo_has_its_own_error_message() => Refused(
        Single with { Role = "" },
        "'FrameworkInfo.role' is not a valid role: Role names cannot be the empty string");

    [Fact]
    [Trait("Fact", "S-079")]
    public void FrameworkInfo_validation_reports_duplicate_roles_before_invalid_ones() => Refused(
        Multi with { Roles = ["b", "a", "/x", "b", "a", "a"] },
        "'FrameworkInfo.roles' contains duplicate items: { a, b }");

    [Fact]
    [Trait("Fact", "S-087")]
    public void A_MULTI_ROLE_framework_without_any_role_is_valid() =>
        Assert.Null(FrameworkInfoValidation.FindRefusal(Multi));

    [Fact]
    public void The_id_in_FrameworkInfo_is_validated_unless_it_is_empty()
    {
        Refused(Single with { Id = new("..") }, "'..' is disallowed");
        Assert.Null(FrameworkInfoValidation.FindRefusal(Single with { Id = new("") }));
    }

    [Theory]
    [InlineData(-1, "Negative values not supported")]
    [InlineData(double.NaN, "NaN not supported")]
    [InlineData(double.PositiveInfinity, "Infinite values not supported")]
    [InlineData(double.NegativeInfinity, "Infinite values not supported")]
    [InlineData(1e-310, "Subnormal values not supported")]
    public void FrameworkInfo_offer_filters_with_an_invalid_quantity_are_refused(
        double amount, string why) => Refused(
        WithFilter(new OfferFiltersResourceQuantities { Quantities = [new("cpus", new(amount))] }),
        $"Invalid resource quantity for 'cpus': {why}");

    [Fact]
    public void FrameworkInfo_offer_filters_with_an_empty_set_of_quantities_are_refused() =>
        Refused(
            WithFilter(new OfferFiltersResourceQuantities()),
            "Resource quantities must contain at least one quantity");

    [Fact]
    [Trait("Fact", "S-126")]
    public void FrameworkInfo_offer_filters_without_any_set_of_quantities_are_valid() =>
        Assert.Null(FrameworkInfoValidation.FindRefusal(WithFilter()));

    [Theory]
    [InlineData(1e17, "1e+17")]
    [InlineData(-1e17, "-1e+17")]
    [InlineData(double.PositiveInfinity, "inf")]
    [Trait("Fact", "S-082")]
    public void A_failover_timeout_that_overflows_64_bit_nanoseconds_is_refused(
        double seconds, string printed) =>
        Refused(
            Single with { FailoverTimeout = seconds },
            $"The framework failover_timeout ({printed}) is invalid");

    [Theory]
    [InlineData(-1)]
    [InlineData(9.2e9)]
    [InlineData(double.NaN)]
    public void Unusual_failover_timeouts_that_Mesos_accepts_are_valid(
        double seconds) => Assert.Null(
        FrameworkInfoValidation.FindRefusal(Single with { FailoverTimeout = seconds })?.Message);

    [Fact]
    [Trait("Fact", "S-081")]
    [Trait("Fact", "S-186")]
    public void Suppressed_roles_must_be_among_the_roles_of_the_framework()
    {
        Assert.Equal(
            "Suppressed roles { x, y } are not contained in the set of roles",
            FrameworkInfoValidation.ValidateSuppressedRoles(["eng"], ["y", "eng", "x", "y"]));
        Assert.Null(FrameworkInfoValidation.ValidateSuppressedRoles(["eng"], ["eng"]));
    }

    [Fact]
    [Trait("Fact", "S-083")]
    public void Offer_constraints_may_name_only_roles_of_the_framework()
    {
        OfferConstraints constraints = new() { RoleConstraints = [new("x", new())] };

        Assert.Equal(
            "Offer constraints specify `role_constraints` for a role 'x'not contained in the set"
                + " of roles",
            FrameworkInfoValidation.ValidateConstraintRoles(["eng"], constraints));
        Assert.Null(FrameworkInfoValidation.ValidateConstraintRoles(["x"], constraints));
    }

    [Fact]
    public void Without_MULTI_ROLE_a_framework_has_one_role()
    {
        Assert.Equal(["*"], FrameworkInfoValidation.RolesOf(Single));
        Assert.Equal(["eng"], FrameworkInfoValidation.RolesOf(Single with { Role = "eng" }));
        Assert.Equal(
            ["a", "b"], FrameworkInfoValidation.RolesOf(Multi with { Roles = ["a", "b"] }));
    }

    private static FrameworkInfo WithFilter(params OfferFiltersResourceQuantities[] quantities) =>
        Single with
        {
            OfferFilters =
            [
                new("*", new()
                {
                    MinAllocatableResources = new() { Quantities = [.. quantities] },
                }),
            ],
        };

    private static void Refused(FrameworkInfo info, string expected) =>
        Assert.Equal(expected, FrameworkInfoValidation.FindRefusal(info)?.Message);
}
