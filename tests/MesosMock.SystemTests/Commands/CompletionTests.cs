using System.Diagnostics;
using MesosMock.SystemTests.Terminal;

namespace MesosMock.SystemTests.Commands;

/// <summary>Real shells complete words when set up as the command line page describes.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class CompletionTests
{
    [FactWith("tmux", "bash")]
    public Task Bash_completes_mesosmock_commands_on_Tab() => PressTabAsync("", "bash");

    [FactWith("tmux", "zsh")]
    public Task Zsh_completes_mesosmock_commands_on_Tab() => PressTabAsync("zsh -f", "zsh");

    [FactWith("fish")]
    public async Task Fish_completes_mesosmock_commands_and_file_names()
    {
        var output = await RunAsync("fish", "--no-config", "-c", $"""
            {LineOfThePage("fish")}
            complete -C 'mesosmock ctl agents parti'
            complete -C 'mesosmock config validate config.ex'
            """);

        Assert.Matches("^partition\nconfig.example.toml", output);
    }

    [FactWith("pwsh")]
    public async Task PowerShell_completes_mesosmock_commands()
    {
        var output = await RunAsync("pwsh", "-NoProfile", "-Command", $$"""
            {{LineOfThePage("pwsh")}}
            foreach ($line in 'mesosmock ctl agents parti', 'mesosmock ctl record ') {
                (TabExpansion2 $line $line.Length).CompletionMatches.CompletionText
            }
            """);

        Assert.Equal("partition\nstart\nstop\n", output);
    }

    private static async Task PressTabAsync(string start, string shell)
    {
        await using var screen = await TmuxScreen.OpenAsync();
        var folder = Path.GetDirectoryName(MockProgram.Path);
        await screen.EnterAsync($"PATH={folder}:$PATH HOME={screen.Folder}; cd {Checkout.Root}");
        await screen.EnterAsync(start);
        await screen.EnterAsync($"{LineOfThePage(shell)}; echo $((6 * 7)) is ready");
        await screen.WaitForAsync("42 is ready");

        await screen.TypeAsync("mesosmock ct\tagents parti\tage\t\tS1 --ret\t1m");
        await screen.WaitForAsync("mesosmock ctl agents partition agent:S1 --return-after 1m");
        await screen.PressAsync("C-u");
        await screen.TypeAsync("mesosmock run -c config.ex\t--spe\t2");
        await screen.WaitForAsync("mesosmock run -c config.example.toml --speed 2");
        await screen.PressAsync("C-u");
        await screen.EnterAsync($"ln -s {folder} ~/bin");
        await screen.TypeAsync("~/bin/mesosmock ctl agents rest\tS1");
        await screen.WaitForAsync("~/bin/mesosmock ctl agents restart S1");
    }

    private static string LineOfThePage(string shell) => Pages.Blocks
        .Where(block => block.OtherTest == nameof(CompletionTests))
        .SelectMany(block => block.Lines)
        .Single(line => line.Contains($"completion {shell}", StringComparison.Ordinal))
        .Split(" #")[0];

    private static async Task<string> RunAsync(string shell, params string[] arguments)
    {
        var (_, output, errors) = await Programs.RunAsync(new ProcessStartInfo(shell, arguments)
        {
            WorkingDirectory = Checkout.Root,
            Environment =
            {
                ["PATH"] = MockProgram.SearchPath,
                ["POWERSHELL_TELEMETRY_OPTOUT"] = "1",
                ["POWERSHELL_UPDATECHECK"] = "Off",
            },
        });
        Assert.Empty(errors);
        return output;
    }
}
