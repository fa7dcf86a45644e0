using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;

namespace MesosMock.CommandLine;

/// <summary><c>demo-framework</c>: the framework of the demo as a process of its own.</summary>
internal sealed class DemoFrameworkCommand(CommandContext context)
{
    private readonly Argument<string> _url = new("URL")
    {
        Description = "Address of the master. After --, write '{url}'.",
    };

    private readonly Option<string?> _bug = CreateBugOption();

    private readonly Option<bool> _large = new(DemoControl.LargeFlag)
    {
        Description = "Run the 100 services and the jobs of demo --large.",
    };

    public static Option<string?> CreateBugOption() => TextOptions.Create(
        DemoControl.BugFlag,
        "NAME",
        "Plant a bug, which the keys in brackets bring out: "
            + $"{string.Join(", ", DemoBugs.All.Select(bug => $"{bug.Name} ({bug.Keys})"))}.");

    public static Command Create(CommandContext context)
    {
        var handler = new DemoFrameworkCommand(context);
        var command = new Command(
            DemoControl.Command, "Run only the demo framework, to try out grade and scenarios.")
        {
            handler._url, handler._bug, handler._large,
        };
        command.AddOptions(AccessFlags.CreateOptions());
        command.SetAction(handler.RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult line, CancellationToken cancellationToken)
    {
        var access = AccessFlags.Read(line);
        List<string> problems = [.. access.FindProblems()];
        var bug = TextOptions.Read(line, _bug, DemoBugs.Names, problems);
        var url = line.GetRequiredValue(_url);
        var master = MockAddress.Read(url, access);
        if (master is null)
        {
            problems.Add(MockAddress.DescribeInvalid(url));
        }

        if (master is null || problems.Count > 0)
        {
            ConfigCommands.WriteLines(context.Error, problems);
            return ExitCodes.Usage;
        }

        var folder = Environment.GetEnvironmentVariable(DemoControl.StateVariable);
        var options = new DemoOptions
        {
            Master = master,
            OtherMasters = FindOtherMasters(master, access),
            RedirectHost = master.Host,
            Access = access,
            StateDirectory = folder is "" ? null : folder,
            Bug = bug,
        };
        if (line.GetValue(_large))
        {
            options = LargeDemo.Enlarge(options);
        }

        try
        {
            await new DemoFramework(options, Log).RunAsync(cancellationToken);
            return ExitCodes.Good;
        }
        catch (Exception error)
            when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            // The demo framework's state folder is unusable; the user has to empty it or name
            // another.
            ConfigCommands.WriteLines(
                context.Error, [$"{DemoControl.StateVariable}: {error.Message}"]);
            return ExitCodes.Usage;
        }
        catch (InvalidOperationException error) when (bug == DemoBug.Crashes)
        {
            // This crash is no internal error. A short panel shows only the last line.
            var trace = new StackTrace(error, fNeedFileInfo: false);
            await context.Error.WriteLineAsync($"{trace}crashed: {SafeText.Of(error.Message)}");
            return ExitCodes.Refused;
        }
    }

    /// <summary>Reads the other masters' URLs from the environment variable that a mock sets when
    /// it starts a framework.</summary>
    private static Uri[] FindOtherMasters(Uri master, ClientAccess access)
    {
        var urls = Environment.GetEnvironmentVariable("MESOSMOCK_MASTERS")?.Split(',') ?? [];
        var masters = urls.Select(url => MockAddress.Read(url, access)).OfType<Uri>().ToArray();
        return masters.Contains(master) ? [.. masters.Except([master])] : [];
    }

    private void Log(string line) => context.Output.WriteLine(SafeText.Of(line));
}
