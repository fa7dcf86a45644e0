using System.Text;

namespace MesosMock.Tests.Console;

/// <summary>A text from the console reaches the framework or its executor byte for byte.</summary>
public sealed class TypedTextTests
{
    private const int Rounds = 5;

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [InlineData("tasks message", "all")]
    [InlineData("tasks force", "all FAILED --message")]
    [InlineData("tasks disconnect", "all --error")]
    [InlineData("frameworks error", "all")]
    public void Text_typed_in_the_command_palette_reaches_its_recipient_unchanged(
        string action, string arguments)
    {
        foreach (var text in AwkwardTexts.GenerateLines().Take(Rounds))
        {
            using var console = DrivenConsole.ReadyFor(action).Press(":");

            var palette = Assert.IsType<Palette>(console.App.Context.Dialog);
            palette.Type($"{action} {arguments} {QuotedText.Of(text)}");
            Submit(console);

            Assert.Equal(text, ReceivedText(console, action));
        }
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [InlineData("tasks message", "4 x M", "text")]
    [InlineData("tasks force", "4 f F", "message")]
    [InlineData("tasks disconnect", "4 x X", "error text")]
    [InlineData("frameworks error", "2 x E", "text")]
    public void Text_typed_in_a_console_form_reaches_its_recipient_unchanged(
        string action, string keys, string name)
    {
        foreach (var text in AwkwardTexts.GenerateLines().Take(Rounds))
        {
            using var console = DrivenConsole.ReadyFor(action).Press(keys.Split(' '));

            var form = Assert.IsType<Form>(console.App.Context.Dialog);
            var place = form.Fields.ToList().FindIndex(field => field.Name == name);
            form.Texts[place] = text;
            Submit(console);

            Assert.Equal(text, ReceivedText(console, action));
        }
    }

    [Fact]
    public void The_Right_key_opens_the_form_of_a_menu_entry_whose_shortcut_is_a_digit()
    {
        using var console = DrivenConsole.ReadyFor("tasks crash").Press("4", "x");
        var menu = Assert.IsType<Menu>(console.App.Context.Dialog);
        var downs = menu.Entries.TakeWhile(entry => entry.Letter != '9').Select(_ => "Down");

        console.Press([.. downs, "Right"]);

        var form = Assert.IsType<Form>(console.App.Context.Dialog);
        Assert.Equal("exit status", Assert.Single(form.Fields).Name);
    }

    private static void Submit(DrivenConsole console)
    {
        console.Press("Enter");
        if (console.App.Context.Dialog is Question)
        {
            console.Press("y");
        }

        var (line, reply) = Assert.Single(console.Answers);
        Assert.True(reply.IsSuccess, $"seed {AwkwardTexts.Seed}: {line}: {reply.Body}");
        console.Cluster.Advance(1);
    }

    private static string? ReceivedText(DrivenConsole console, string action)
    {
        var framework = console.Framework;
        var messages = framework.Events.Where(sent => sent.Message is not null);
        var toExecutor = console.Cluster.Effects.OfType<Effect.SendToExecutor>();
        return action switch
        {
            "tasks message" => Encoding.UTF8.GetString(messages.Single().Message!.Data.Span),
            "tasks force" => framework.Updates.Last().Message,
            "tasks disconnect" => toExecutor.Last().Event.Error?.Message,
            _ => framework.Error,
        };
    }
}
