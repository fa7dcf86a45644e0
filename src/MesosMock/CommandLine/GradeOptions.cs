using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The options that say what a grade does. A check is repeated with the same ones.
/// </summary>
/// <param name="name">The command, <c>grade</c> or <c>explore</c>.</param>
internal sealed class GradeOptions(string name)
{
    private const int JobsMax = 256;

    private static readonly TimeSpan WorkTimeMax = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan PatienceMin = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan PatienceMax = TimeSpan.FromHours(1);

    private readonly Option<string?> _profile = TextOptions.Create(
        "--profile", "PROFILE", "The set of checks: quick, standard (the default) or full.");

    private readonly Option<string[]> _only = Patterns("--only", "Run only these checks.");
    private readonly Option<string[]> _skip = Patterns("--skip", "Leave these checks out.");

    private readonly Option<string?> _kind = TextOptions.Create(
        "--kind", "KIND", "Kind of framework: service, batch or idle. Default: detected.");

    private readonly Option<string?> _level = TextOptions.Create(
        "--level", "N", "How many tasks a service keeps running. Default: detected.");

    private readonly Option<string?> _patience = TextOptions.Create(
        "--patience", "D", "Time limit for a recovery. After a quarter of it the verdict is weak. "
            + "Default 2m.");

    private readonly Option<string?> _framework = TextOptions.Create(
        "--framework", "NAME", "The framework to judge if several subscribe. Default: the first.");

    private readonly Option<string?> _config = TextOptions.Create(
        "--config", "FILE", "A configuration file, if the framework needs attributes, GPUs or "
            + "roles.");

    private readonly Option<string?> _seed = TextOptions.Create(
        "--seed", "N", "Seed of all IDs and random draws. Default 1.");

    private readonly Option<string?> _port = TextOptions.Create(
        "--port", "PORT", "Where the mock listens, on 127.0.0.1. Default: a free port.");

    private readonly Option<bool> _wait = new("--wait")
    {
        Description = "Say where the mock listens, and wait for a framework that you start.",
    };

    private readonly Option<string?> _jobs = TextOptions.Create(
        "--jobs", "N", "How many mocks and frameworks run side by side. Default 1, because copies "
            + "must not share a port or state.");

    private readonly Option<string?> _output = TextOptions.Create(
        "--output", "DIR", $"Where the files of the run go. Default {name}-output.");

    public FrameworkOptions Programs { get; } = new();

    private Option<string?>[] Settings => [_kind, _level, _patience, _framework, _config, _seed];

    /// <summary>The message for a word that names no check.</summary>
    public static string Unknown(string id) => $"no check is called \"{id}\""
        + (NearestName.Suggest(id, CheckCatalogue.All.Select(check => check.Id))
            is { Length: > 0 } nearest ? nearest : "; --list shows all");

    public void AddTo(Command command)
    {
        _profile.CompletionSources.Add([.. Enum.GetValues<Profile>().Select(TextTypes.WordOf)]);
        _kind.CompletionSources.Add([.. Enum.GetValues<FrameworkKind>().Select(TextTypes.WordOf)]);
        Option[] ofGrade = name == GradeCommand.Name ? [_profile, _only, _skip, _port, _wait] : [];
        Array.ForEach([.. ofGrade, _jobs, .. Settings, _output], command.Add);
        Programs.AddTo(command);
    }

    /// <summary>Whether the command line says which checks are meant.</summary>
    public bool HasChoice(ParseResult line) =>
        Array.Exists<Option>([_profile, _only, _skip], flag => line.GetResult(flag) is not null);

    public string OutputOf(ParseResult line) => line.GetValue(_output) ?? $"{name}-output";

    /// <summary>Creates what starts the mocks and the framework.</summary>
    public MockLauncher CreateLauncher(
        ParseResult line, GradePlan plan, RunPlan run, TextWriter errors) =>
        new(
            plan,
            run with { WorkTimeMax = WorkTimeMax },
            new(OutputOf(line), errors),
            TimeProvider.System);

    /// <summary>What keeps a run with this plan and this command from starting.</summary>
    public IEnumerable<string> FindRunProblems(
        ParseResult line, GradePlan plan, string[]? framework)
    {
        string?[] own =
        [
            plan.Jobs > 1 && (plan.IsByHand || plan.Server.Port != 0)
                ? $"{_jobs.Name}: needs a port and a process for each mock, so it cannot be "
                    + $"combined with {(plan.IsByHand ? _wait.Name : _port.Name)}"
                : null,
            plan.Jobs > 1 && Programs.HasSharedReset(line)
                ? $"{_jobs.Name}: --reset would delete the state of the copies that run; give each "
                    + "copy a store of its own, and name it by {port} in both commands"
                : null,
            line.GetValue(_output) is { } folder && (folder.Length == 0 || File.Exists(folder))
                ? $"{_output.Name}: \"{folder}\" is no directory"
                : null,
        ];
        return [.. own.OfType<string>(), .. Programs.FindProblems(line, framework)];
    }

    /// <param name="line">The command line.</param>
    /// <param name="problems">Gets the mistakes.</param>
    /// <param name="warnings">Gets what has no effect.</param>
    /// <returns>A plan that must not be run if there are mistakes.</returns>
    public GradePlan Read(ParseResult line, List<string> problems, List<string> warnings)
    {
        var loaded = GradeCluster.Load(line.GetValue(_config), line.GetValue(_seed));
        problems.AddRange(loaded.Problems);
        warnings.AddRange([.. loaded.Warnings, .. GradeCluster.WarnOfIgnored(loaded)]);
        var profile = TextOptions.Read(line, _profile, TextTypes.Choice<Profile>(), problems)
            ?? Profile.Standard;
        var server = Programs.Apply(line, GradeCluster.ServerOf(loaded) with
        {
            Port = TextOptions.Read(line, _port, OptionTypes.Port.Text, problems) ?? 0,
        });
        warnings.AddRange(Programs.Announce(line));
        var kind = TextOptions.Read(line, _kind, TextTypes.Choice<FrameworkKind>(), problems);
        var level = TextOptions.Read(line, _level, TextTypes.Integer(1, 1_000_000), problems);
        problems.AddRange(line.GetValue(_framework) is "" ? [$"{_framework.Name}: is empty"] : []);
        if (level is not null && kind is not (null or FrameworkKind.Service))
        {
            problems.Add($"{_level.Name}: only a service has a level");
        }

        return new(server, Select(line, profile, problems))
        {
            Profile = profile,
            IsSelection = line.GetValue(_only) is [_, ..],
            Patience = ReadPatience(line, problems),
            Kind = level is null ? kind : FrameworkKind.Service,
            Level = level,
            Framework = line.GetValue(_framework),
            HasWork = Programs.HasWork(line),
            IsSupervised = Programs.IsSupervised(line),
            Jobs = TextOptions.Read(line, _jobs, TextTypes.Integer(1, JobsMax), problems) ?? 1,
            IsByHand = line.GetValue(_wait),
        };
    }

    /// <summary>The words that repeat one check.</summary>
    public IEnumerable<string> Again(
        ParseResult line, GradePlan plan, Check check, string[]? framework) =>
    [
        CommandLineProgram.Name, GradeCommand.Name, _only.Name, check.Id,
        .. FrameworkOptions.WordsOf(line, plan.Profile == Profile.Full ? [_profile] : []),
        .. FrameworkOptions.WordsOf(line, [.. Settings, _port]),
        .. line.GetValue(_wait) ? [_wait.Name] : (string[])[],
        .. Programs.Again(line, framework),
    ];

    private static Option<string[]> Patterns(string name, string description) => new(name)
    {
        Description = $"{description} Separate ids by commas; * is a wildcard.",
        HelpName = "ID,…",
    };

    private TimeSpan ReadPatience(ParseResult line, List<string> problems)
    {
        var patience =
            TextOptions.Read(line, _patience, TextTypes.DurationFrom(PatienceMin), problems);
        if (patience > PatienceMax)
        {
            problems.Add($"{_patience.Name}: is longer than {DurationText.Format(PatienceMax)}");
        }

        return patience ?? GradePlan.PatienceDefault;
    }

    private Check[] Select(ParseResult line, Profile profile, List<string> problems)
    {
        var before = problems.Count;
        var (only, skipped) = (Match(_only), Match(_skip));
        Check[] checks =
        [
            .. CheckCatalogue.All
                .Where(check => only.Count > 0 ? only.Contains(check) : check.Profile <= profile)
                .Except(skipped),
        ];
        if (checks.Length == 0 && problems.Count == before)
        {
            problems.Add($"{_skip.Name}: leaves no check");
        }

        return checks;

        HashSet<Check> Match(Option<string[]> option)
        {
            var matches = new HashSet<Check>();
            foreach (var pattern in (line.GetValue(option) ?? [])
                .SelectMany(text => text.Split(',', StringSplitOptions.TrimEntries)))
            {
                var glob = new Glob(pattern);
                Check[] some = [.. CheckCatalogue.All.Where(check => glob.Matches(check.Id, true))];
                problems.AddRange(some.Length == 0 ? [$"{option.Name}: {Unknown(pattern)}"] : []);
                matches.UnionWith(some);
            }

            return matches;
        }
    }
}
