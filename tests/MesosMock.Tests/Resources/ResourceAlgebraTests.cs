using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Resources;

public sealed class ResourceAlgebraTests
{
    private static readonly int[] Seeds = [.. Enumerable.Range(1, 2000)];

    [Fact]
    public void Adding_resource_sets_is_commutative() =>
        Holds((a, b, _) => a.Add(b).Equals(b.Add(a)));

    [Fact]
    public void Adding_resource_sets_is_associative() =>
        Holds((a, b, c) => a.Add(b).Add(c).Equals(a.Add(b.Add(c))));

    [Fact]
    public void The_sum_of_two_resource_sets_contains_both() =>
        Holds((a, b, _) => a.Add(b).Contains(a) && a.Add(b).Contains(b));

    // Tests only scalars: ranges and sets may overlap, so subtracting them does not undo adding
    // them.
    [Fact]
    public void Adding_and_then_subtracting_scalar_resources_restores_the_original_set() =>
        Holds((a, b, _) => Scalars(a).Add(Scalars(b)).Subtract(Scalars(b)).Equals(Scalars(a)));

    [Fact]
    public void Subtracting_and_adding_back_contained_resources_restores_the_original_set() =>
        Holds((a, b, _) =>
            !a.Contains(b) || a.Subtract(b).Add(b).Equals(a));

    [Fact]
    public void The_remainder_does_not_overlap_the_subtracted_resources() => Holds((a, b, _) =>
        !a.Contains(b) || !a.Subtract(b).Named("ports").Contains(b.Named("ports"))
            || b.Named("ports").IsEmpty);

    [Fact]
    public void A_resource_set_minus_itself_is_empty() =>
        Holds((a, _, _) => ReferenceEquals(a.Subtract(a), ResourceSet.Empty));

    [Fact]
    public void Resource_sets_that_contain_each_other_are_equal_and_have_equal_hashes() =>
        Holds((a, b, _) =>
            (a.Contains(b) && b.Contains(a)) == a.Equals(b)
            && (!a.Equals(b) || a.GetHashCode() == b.GetHashCode()));

    [Fact]
    public void The_reserved_and_unreserved_parts_of_a_resource_set_add_up_to_the_set() =>
        Holds((a, _, _) => a.Reserved.Add(a.Unreserved).Equals(a));

    [Fact]
    public void Pushing_and_popping_a_reservation_changes_nothing() => Holds((a, _, _) =>
        a.PushReservation(new() { Role = "eng/web/x" }).PopReservation().Equals(a));

    [Fact]
    public void The_quantities_of_a_sum_of_resource_sets_are_the_sum_of_their_quantities() =>
        Holds((a, b, _) =>
            Scalars(a).Add(Scalars(b)).Quantities.Equals(
                Scalars(a).Quantities.Add(Scalars(b).Quantities)));

    [Fact]
    public void Resources_survive_a_round_trip_in_the_reservation_refinement_format() =>
        Holds((a, _, _) =>
            ResourceSet.FromWire(a.NonShared.ToWire(new("eng", HasRefinement: true)))
                .Equals(a.NonShared));

    [Fact]
    public void Unrefined_reservations_survive_a_round_trip_in_the_old_resource_format() =>
        Holds((a, _, _) =>
            ResourceSet.FromWire(a.NonShared.ToWire(new(null, HasRefinement: false)))
                .Equals(a.NonShared));

    [Fact]
    public void Added_resources_come_after_the_existing_ones() => Holds((a, b, _) =>
        a.Add(b).Items.ToArray().Take(a.Items.Length).Select(item => item.Key)
            .SequenceEqual(a.Items.ToArray().Select(item => item.Key)));

    [Fact]
    public void Offers_list_unreserved_scalar_resources_last() => Holds((a, _, _) =>
        a.InOfferOrder.Equals(a)
        && a.Subtract(a.Limited).InOrderOf(a.InOfferOrder).Equals(a.Unlimited)
        && a.InOfferOrder.Items.ToArray()
            .SkipWhile(item => item.Key.Kind != ValueKind.Scalar || !item.Key.IsUnreserved)
            .All(item => item.Key.Kind == ValueKind.Scalar && item.Key.IsUnreserved));

    private static ResourceSet Scalars(ResourceSet set) =>
        set.NonShared.Subtract(set.Named("ports")).Subtract(set.Named("zones"));

    private static void Holds(Func<ResourceSet, ResourceSet, ResourceSet, bool> law)
    {
        foreach (var seed in Seeds)
        {
            var random = new ResourceGenerator(seed);
            var (a, b, c) = (random.Next(), random.Next(), random.Next());

            Assert.True(law(a, b, c), $"seed {seed}: a = {a}; b = {b}; c = {c}");
        }
    }
}
