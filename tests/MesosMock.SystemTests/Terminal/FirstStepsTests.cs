namespace MesosMock.SystemTests.Terminal;

/// <summary>What a user sees right after starting the program.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class FirstStepsTests
{
    [FactWith("tmux")]
    public async Task Hints_in_an_empty_console_guide_the_user_to_start_and_break_a_framework()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await screen.StartMockAsync("--speed 5");
        await screen.WaitForAsync($"Point your framework at http://127.0.0.1:{screen.Url.Port}");
        await screen.WaitForAsync("press D to start the demo framework");

        await screen.PressAsync("D");

        // Wait for a job to finish: without the demo's task rules, a web task would have
        // finished by then too.
        using var control = new RawControl(screen.Url.Port);
        var (status, _) = await control.PostAsync("wait", """
            {"expr":"event(UPDATE, task=batch-*, state=FINISHED)","after":0,"timeout":"2m"}
            """);
        var (_, ends) = await control.ReadAsync("journal?kind=event&match=web-*FINISHED");
        Assert.Equal((200, ""), (status, ends));
        await screen.PressAsync("4", "/");
        await screen.TypeAsync("web-1");
        await screen.PressAsync("Enter");
        _ = await screen.WaitForMatchAsync("▸.*web-1.*RUNNING");
        await screen.PressAsync("f", "f");
        await screen.WaitForAsync("forced to TASK_FAILED");
    }

    [FactWith("tmux")]
    public async Task A_warning_about_the_configuration_is_shown_in_the_console()
    {
        using var file = new TemporaryFile("[keys]\nCtrl-F = \"key fial\"");

        await using var screen = await TmuxScreen.OpenMockAsync($"-c {file.Path}");

        await screen.WaitForAsync("unknown name fial");
    }

    [FactWith("tmux")]
    public async Task A_page_of_the_manual_goes_to_the_pager_or_without_one_to_the_terminal()
    {
        await using var screen = await TmuxScreen.OpenAsync();

        await screen.EnterAsync($"PAGER='sed s/^/paged:/' {MockProgram.Path} help limits");
        _ = await screen.WaitForMatchAsync("\npaged: ");
        await screen.WaitForPromptAsync();
        await screen.EnterAsync($"clear; PAGER=no-such-pager {MockProgram.Path} help limits");

        _ = await screen.WaitForMatchAsync("\n +Linux with musl");
    }
}
