using System.Xml.Linq;
using MesosMock.SystemTests.Packages;

namespace MesosMock.SystemTests.Terminal;

/// <summary>
/// The README's first command with its keys. Its picture is made of these screens: with the
/// variable MESOSMOCK_PICTURE this test writes it to the file that the variable names.
/// </summary>
public sealed class PictureTests
{
    private readonly List<(string Screen, string Caption)> _scenes = [];

    [FactWith("tmux")]
    public async Task The_first_command_of_the_readme_shows_what_its_picture_shows()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 116, height: 26);
        var command = Pages.Blocks.Single(block => block.OtherTest == nameof(PictureTests))
            .Lines[0].Replace(" -- ", $" --no-build -c {PackageFolder.Configuration} -- ");
        await screen.EnterAsync($"cd {Checkout.Root}; {command} --port 0 --seed 7 --color true");
        var port = await screen.WaitForMatchAsync(@"MesosMock  http://127\.0\.0\.1:(\d+)\s");
        using var control = new RawControl(int.Parse(port.Groups[1].Value));

        await WaitAsync(control, "count(task(web-*,api,db,state=RUNNING)) == 5");
        await CutOffAgentAsync(screen);
        await screen.PressAsync("q");
        await screen.WaitForAsync("loses its master");
        await screen.PressAsync("y");
        await screen.WaitForPromptAsync();

        var picture = ScreenPicture.Draw(_scenes);
        Assert.Equal(CaptionsOf(picture), CaptionsOf(
            await File.ReadAllTextAsync(PathOf(picture))));
    }

    /// <summary>The README's picture, after it was written anew if that was asked for.</summary>
    private static string PathOf(string picture)
    {
        if (Environment.GetEnvironmentVariable("MESOSMOCK_PICTURE") is not { Length: > 0 } path)
        {
            return Path.Combine(Checkout.Root, "docs", "console.svg");
        }

        File.WriteAllText(path, picture);
        return path;
    }

    private static IEnumerable<string> CaptionsOf(string picture) =>
        XDocument.Parse(picture).Descendants().Where(one => one.Name.LocalName == "g")
            .Select(scene => scene.Elements().Last().Value);

    private static async Task WaitAsync(RawControl control, string expression)
    {
        var (status, body) = await control.PostAsync(
            "wait", $$"""{"expr":"{{expression}}","after":0,"timeout":"2m"}""");
        Assert.True(status == 200, $"{expression}: {body}");
    }

    /// <summary>The cursor is on the oldest task, wherever the framework has put that.</summary>
    private async Task CutOffAgentAsync(TmuxScreen screen)
    {
        await ShootAsync(
            screen, @"(?s)▸● (web|api|db).*offer \d", "Five agents, with their tasks and offers");
        await screen.PressAsync("c");
        await ShootAsync(
            screen,
            "(?s)CUT OFF.*told demo: .*UNREACHABLE.*demo launched",
            "c: the agent is cut off, and the framework launches its tasks elsewhere");
        await ShootAsync(screen, "✓ recovered after", "The framework has recovered");
        await screen.PressAsync("u");
        await ShootAsync(
            screen,
            "(?s)undid.*demo killed.*✓ recovered after",
            "u: the agent is back, and the framework kills the old copies");
    }

    private async Task ShootAsync(TmuxScreen screen, string pattern, string caption)
    {
        _ = await screen.WaitForMatchAsync(pattern);
        _scenes.Add((await screen.CaptureAsync(), caption));
    }
}
