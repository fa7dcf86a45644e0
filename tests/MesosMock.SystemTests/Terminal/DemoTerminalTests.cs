using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Terminal;

/// <summary>The demo's framework and its bugs, in a terminal. The runs mostly wait, so they run
/// side by side.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class DemoTerminalTests
{
    private const string Ready = "(?s)8 tasks running.*▸● (web|api|db)";

    [FactWith("tmux")]
    public Task Each_bug_fails_with_its_own_picture_and_the_replay_passes_without_it() =>
        Task.WhenAll(
            PlayBugAsync("no-relaunch", "1 task still missing", "✖··+ missing for"),
            PlayBugAsync("launches-twice", "demo launched the same work twice", "22 2 copies for"),
            PlayBugAsync("hot-loop", @"demo still makes \d+ calls a second", "≈≈ hot loop for"));

    [FactWith("tmux")]
    public Task The_keys_of_the_readme_leave_nothing_unverified_in_the_correct_demo() =>
        Task.WhenAll(
            PassAsync("f d", "f f", "m f"),
            PassAsync("K y"),
            PassAsync("c"),
            PassAsync("R 3 0 Enter"));

    [FactWith("tmux")]
    public Task The_loop_works_after_D_and_in_production() =>
        Task.WhenAll(CrashAndReplayAsync("", "D"), CrashAndReplayAsync("demo --production"));

    [FactWith("tmux")]
    public async Task The_large_demo_keeps_its_chart_and_names_its_tasks_if_both_fit()
    {
        await ShowLargeDemoAsync(170, 48, "(?s)S49 [◇ ] ●.*running ╌");
        await ShowLargeDemoAsync(200, 50, @"(?s)S49 [^\n]*● [a-z]+-\d.*running ╌");
    }

    [FactWith("tmux")]
    public Task The_jobs_of_the_demo_finish_where_all_other_tasks_keep_running() =>
        Task.WhenAll(FinishJobsAsync("--like-mesos", "D"), FinishJobsAsync("demo --like-mesos"));

    [FactWith("tmux")]
    public async Task A_bug_cannot_be_removed_while_its_verdict_is_still_to_come()
    {
        using var file = new TemporaryFile("framework.timeout = \"1h\"");
        await using var screen = await OpenAsync($"demo --bug no-relaunch -c {file.Path}");
        await screen.WaitForMatchAsync(Ready);
        await screen.PressAsync("f", "d");
        await screen.WaitForAsync("fails in");

        await screen.PressAsync("P", "0");

        await screen.WaitForAsync("wait for the verdict first");
    }

    [FactWith("tmux", "python3")]
    public async Task The_demo_can_run_beside_a_framework_which_keeps_the_process_keys()
    {
        var sample = Path.Combine(Checkout.Root, "samples", "python", "framework.py");
        await using var screen = await TmuxScreen.OpenMockAsync($"-- python3 {sample} {{url}}");
        await screen.WaitForAsync("3 tasks running");

        await screen.EnterAsync(":demo");

        await screen.WaitForMatchAsync("demo +5/5 services");
        await screen.PressAsync("P", "k");
        await screen.WaitForMatchAsync(
            "(?s)sample-python [^\\n]*not subscribed.*demo +5/5 services");
    }

    private static async Task PlayBugAsync(string bug, string reason, string picture)
    {
        await using var screen = await OpenAsync($"demo --bug {bug} --html run.html");
        await screen.WaitForMatchAsync(Ready);
        var keys = await screen.WaitForMatchAsync(@"Press (.) (.) to ");

        await screen.PressAsync(keys.Groups[1].Value, keys.Groups[2].Value);

        await screen.WaitForMatchAsync($"✖ fail: {reason}");
        await screen.PressAsync("8");
        await screen.WaitForMatchAsync(picture);
        await Patience.UntilAsync(async () =>
        {
            var page = await File.ReadAllTextAsync(Path.Combine(screen.Folder, "run.html"));
            return Regex.IsMatch(page, $"(?s){reason}.*scenario run .*--bug {bug}") ? null : page;
        });
        await RemoveBugAndReplayAsync(screen);
    }

    private static async Task ShowLargeDemoAsync(int width, int height, string pattern)
    {
        await using var screen = await TmuxScreen.OpenAsync(width: width, height: height);

        await screen.StartMockAsync("demo --large");

        await screen.WaitForMatchAsync(pattern);
    }

    private static async Task FinishJobsAsync(string command, params string[] keys)
    {
        await using var screen = await OpenAsync(command);
        await screen.WaitForMatchAsync("[Pp]ress [DP] to ");

        await screen.PressAsync(keys);

        await screen.WaitForMatchAsync(@"(?s)demo +5/5 services.*jobs: [1-9]\d* finished");
    }

    private static async Task CrashAndReplayAsync(string command, params string[] keys)
    {
        await using var screen = await OpenAsync(command);
        await screen.WaitForAsync("Next step");
        await screen.WaitForMatchAsync("[Pp]ress [DP] to ");
        await screen.PressAsync(keys);
        await screen.WaitForMatchAsync(Ready);

        await screen.PressAsync("P", "1");
        await screen.WaitForAsync("Press f d");
        await screen.PressAsync("f", "d");

        await screen.WaitForAsync("✖ fail: the process has exited");
        await RemoveBugAndReplayAsync(screen);
    }

    private static async Task RemoveBugAndReplayAsync(TmuxScreen screen)
    {
        await screen.WaitForAsync("P 0 to remove the bug");
        await screen.PressAsync("P", "0");
        await screen.WaitForAsync("Press . to replay");
        await screen.PressAsync(".");
        await screen.WaitForAsync("✓ replay, pass");
    }

    private static async Task PassAsync(params string[] failures)
    {
        await using var screen = await OpenAsync("demo");
        await screen.WaitForMatchAsync(Ready);
        var port = await screen.WaitForMatchAsync(@"http://127\.0\.0\.1:(\d+)\s");
        using var control = new RawControl(int.Parse(port.Groups[1].Value));

        foreach (var (place, keys) in failures.Index())
        {
            await screen.PressAsync(keys.Split(' '));

            await Patience.UntilAsync(async () =>
            {
                var stories = (await control.GetAsync("stories")).Body.GetProperty("stories");
                var newest = stories.EnumerateArray().Skip(place).Select(story =>
                    $"{story.GetProperty("verdict")} {story.GetProperty("unverified")}");
                var verdict = newest.FirstOrDefault() ?? "";
                Assert.DoesNotMatch("that", verdict);
                return verdict == "pass []" ? null : $"{keys}: {stories}";
            });
        }
    }

    private static async Task<TmuxScreen> OpenAsync(string command)
    {
        var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await screen.EnterAsync($"cd {screen.Folder}; {MockProgram.Path} {command} --port 0");
        return screen;
    }
}
