namespace MesosMock.Tests.Actions;

public sealed class ActionRoleTests
{
    [Fact]
    public void Every_control_action_is_classified_by_an_ActionRole() => Assert.All(
        ActionCatalogue.Infos, info => Assert.NotEqual(ActionRole.Unset, info.Role));

    [Fact]
    public void Only_control_actions_that_are_queries_are_marked_as_changing_nothing() =>
        Assert.All(
            ActionCatalogue.Infos,
            info => Assert.Equal(info.Role == ActionRole.Query, info.IsQuestion));
}
