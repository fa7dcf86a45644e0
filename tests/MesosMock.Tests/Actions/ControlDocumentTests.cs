using System.Text;

namespace MesosMock.Tests.Actions;

/// <summary>docs/reference/catalogues/ACTIONS.md matches the catalogue of actions.</summary>
public sealed class ControlDocumentTests
{
    [Fact]
    public void The_control_API_manual_lists_every_action_of_the_action_catalogue() =>
        Golden.VerifyPart("docs/reference/catalogues/ACTIONS.md", "actions", Table());

    [Fact]
    public void No_two_actions_of_one_command_group_share_a_keyboard_shortcut()
    {
        var keys = ActionCatalogue.Infos.Where(info => info.Key is not null)
            .Select(info => $"{info.Name.Split(' ')[0]} {info.Key}").ToArray();

        Assert.Equal(keys.Distinct(), keys);
    }

    private static string Table()
    {
        var table = new StringBuilder(
            "| line | what it does | danger | undo |\n|---|---|---|---|\n");
        foreach (var info in ActionCatalogue.Infos)
        {
            var usage = ActionNames.UsageOf(info).Replace("|", "\\|", StringComparison.Ordinal);
            table.Append($"| `{usage}` | {info.Help} | {Lower(info.Danger)} "
                + $"| {Lower(info.Undo)} |\n");
        }

        return table.ToString();
    }

    private static string Lower<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();
}
