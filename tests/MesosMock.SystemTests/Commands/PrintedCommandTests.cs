using System.Diagnostics;
using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Commands;

/// <summary>A printed command must start the same program in the user's shell.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PrintedCommandTests
{
    private const string Package = "\"$packages\"/mesosmock-*-npm-x64.tgz";

    [FactWith("bash")]
    public async Task A_link_on_the_PATH_gives_the_bare_name() =>
        Assert.Equal("mesosmock", await PrintAsync("ln -s \"$program\" bin; \"$program\""));

    [FactWith("bash")]
    public async Task Another_program_of_that_name_on_the_PATH_gives_the_path() =>
        Assert.Contains(
            MockProgram.Path, await PrintAsync("cp /bin/true bin/mesosmock; \"$program\""));

    [FactAfterPacking]
    public async Task The_npm_package_of_a_project_gives_npx() => Assert.Equal(
        "npx mesosmock",
        await PrintAsync($"echo {{}} >package.json; npm install {Package}; cd bin; npx mesosmock"));

    [FactAfterPacking]
    public async Task A_global_npm_package_gives_the_bare_name() => Assert.Equal(
        "mesosmock", await PrintAsync($"npm install --global --prefix . {Package}; mesosmock"));

    /// <param name="start">Commands, of which the last starts the program.</param>
    /// <returns>The words before the subcommand, in the command that repeats a failed
    /// scenario.</returns>
    private static async Task<string> PrintAsync(string start)
    {
        using var folder = new TemporaryFolder();
        using var scenario = new TemporaryFile("step = [{ expect = 'call(KILL)', within = '1s' }]");
        var script =
            $"mkdir bin; PATH=$PWD/bin:$PATH; {start} scenario run {scenario.Path} -- false";
        var run = await Programs.RunAsync(new ProcessStartInfo("bash", ["-ec", script])
        {
            WorkingDirectory = folder.Path,
            Environment =
            {
                ["program"] = MockProgram.Path,
                ["packages"] = Packed.Folder,
                ["npm_config_offline"] = "true",
                ["npm_config_cache"] = folder.PathOf("cache"),
            },
        });

        var output = (run.Output + run.Errors).Replace("\\\n", "");
        var printed = Regex.Match(output, @"again:? +(.*?) +scenario +run");
        Assert.True(printed.Success, output);
        return printed.Groups[1].Value;
    }
}
