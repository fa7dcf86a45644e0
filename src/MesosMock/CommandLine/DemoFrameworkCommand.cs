using System.CommandLine;
using System.Text.Json;

namespace MesosMock.CommandLine;

/// <summary><c>demo-framework</c>: the framework of the demo as a process of its own.</summary>
internal sealed class DemoFrameworkCommand(CommandContext context)
{
    private const string StateVariable = "MESOSMOCK_STATE_DIR";

    private static readonly TextType<DemoBug> Bugs =
        TextTypes.Choice(("no-relaunch", DemoBug.NoRelaunch), ("forgets-id", DemoBug.ForgetsId));

    private readonly Argument<string> _url = new("URL")
    {
        Description = "Address of the master. After --, write '{url}'.",
    };

    private readonly Option<string?> _bug = TextOptions.Create(
        "--bug", "NAME", "Plant a bug: no-relaunch never replaces a task, and forgets-id "
            + "subscribes as a new framework after it has lost its connection.");

    public static Command Create(CommandContext context)
    {
        var handler = new DemoFrameworkCommand(context);
        var command = new Command(
            "demo-framework", "Run only the demo framework, to try out grade and scenarios.")
        {
            handler._url, handler._bug,
        };
        command.AddOptions(AccessFlags.CreateOptions());
        command.SetAction(handler.RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult line, CancellationToken cancellationToken)
    {
        var access = AccessFlags.Read(line);
        List<string> problems = [.. access.FindProblems()];
        var bug = TextOptions.Read(line, _bug, Bugs, problems);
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

        var folder = Environment.GetEnvironmentVariable(StateVariable);
        var options = new DemoOptions
        {
            Master = master,
            OtherMasters = FindOtherMasters(master, access),
            RedirectHost = master.Host,
            Access = access,
            StateDirectory = folder is "" ? null : folder,
            Bug = bug,
        };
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
            ConfigCommands.WriteLines(context.Error, [$"{StateVariable}: {error.Message}"]);
            return ExitCodes.Usage;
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
