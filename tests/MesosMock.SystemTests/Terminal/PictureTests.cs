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
        await using var screen = await TmuxScreen.OpenAsync(width: 116, height: 30);
        var command = Pages.Blocks.Single(block => block.OtherTest == nameof(PictureTests))
            .Lines[0].Replace(" -- ", $" --no-build -c {PackageFolder.Configuration} -- ");
        await screen.EnterAsync($"cd {Checkout.Root}; {command} --port 0 --seed 7 --color true");
        var port = await screen.WaitForMatchAsync(@"MesosMock  http://127\.0\.0\.1:(\d+)\s");
        using var control = new ControlClient(int.Parse(port.Groups[1].Value));

        await FailTaskAsync(screen, control);
        await PartitionAgentAsync(screen, control);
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

    private static async Task WaitAsync(ControlClient control, string expression)
    {
        var (status, body) = await control.PostAsync(
            "wait", $$"""{"expr":"{{expression}}","after":0,"timeout":"2m"}""");
        Assert.True(status == 200, $"{expression}: {body}");
    }

    private async Task FailTaskAsync(TmuxScreen screen, ControlClient control)
    {
        await WaitAsync(control, "count(task(web-*,api,db,state=RUNNING)) == 5");
        await screen.PressAsync("4", "/");
        await screen.TypeAsync("!batch !db");
        await screen.PressAsync("Enter");
        await ShootAsync(
            screen,
            @"/!batch !db.*\n.*(\n.*\.1 +RUNNING.*){4}",
            "4: the demo framework's tasks run");
        await screen.PressAsync("f");
        await ShootAsync(screen, "Esc close", "f: force a task into a state");
        await screen.PressAsync("f");
        await ShootAsync(screen, "FAILED +✓ task", "f: it fails");
        await ShootAsync(screen, @"\.2 +RUNNING", "The framework replaces it");
    }

    private async Task PartitionAgentAsync(TmuxScreen screen, ControlClient control)
    {
        await screen.PressAsync("3", "M", "x");
        await ShootAsync(screen, "kills S0 for good", "3 x: what can happen to an agent");
        await screen.PressAsync("p");
        await ShootAsync(screen, @"▸ S0 .*unreachable", "p: its network is cut");

        // Not always db.2: the framework may use the lost agent's offer just before its RESCIND.
        await WaitAsync(control, "count(task(db,state=RUNNING)) == 1");
        await screen.PressAsync("u", "8");
        await WaitAsync(control, "event(UPDATE, task=db.1, state=KILLED)");
        await ShootAsync(
            screen,
            "(?s)╡8 Timeline.*KILLED",
            "u: the agent is back, and the framework kills the old copies");
    }

    private async Task ShootAsync(TmuxScreen screen, string pattern, string caption)
    {
        _ = await screen.WaitForMatchAsync(pattern);
        _scenes.Add((await screen.CaptureAsync(), caption));
    }
}
