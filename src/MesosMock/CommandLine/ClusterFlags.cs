using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The options that shape the cluster, the same in every command that starts one.
/// </summary>
internal sealed class ClusterFlags
{
    private readonly Option<string?> _agents =
        TextOptions.Create("--agents", "N", "Number of agents.");

    private readonly Option<string?> _runFor = TextOptions.Create(
        RunTimes.Flag, "D", "Let tasks finish after this time, unless a rule gives them another.");

    public Option<string?> Config { get; } = TextOptions.Create(
        "--config",
        "FILE",
        "Configuration file (TOML). The original Mesosmock's -config does the same.",
        aliases: ["-config", "-c"]);

    public Option<bool> LikeMesos { get; } = new("--like-mesos")
    {
        Description = "Behave like a real cluster: resources run out, and tasks start in half a "
            + "second and keep running.",
    };

    public void AddTo(Command command) => command.AddOptions(Config, LikeMesos, _runFor, _agents);

    /// <summary>The keys of the configuration that the options override.</summary>
    public IEnumerable<FlagValue> Read(ParseResult line)
    {
        if (line.GetValue(LikeMesos))
        {
            yield return new(SettingsReader.LikeMesosKey, LikeMesos.Name, "true", IsNumber: false);
        }

        if (line.GetValue(_runFor) is { } time)
        {
            yield return new(RunTimes.Key, _runFor.Name, time, IsNumber: false);
        }

        if (line.GetValue(_agents) is { } count)
        {
            yield return new(SettingsReader.AgentCountKey, _agents.Name, count, IsNumber: true);
        }
    }

    /// <summary>The command-line arguments that give a rerun the same cluster.</summary>
    public IEnumerable<string> RerunArguments(ParseResult line, SavedInput saved, string folder)
    {
        var words = FrameworkOptions.WordsOf(line, [_runFor, _agents]);
        if (line.GetValue(Config) is { } path)
        {
            words = [Config.Name, saved.Keep(path, folder), .. words];
        }

        return line.GetValue(LikeMesos) ? words.Append(LikeMesos.Name) : words;
    }
}
