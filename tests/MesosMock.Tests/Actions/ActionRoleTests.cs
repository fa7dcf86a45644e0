namespace MesosMock.Tests.Actions;

public sealed class ActionRoleTests
{
    [Fact]
    public void Every_action_has_a_role() => Assert.All(
        ActionCatalogue.InfosWithAliases, info => Assert.NotEqual(ActionRole.Unset, info.Role));

    [Fact]
    public void Only_queries_are_marked_as_changing_nothing() => Assert.All(
        ActionCatalogue.Infos,
        info => Assert.Equal(info.Role == ActionRole.Query, info.IsQuestion));
}
