using System.Diagnostics;
using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using MesosMock.Snapshots.Transfer;

namespace MesosMock.SystemTests.Packages;

/// <summary>Tests the installation methods, exactly as documented, outside the checkout.</summary>
[Trait(Tier.Name, Tier.Packages)]
public sealed class InstallTests : IDisposable
{
    // The smoke test that every installed mesosmock must pass without access to the sources.
    private const string Trial =
        """
        cd "$(mktemp -d -p "$HOME")"
        $program demo --headless --port 0 --port-file port --speed 10 2>log & mock=$!
        trap 'kill $mock 2>/dev/null || true' EXIT
        until [ -s port ]; do kill -0 $mock; sleep 0.1; done
        $program ctl --port "$(cat port)" - <<'END'
        wait count(task(web-1,state=RUNNING)) == 1 --timeout 2m
        tasks force task:web-1 FAILED
        wait count(task(web-1,state=RUNNING)) == 1 --timeout 2m
        END
        $program config init && $program config validate config.toml
        $program help install
        $program completion fish
        kill $mock; wait $mock
        cd "$OLDPWD"
        """;

    private readonly PackageFolder _folder = new();

    /// <summary>Tests the .NET tool, the archive and the Docker image's program together, since
    /// they share the build of one clone.</summary>
    [FactWith("git", "bash", "tar")]
    public async Task The_dotnet_tool_the_archive_and_the_image_binary_build_from_a_git_URL()
    {
        var blocks = Pages.Blocks
            .Where(block => block is { Page: "docs/INSTALL.md", OtherTest: nameof(InstallTests) })
            .Select(block => block.Text).ToArray();
        var install = await WithSourcesAsync(blocks[0]);

        var tool = await RunAsync($"{install}\nprogram=mesosmock\n{Trial}");
        var upgraded = await UpgradeAsync(blocks[2]);
        var archive = await RunAsync(
            $"cd -P mesosmock\n{blocks[1]}\n"
            + $"program=\"dotnet $(echo $PWD/mesosmock-*-portable/mesosmock.dll)\"\n{Trial}");
        var image = await RunAsync(
            $"cd -P mesosmock\n{PublishLineOfImage()}\nprogram=$HOME/app/mesosmock\n{Trial}");

        Assert.All([tool, archive, image], AssertWorks);
        await RunAsync(
            "ls {.dotnet/tools/.store/mesosmock/*/*/*/tools/*/any,mesosmock/*-portable,app}"
            + "/{LICENSE,THIRD_PARTY.md,notices/Onigwrap.txt}");
        var commit = await RunAsync("git -C mesosmock rev-parse HEAD");
        Assert.All(
            [tool, upgraded, archive],
            output => Assert.Contains($"mesosmock {ProgramVersion.Text} ({commit[..7]})", output));
        Assert.Matches($"(?s)mesosmock  +0.1.0 .*mesosmock  +{ProgramVersion.Text} ", upgraded);
    }

    public void Dispose() => _folder.Dispose();

    private static void AssertWorks(string output) => Assert.Matches(
        "(?s)is met.*forced to TASK_FAILED.*is met.*config.toml: ok.*Install\n=======.*"
            + "complete -c mesosmock",
        output);

    private static string PublishLineOfImage() => Regex.Match(
            File.ReadAllText(Path.Combine(Checkout.Root, "Dockerfile")), "RUN (dotnet publish .*)")
        .Groups[1].Value.Replace("-o /app", "-o $HOME/app", StringComparison.Ordinal);

    /// <summary>
    /// Provides the Git repository for the documented install commands. Under <c>.ci/run</c> it
    /// reuses the clone in which that has already run the first command and compiled the native
    /// program.
    /// </summary>
    private async Task<string> WithSourcesAsync(string commands)
    {
        if (Environment.GetEnvironmentVariable("MESOSMOCK_CLONE") is not { Length: > 0 } clone)
        {
            await MakeRepositoryAsync();
            return commands;
        }

        var lines = commands.Split('\n', 2);
        Assert.Contains(lines[0], File.ReadAllText(Path.Combine(Checkout.Root, ".ci", "run")));
        Directory.CreateSymbolicLink(Path.Combine(_folder.Path, "mesosmock"), clone);
        return lines[1].Replace("cd mesosmock", "cd -P mesosmock", StringComparison.Ordinal);
    }

    /// <summary>Installs the .NET tool as version 0.1.0, and then upgrades it.</summary>
    private Task<string> UpgradeAsync(string commands)
    {
        MakeOlderPackage();
        return RunAsync(
            $"""
            cd -P mesosmock
            export PATH="$HOME/.dotnet/tools:$PATH"
            dotnet tool update --global MesosMock --source ~ --version 0.1.0 --allow-downgrade
            dotnet tool list --global
            {commands}
            dotnet tool list --global
            """);
    }

    /// <summary>The current package under the old version number stands in for the old release,
    /// which saves a build.</summary>
    private void MakeOlderPackage()
    {
        var artifacts = Path.Combine(_folder.Path, "mesosmock", "artifacts");
        var older = Path.Combine(_folder.Path, "MesosMock.0.1.0.nupkg");
        File.Copy(Path.Combine(artifacts, $"MesosMock.{ProgramVersion.Text}.nupkg"), older);

        using var zip = ZipFile.Open(older, ZipArchiveMode.Update);
        using var nuspec = zip.GetEntry("MesosMock.nuspec")!.Open(); // each package has one
        var document = XDocument.Load(nuspec);
        document.Descendants().Single(one => one.Name.LocalName == "version").Value = "0.1.0";
        nuspec.SetLength(0);
        document.Save(nuspec);
    }

    /// <summary>Makes a Git repository of the current sources, even if the checkout has no Git
    /// history.</summary>
    private Task<string> MakeRepositoryAsync() => RunAsync(
        $"""
        git init -q --bare repository.git
        export GIT_DIR=$PWD/repository.git GIT_WORK_TREE='{Checkout.Root}'
        git -C "$GIT_WORK_TREE" add -A
        git -c user.name=test -c user.email=test@example.com commit -q -m Sources
        """);

    private Task<string> RunAsync(string script)
    {
        var start = _folder.StartOf("bash", "-ec", script);
        LeaveHome(start);
        start.Environment["MESOSMOCK_GIT"] = $"file://{_folder.Path}/repository.git";

        // Builds without debug symbols, as for the release archives. Otherwise packing the .NET
        // tool would compile everything again.
        start.Environment["DebugType"] = "none";
        return PackageFolder.RunAsync(start);
    }

    /// <summary>Uses another home folder, since a global .NET tool must not replace the user's own.
    /// NuGet keeps its sources.</summary>
    private void LeaveHome(ProcessStartInfo start)
    {
        var settings = Path.Combine(_folder.Path, ".nuget", "NuGet", "NuGet.Config");
        var own = Path.Combine(
            Environment.GetFolderPath(Environment.SpecialFolder.UserProfile),
            Path.GetRelativePath(_folder.Path, settings));
        if (File.Exists(own))
        {
            _ = Directory.CreateDirectory(Path.GetDirectoryName(settings)!); // it has a folder
            File.Copy(own, settings, overwrite: true);
        }

        start.Environment["HOME"] = _folder.Path;
        start.Environment["DOTNET_CLI_HOME"] = _folder.Path;
        start.Environment["DOTNET_GENERATE_ASPNET_CERTIFICATE"] = "false";
    }
}
