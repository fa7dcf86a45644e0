using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>A hint names the key that <c>[keys]</c> has chosen.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class HintKeyTests
{
    [SampledTheory(3)]
    [InlineData("stories", "Right K y", "F5 for all verdicts")]
    [InlineData("back", "3 / z z z Enter", "press F5 to clear it")]
    [InlineData("all", "4 / F A I L Enter", "F5 to see ended tasks")]
    [InlineData("command", "? z z z", "and F5 to search all failures")]
    [InlineData("next-match", "W / f a i l Enter", "F5 N")]
    [InlineData("previous-match", "W / f a i l Enter", "n F5")]
    [InlineData("pane-4", "4", "[F5")]
    [InlineData("pane-4", "4", "F5 Tasks ─")]
    [InlineData("pane-4", "4 ?", "help · F5 Tasks")]
    [InlineData("pane-4", "9 f", "select one in 1 Board or F5 Tasks")]
    [InlineData("pane-3", "9 c", "1 Board or F5 Agents")]
    [InlineData("chaos", ": p a r t i t i o n", "F5 p")]
    [InlineData("command", "D", "F5 demo to add")]
    [InlineData("command", ": r e a d o n l y Enter K", "F5 readonly off")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_hint_names_the_configured_key(string name, string keys, string hint)
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act("tasks force task({task}) FAILED", 30);
        console.Terminal.App.Context.Facts = WithF5(name);

        Assert.Contains(hint, console.Press(keys).Screen);
    }

    [Theory]
    [InlineData("all", "4", "F5 to see ended tasks")]
    [InlineData("all", "8", "F5 to see the whole journal")]
    public void An_empty_list_names_the_configured_key(string name, string pane, string hint)
    {
        var console = new HeadlessConsole();
        console.App.Context.Facts = WithF5(name);

        Assert.Contains(hint, console.Press(pane).Screen());
    }

    [Theory]
    [InlineData("4", "9 f", "select one in 1 Board or Tasks")]
    [InlineData("4", "?", "1 … +go to a pane")]
    [InlineData("Up", "?", "k Down +select")]
    [InlineData("Up", "1", "task with k and Down")]
    public void No_hint_names_a_disabled_key(string disabled, string keys, string hint)
    {
        var console = new PlayedConsole();
        console.Terminal.App.Context.Facts =
            new() { Keys = new Dictionary<string, string> { [disabled] = "key none" } };

        Assert.Matches(hint, console.Press(keys).Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void No_text_of_a_pane_or_a_page_spells_a_key_that_can_be_changed()
    {
        const string SpelledKey = @"(?<![\w{}])(a shows|[b-zB-Z0-9+] (shows|describes|takes|on an)"
            + @"|(Esc|End|Enter) (clears|returns|follows|shows)|(see|in) W\b)|\([a-z]\)"""
            + @"|\bpanes? \d|\b\d (Board|Agents|Tasks|Offers)|; :[a-z]|Tone\.Key, ""\w""|""x \{";
        var folder = Path.Combine(Checkout.Root, "src/MesosMock.Console");

        var lines = Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
            .SelectMany(File.ReadLines)
            .Where(line => line.Contains('"') && !line.TrimStart().StartsWith('/'));

        Assert.All(lines, line => Assert.DoesNotMatch(SpelledKey, line));
    }

    private static ConsoleFacts WithF5(string name) =>
        new() { Keys = new Dictionary<string, string> { ["F5"] = $"key {name}" } };
}
