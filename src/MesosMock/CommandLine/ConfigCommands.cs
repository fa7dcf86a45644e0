using System.CommandLine;
using System.Text;

namespace MesosMock.CommandLine;

/// <summary>Commands that create, check and show configuration files.</summary>
internal static class ConfigCommands
{
    private const string DefaultPath = "./config.toml";
    private const string GivenTwice = "the file is given more than once";
    private const int LineMax = 1_000;

    public static Command Create(CommandContext context, RunOptions options)
    {
        return new("config", "Make, check and show configuration files.")
        {
            CreateInit(context),
            CreateImport(context),
            CreateValidate(context),
            CreateExplain(context, options),
            CreateDecode(context),
        };
    }

    /// <summary>Reads the embedded example configuration file, which lists all settings.</summary>
    public static byte[] ReadExample() => EmbeddedFiles.Read("config.example.toml");

    public static void WriteLines(TextWriter writer, IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            // Values from the file may be long or contain line breaks and escape sequences.
            var text = line.Length <= LineMax ? line : $"{line[..LineMax]}…";
            writer.WriteLine(SafeText.Of(text.ReplaceLineEndings("\\n")));
        }
    }

    private static Command CreateInit(CommandContext context)
    {
        var path = new Argument<string>("PATH")
        {
            Arity = ArgumentArity.ZeroOrOne,
            Description = $"File to write, or - for standard output. Default {DefaultPath}.",
        };
        var command = new Command("init", "Write a configuration file with every key.") { path };
        command.SetAction(result => Write(
            context,
            result.GetValue(path) ?? DefaultPath,
            Encoding.UTF8.GetString(ReadExample())));
        return command;
    }

    private static Command CreateImport(CommandContext context)
    {
        var file = new Argument<string>("FILE")
        {
            Description = "A saved /state of a master, or its answer to GET_STATE; or - for "
                + "standard input.",
        };
        var path = new Argument<string>("PATH")
        {
            Arity = ArgumentArity.ZeroOrOne,
            Description = "File to write. Default standard output.",
        };
        var command = new Command(
            "import", "Write a configuration file with the agents of a real cluster.")
        {
            file,
            path,
        };
        command.SetAction(result => Import(
            context, result.GetRequiredValue(file), result.GetValue(path) ?? "-"));
        return command;
    }

    private static int Import(CommandContext context, string file, string path)
    {
        var (state, problem) = StateOption.ReadFile(file, Open);
        if (state is null)
        {
            WriteLines(context.Error, [problem ?? ""]);
            return ExitCodes.Usage;
        }

        WriteLines(context.Error, state.Notes.Lines.Select(line => $"{file}: {line}"));
        var text = ImportedConfiguration.Write(state, file);
        if (FindReadBackProblem(state, text) is { } cause)
        {
            WriteLines(context.Error, [$"{file}: no configuration is written: {cause}"]);
            return ExitCodes.Usage;
        }

        return Write(context, path, text);

        Stream Open() => file == "-" ? context.OpenInput() : File.OpenRead(file);
    }

    private static string? FindReadBackProblem(SavedState state, string text)
    {
        var loaded = ConfigurationLoader.Read("config", Encoding.UTF8.GetBytes(text), flags: []);
        return loaded.Settings?.Cluster.Agents is { } read
            ? ReadBack.FindDifference(MeaningOf(AgentGroups.Of(state.Agents)), MeaningOf(read))
            : ReadBack.FindProblem(loaded.Problems);

        // A long list of names or addresses is written on several lines. As in Mesos, an agent
        // gets the default amount of a resource that its text does not name.
        static Dictionary<string, string> MeaningOf(IEnumerable<AgentGroupOptions> groups) => new(
            from one in groups.Index()
            let unfolded = one.Item with
            {
                Hostname = string.Join(' ', AgentTexts.Split(one.Item.Hostname)),
                AdvertiseIp = string.Join(' ', AgentTexts.Split(one.Item.AdvertiseIp ?? "")),
                Resources = ResourceText.Complete(one.Item.Resources),
            }
            from key in AgentGroupReader.SavedKeysOf(unfolded)
            select KeyValuePair.Create($"agents[{one.Index}].{key.Key}", key.Value));
    }

    private static int Write(CommandContext context, string path, string text)
    {
        if (path == "-")
        {
            context.Output.Write(text);
            return ExitCodes.Good;
        }

        var problem = string.IsNullOrWhiteSpace(path)
            ? "PATH: is empty; allowed: the path of a file"
            : UserFile.WriteReport(
                path, OutputKind.Empty, file => file.Write(Encoding.UTF8.GetBytes(text)));
        if (problem is not null)
        {
            context.Error.WriteLine(SafeText.Of(problem));
            return ExitCodes.Usage;
        }

        if (!StreamPaths.IsStream(path))
        {
            context.Output.WriteLine($"{path}: written");
        }

        return ExitCodes.Good;
    }

    private static Command CreateValidate(CommandContext context)
    {
        var file = new Argument<string?>("FILE")
        {
            Arity = ArgumentArity.ZeroOrOne,
            Description = "The file to check; the same as -c FILE.",
        };
        var option = new ClusterFlags().Config;
        var command = new Command("validate", "Check a file and list all its problems.")
        {
            file,
            option,
        };
        command.Validators.Add(result =>
        {
            var count = (result.GetResult(file)?.Tokens.Count ?? 0)
                + (result.GetResult(option)?.Tokens.Count ?? 0);
            if (count != 1)
            {
                result.AddError(count == 0 ? "\"config validate\" needs FILE" : GivenTwice);
            }
        });
        command.SetAction(result =>
        {
            var path = result.GetValue(file) ?? result.GetValue(option)!; // one of them is given
            var loaded = KeyLines.Check(
                ConfigurationLoader.Load(path, flags: [], readInput: context.ReadInput));
            var startProblems =
                loaded.Settings is { } settings ? StartChecks.FindProblems(settings) : [];
            WriteLines(context.Error, [.. loaded.Problems, .. startProblems, .. loaded.Warnings]);
            if (loaded.Settings is null || startProblems.Length > 0)
            {
                return ExitCodes.Usage;
            }

            context.Output.WriteLine($"{path}: ok");
            return ExitCodes.Good;
        });
        return command;
    }

    private static Command CreateExplain(CommandContext context, RunOptions options)
    {
        var command = new Command(
            "explain", "Show the effective configuration, and where each value comes from.");
        var file = new Argument<string?>("FILE")
        {
            Arity = ArgumentArity.ZeroOrOne,
            Description = "The file to explain; the same as -c FILE.",
        };
        command.Add(file);
        options.AddTo(command);
        command.Validators.Add(result =>
        {
            if (result.GetValue(file) is not null && options.HasFile(result))
            {
                result.AddError(GivenTwice);
            }
        });
        command.SetAction(result =>
        {
            var loaded = options.Load(result, result.GetValue(file));
            WriteLines(context.Error, [.. loaded.Problems, .. loaded.Warnings]);
            if (loaded.Settings is null)
            {
                return ExitCodes.Usage;
            }

            context.Output.Write(ConfigurationExplanation.Write(MarkImplied(loaded.Rows)));
            return ExitCodes.Good;
        });
        return command;
    }

    /// <summary>Marks the settings that the user has not given but that another one, such as
    /// like_mesos, has changed.</summary>
    private static List<ConfigurationRow> MarkImplied(IReadOnlyList<ConfigurationRow> rows)
    {
        var defaultRows = ConfigurationLoader.Load(path: null, flags: []).Rows;
        var defaults = defaultRows.ToDictionary(row => row.Path, row => row.Value);
        var marked = new List<ConfigurationRow>();
        foreach (var row in rows)
        {
            var isImplied = row.Source == ConfigurationRow.DefaultSource
                && defaults.TryGetValue(row.Path, out var usual)
                && usual != row.Value;
            marked.Add(isImplied ? row with { Source = "implied by another setting" } : row);
        }

        return marked;
    }

    private static Command CreateDecode(CommandContext context)
    {
        var command = new Command(
            "decode", "Read TOML on standard input and write it as JSON with types.")
        {
            Hidden = true,
        };
        command.SetAction(_ =>
        {
            using var input = context.OpenInput();
            try
            {
                var document = TomlDocument.Parse(TextFile.Decode(InputFile.ReadAll(input)));
                var json = TomlTypedJson.Write(document);
                context.Output.WriteLine(Encoding.UTF8.GetString(json));
                return ExitCodes.Good;
            }
            catch (TomlSyntaxException error)
            {
                WriteLines(
                    context.Error,
                    [$"{error.Position.Line}:{error.Position.Column}: {error.Message}"]);
                return ExitCodes.Refused;
            }
            catch (FormatException error)
            {
                context.Error.WriteLine($"standard input: {error.Message}");
                return ExitCodes.Refused;
            }
            catch (IOException error)
            {
                context.Error.WriteLine($"standard input: {error.Message}");
                return ExitCodes.Usage;
            }
        });
        return command;
    }
}
