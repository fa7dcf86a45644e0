using System.CommandLine;
using System.CommandLine.Parsing;

namespace MesosMock.CommandLine;

/// <summary>The command that opens the console for a running mock master.</summary>
internal sealed class ConsoleCommand
{
    private readonly Argument<string?> _address = new("ADDRESS")
    {
        Description = "The same as --url.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string?> _url = TextOptions.Create("--url", "URL", MockAddress.UrlHelp);

    private readonly Option<string?> _port =
        TextOptions.Create("--port", "PORT", MockAddress.PortHelp);

    private readonly Option<string?> _theme =
        TextOptions.Create("--theme", "THEME", "Name or path of the console's theme.");

    private readonly Option<string?> _config = TextOptions.Create(
        "--config", "FILE", "Configuration file (TOML), for its [console] and [keys].", "-c");

    private readonly Option<string?> _html = ReportOptions.CreateForRun();

    private readonly ConsoleFlags _flags = new();

    public static Command Create(CommandContext context)
    {
        var options = new ConsoleCommand();
        var command = new Command(
            "console", "Open the console for a running mock master, here or on another host.")
        {
            options._address,
            options._url,
            options._port,
        };
        command.AddOptions(AccessFlags.CreateOptions());
        command.AddOptions(options._theme, options._config, options._html);
        options._flags.AddTo(command);
        command.SetAction((result, token) => options.RunAsync(result, context, token));
        return command;
    }

    private async Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var loaded = LoadConfiguration(result);
        var (text, problem) = ReadUrl(result);
        var access = AccessFlags.Read(result);
        var address = MockAddress.Read(text, access);
        if (address is null)
        {
            problem ??= MockAddress.DescribeInvalid(text);
        }

        problem ??= MockAddress.FindTokenProblem(access.Token);
        var page = new OutputPath(_html.Name, result.GetValue(_html), OutputKind.HtmlReport);
        using var locks = new OutputLocks();
        problem ??= locks.Take([page]).FirstOrDefault();
        if (problem is not null)
        {
            loaded = loaded.WithProblems($"{CommandLineProgram.Name}: {problem}");
        }

        if (loaded.Settings is not { } settings)
        {
            ConfigCommands.WriteLines(context.Error, loaded.Problems);
            return ExitCodes.Usage;
        }

        ConfigCommands.WriteLines(context.Error, loaded.Warnings);
        return await RemoteConsole.RunAsync(
            settings with { HtmlFile = result.GetValue(_html) },
            address!, // an invalid address was reported as a problem
            access,
            context.Error,
            cancellationToken);
    }

    private LoadedConfiguration LoadConfiguration(ParseResult result)
    {
        List<FlagValue> overrides = [];
        if (result.GetValue(_theme) is { } theme)
        {
            overrides.Add(new FlagValue("console.theme", _theme.Name, theme, IsNumber: false));
        }

        var loaded = ConfigurationLoader.Load(result.GetValue(_config), overrides);
        return _flags.Complete(KeyLines.Check(loaded), result);
    }

    /// <summary>If several options give the mock's address, the last one wins, as for
    /// <c>ctl</c>.</summary>
    private (string Url, string? Problem) ReadUrl(ParseResult result)
    {
        var lastAddressOption = result.Tokens
            .Where(token => token.Type == TokenType.Option)
            .Select(token => token.Value)
            .LastOrDefault(name => name == _url.Name || name == _port.Name);
        if (lastAddressOption == _port.Name && result.GetValue(_port) is { } number)
        {
            return (MockAddress.OfPort(number), MockAddress.FindProblem(number));
        }

        var given = result.GetValue(_address) ?? result.GetValue(_url);
        return (given ?? MockAddress.Default, null);
    }
}

/// <summary>The console's command-line options that have no setting in the configuration
/// file.</summary>
internal sealed class ConsoleFlags
{
    private static readonly TextType<ColorDepth?> Colors = TextTypes.Choice<ColorDepth?>(
        ("auto", null),
        ("mono", ColorDepth.Mono),
        ("16", ColorDepth.Ansi16),
        ("256", ColorDepth.Indexed256),
        ("true", ColorDepth.TrueColor));

    private readonly Option<bool> _ascii = new("--ascii")
    {
        Description = "Draw the console with ASCII only.",
    };

    private readonly Option<string?> _color =
        TextOptions.Create("--color", "MODE", "Colours of the console: auto, mono, 16, 256, true.");

    private readonly Option<bool> _readOnly = new("--read-only")
    {
        Description = "Open the console without actions.",
    };

    private readonly Option<bool> _noGuard = new("--no-guard")
    {
        Description = "Do not start the process that restores the terminal after kill -9.",
        Hidden = true,
    };

    /// <summary>The options that only say how the terminal is used.</summary>
    public Option[] TerminalOptions => [_ascii, _color, _noGuard];

    public void AddTo(Command command) => command.AddOptions(_ascii, _color, _readOnly, _noGuard);

    public LoadedConfiguration Complete(LoadedConfiguration loaded, ParseResult result)
    {
        var mode = result.GetValue(_color) ?? "auto";
        if (Colors.Read(mode, out var colors) is { } error)
        {
            return loaded.WithProblems($"{_color.Name}: {Colors.Explain(error, mode)}");
        }

        if (loaded.Settings is not { } settings)
        {
            return loaded;
        }

        var console = settings.Console with
        {
            IsAscii = result.GetValue(_ascii),
            Color = colors,
            IsReadOnly = result.GetValue(_readOnly),
            IsGuarded = !result.GetValue(_noGuard),
        };
        return loaded with { Settings = settings with { Console = console } };
    }
}
