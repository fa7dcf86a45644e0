using System.Text;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Combinations;

/// <summary>A verdict, and what the test knows of the time that it is about.</summary>
/// <param name="Verdict">The verdict.</param>
/// <param name="Text">Its reason.</param>
/// <param name="From">The second at which its failure began.</param>
/// <param name="At">The second at which it was given.</param>
/// <param name="Hit">For each framework, whether the failure has certainly hit it.</param>
internal sealed record Answer(Verdict Verdict, string Text, double From, double At, bool[] Hit)
{
    /// <summary>The index of its story's action among those that were taken; null unless it is
    /// the answer of a story.</summary>
    public int? Story { get; init; }

    /// <summary>For a wait, when the last of the failures that overlap began; else as
    /// <see cref="From"/>.</summary>
    public double LastFrom { get; init; } = From;

    /// <summary>Null if it asks nothing.</summary>
    public MesosMock.Observing.Judging.Question? Question { get; init; }

    /// <summary>Whether it says that nothing was tested, or that the cluster is to blame.</summary>
    public bool HasDoubt { get; init; }

    public bool Succeeds => Verdict is Verdict.Pass or Verdict.Weak;

    public override string ToString() =>
        $"{(Story is null ? "test" : "story")} {From}-{At} s {Verdict}: {Text}";
}

/// <summary>Plays a combination in simulated time, and collects the answers of its asker.</summary>
internal sealed class CombinationRun(Combination combination)
{
    private const double RatioTime = 45;
    private const double PartitionTime = 60;
    private const double StoryTimeMax = 400;

    private static readonly double CalmTime = FrameworkDesign.CalmTimeDefault.TotalSeconds;
    private static readonly string[] Names = ["first", "second"];

    private readonly List<Began> _began = [];
    private readonly Dictionary<long, Answer> _settled = [];

    // For each framework, whether its harm has failed the story that is played again.
    private bool[] _blamed = [false, false];
    private ObservedCluster? _cluster;

    /// <summary>The accounts of the run that has given the answers.</summary>
    public OwnAccount[] Accounts { get; private set; } = [];

    /// <summary>The text of the scenario or the export; empty for other askers.</summary>
    public string File { get; private set; } = "";

    /// <summary>The stories of the run that has given the answers.</summary>
    public IReadOnlyList<ActionStory> Stories => _cluster?.View.Stories ?? [];

    /// <summary>Whether the replay or the export is that of a story that has failed.</summary>
    public bool RepeatsFailedStory { get; private set; }

    /// <summary>Further lines of <c>[framework]</c>, which replace those with the same keys.
    /// </summary>
    public IReadOnlyList<string> Keys { get; init; } = [];

    /// <summary>The actions, each with its second, and with the end of each ratio.</summary>
    private IEnumerable<(double At, Blow? Blow)> Plan
    {
        get
        {
            var at = 0.0;
            var timed = combination.Blows.Select(blow => (At: at += blow.Pause, (Blow?)blow))
                .ToList();
            var ends = timed.Where(step => step.Item2!.Failure == Failure.Ratio)
                .TakeLast(1)
                .Select(step => (At: step.At + RatioTime, (Blow?)null));
            return timed.Concat(ends).OrderBy(step => step.At);
        }
    }

    private string Stated => string.Join('\n', combination.Stated.Lines.Concat(Keys)
        .GroupBy(line => line.Split(" = ")[0], (_, lines) => lines.Last()));

    private string Cluster => $$"""
        like_mesos = true
        seed = {{combination.Members[0].ChangeAt}}
        master.heartbeat_interval = "3s"
        mesos.agent_count = {{combination.Agents}}
        task_rule = [
          { match = "task(job-*)", run_for = "8s" },
          { match = "task(*)", run_for = "8760h" },
        ]
        """;

    public async Task<List<Answer>> PlayAsync()
    {
        switch (combination.Asker)
        {
            case Asker.Story:
                return PlayStories(Start());
            case Asker.Wait or Asker.StoryAndWait:
                return PlayWait();
            case Asker.Scenario or Asker.HastyScenario:
                File = WriteScenario();
                return await PlayFileAsync();
            default:
                return await PlayAgainAsync(Start());
        }
    }

    private List<Answer> PlayStories(HandRun run)
    {
        Act(run, () => NoteVerdicts(run));
        NoteVerdicts(run);
        for (var i = 0; i < StoryTimeMax && run.Stories.Any(IsPending); i++)
        {
            run.Runner.Wait(1);
            NoteVerdicts(run);
        }

        foreach (var story in run.Stories.Where(IsPending))
        {
            _settled[story.Sequence] = AnswerOf(story, run.Runner) with { Verdict = Verdict.Open };
        }

        return [.. _settled.OrderBy(one => one.Key).Select(one => one.Value)];
    }

    private List<Answer> PlayWait()
    {
        var question = new SteadyQuestion { Timeout = TimeSpan.FromMinutes(2) };
        var run = Start();
        if (!run.Ask(question).HasRecovered)
        {
            return [];
        }

        List<Answer> stories = [];
        if (combination.Asker == Asker.StoryAndWait)
        {
            stories = PlayStories(run);
        }
        else
        {
            Act(run, () => { });
        }

        var judgement = run.Ask(question);
        var failures = _began.FindAll(one => !one.IsRepair);
        if (failures is [])
        {
            return [];
        }

        var last = failures.Last(
            one => failures.TrueForAll(other => other.At >= one.At || other.Until < one.At));
        var text = $"{judgement.Problem?.Text} {judgement.Doubt?.Text} {judgement.Question?.Text}";
        var answer = AnswerOf(judgement.Verdict, text.Trim(), last, run.Runner);

        // A wait is about a second framework only until that has recovered.
        var isSecondLate = Accounts.Length > 1 && Accounts[1].HarmedAt > last.Until + CalmTime;
        var wait = answer with
        {
            From = failures[0].At,
            Hit = [answer.Hit[0], answer.Hit[^1] && !isSecondLate],
            HasDoubt = judgement.Doubt is not null,
        };
        return [.. stories, wait];
    }

    private async Task<List<Answer>> PlayAgainAsync(HandRun run)
    {
        PlayStories(run);
        var story = StoryChoice.FindToReplay(run.Cluster.View)?.Sequence;
        if (_settled.GetValueOrDefault(story ?? 0) is { Verdict: Verdict.Fail } failed)
        {
            RepeatsFailedStory = true;
            _blamed = [.. Accounts.Select((own, i) => failed.Hit[i] && own.HarmedAt < failed.At)];
        }

        var (scenario, _) = ScenarioWriter.Write(
            new("a.toml", run.Cluster.View, new HashSet<long>()) { Story = story });
        if (scenario is null)
        {
            return [];
        }

        File = scenario.Text;
        if (combination.Asker == Asker.Export)
        {
            return await PlayFileAsync();
        }

        var played = new PlayedScenario("story", File);
        var options = Configure();
        var live = new ReplayCluster(played).Adapt(LiveOptions.Of(options));
        var server = new MasterServerOptions { Cluster = options.With(live) };
        return await PlayAsync(LiveReplay.Prepare(played, isSupervised: false), _ => server);
    }

    private Task<List<Answer>> PlayFileAsync()
    {
        var loaded = ScenarioReader.Read("a.toml", File, ScenarioOverrides.None);
        Assert.True(loaded.Problems.Count == 0, string.Join('\n', [.. loaded.Problems, File]));
        return PlayAsync(loaded.Scenario!, attempt => attempt.Server); // no problem, so there
    }

    private async Task<List<Answer>> PlayAsync(
        Scenario scenario, Func<Scenario, MasterServerOptions> optionsOf)
    {
        SimulatedRunner? runner = null;
        var result = await AttemptLoop.RunAsync(scenario, attempt =>
        {
            runner = new(optionsOf(attempt), NextTraits());
            _cluster = runner.Cluster;
            return runner.PlayAsync(attempt, default);
        });
        var end = runner!.Now.TotalSeconds; // there is one attempt at least
        var from = end - runner.SinceFirstAction ?? end;

        // No verdict may come before a framework has had its calm time to show a harm.
        var early = Math.Max(0, from + CalmTime - end);
        runner.Wait(early);
        end += early;

        // Each failure of a scenario is optional, so it may have run nothing but a repair.
        var hasFailure = Stories.Any(story => story.Kind == StoryKind.Disturbance);
        var name = hasFailure ? result.Framework.Info?.Name : null;
        bool[] tested = [.. Accounts.Select((_, i) => _blamed[i] || Names[i] == name)];
        var text = LiveReplay.Conclude(result).Sentence;
        var hasDoubt = result.Judgement.Doubt is not null || result.Miss is not null;
        return [new(result.Verdict, text, from, end, tested) { HasDoubt = hasDoubt }];
    }

    private string WriteScenario()
    {
        var start = combination.Asker == Asker.Scenario
            ? "steady"
            : $"count(task(framework=first,state=RUNNING)) >= {FirstCount()}";
        List<string> steps = [$"{{ wait = '{start}', within = '90s' }}"];
        double? before = null;
        foreach (var (at, blow) in Plan)
        {
            var target = $"task(framework={Names[blow?.Member ?? 0]},state=RUNNING) --mode one";
            var line = LineOf(blow, target, target);
            steps.Add($"{{ after = '{at - before ?? 0}s', do = '{line}', optional = true }}");
            before = at;
        }

        steps.Add("{ expect = 'steady', within = '2m' }");
        return $"timeout = '20m'\nstep = [\n{string.Join(",\n", steps)}\n]\n"
            + $"[framework]\n{Stated}\n[cluster]\n{Cluster}";
    }

    private int FirstCount() => combination.Members[0].IsDaemon
        ? combination.Agents
        : combination.Members[0].Apps.Sum(app => app.Count);

    private static string LineOf(Blow? blow, string task, string agent) => blow?.Failure switch
    {
        null => "ratio set task_failed=0 task_lost=0",
        Failure.Fail => $"tasks force {task} FAILED",
        Failure.Drop => $"tasks force {task} DROPPED",
        Failure.Partition => $"agents partition {agent}",
        Failure.ShortPartition => $"agents partition {agent} --detect 1s --return-after 8s",
        Failure.EndlessPartition => $"agents partition {agent} --detect 1s --return-after never",
        Failure.KillTask => $"tasks kill {task}",
        Failure.Unhealthy => $"tasks unhealthy {task}",
        Failure.Heal => "heal",
        Failure.Undo => "undo",
        Failure.Kill => $"agents kill {agent}",
        Failure.Restart => $"agents restart {agent}",
        Failure.Failover => "master failover",
        Failure.Disconnect => $"frameworks disconnect framework({Names[blow.Member]})",
        _ => $"ratio set task_{(blow.Victim == 0 ? "failed" : "lost")}=0.25 --every 8s",
    };

    private HandRun Start()
    {
        var run = new HandRun(NextTraits(), new MasterServerOptions { Cluster = Configure() }, 0);
        run.Runner.ShowsProcess = true;
        _cluster = run.Cluster;
        return run;
    }

    private void Act(HandRun run, Action eachSecond)
    {
        var late = Math.Max(0, run.Runner.Now.TotalSeconds - combination.Blows[0].Pause);
        foreach (var (at, blow) in Plan)
        {
            while (run.Runner.Now.TotalSeconds < at + late)
            {
                run.Runner.Wait(1);
                eachSecond();
            }

            Act(run, blow);
        }
    }

    private void Act(HandRun run, Blow? blow)
    {
        var simulator = run.Cluster.Simulator;
        var running = simulator.Targets.Tasks(Selector.Of("task(state=RUNNING)"));
        var task = running.Where(one => one.Framework.Info.Name == Names[blow?.Member ?? 0])
            .Take((blow?.Victim ?? 0) + 1)
            .LastOrDefault();
        var hit = Names.Select(name => blow?.Failure switch
        {
            Failure.Failover => simulator.FrameworkTable.Known
                .Any(known => known.Info.Name == name && known.IsConnected),
            Failure.Partition or Failure.ShortPartition or Failure.EndlessPartition
                or Failure.Kill or Failure.Restart =>
                running.Any(one => one.Agent == task?.Agent && one.Framework.Info.Name == name),
            Failure.Ratio or Failure.Heal or Failure.Undo or null => false,
            _ => name == Names[blow.Member],
        }).ToArray();
        var line = LineOf(blow, $"task:{task?.Id.Value}", $"agent:{task?.Agent.Id.Value}");
        var reply = run.Cluster.Apply(new Command.Act(line));
        if (blow is null || reply.Content is not ReplyContent.Action { Result: var result })
        {
            return;
        }

        var now = run.Runner.Now.TotalSeconds;
        var length = blow.Failure switch
        {
            Failure.Partition or Failure.EndlessPartition => PartitionTime,
            Failure.Ratio => RatioTime,
            _ => 0,
        };
        _began.Add(new(result.Sequence, now, now + length, hit, blow));
    }

    private static bool IsPending(ActionStory story) =>
        story.IsListed && (story.ShownVerdict == Verdict.Open || story.VerdictSoFar is not null);

    /// <summary>A story may take its verdict back, and then has the later one's time.</summary>
    private void NoteVerdicts(HandRun run)
    {
        foreach (var story in run.Stories.Where(story => story.IsListed && !IsPending(story)))
        {
            var known = _settled.GetValueOrDefault(story.Sequence);
            if (known?.Verdict != story.ShownVerdict || known.Question != story.Judgement?.Question)
            {
                _settled[story.Sequence] = AnswerOf(story, run.Runner);
            }
        }
    }

    private Answer AnswerOf(ActionStory story, SimulatedRunner runner)
    {
        // The end of a ratio may have a story of its own, which then counts as the action before.
        var index = _began.FindLastIndex(one => one.Action <= story.Sequence);
        return AnswerOf(story.ShownVerdict, story.End, _began[index], runner) with
        {
            Story = index,
            Question = story.Judgement?.Question,
            HasDoubt = story.Judgement?.Doubt is not null,
        };
    }

    private Answer AnswerOf(Verdict verdict, string text, Began began, SimulatedRunner runner)
    {
        // Only the framework knows whether a ratio has hit it. A second one's story begins with
        // that hit, so its harm and its change by design must come later.
        var isAlone = _began.TrueForAll(other => other.IsRatio || other.IsRepair);
        var hit = began.IsRatio ? [.. Accounts.Select(IsHitByRatio)] : began.Hit;
        return new(verdict, text, began.At, runner.Now.TotalSeconds, hit);

        bool IsHitByRatio(OwnAccount own) => Accounts is [_]
            ? own.Losses is not []
            : isAlone && own.Losses.Exists(at => at <= own.ErredAt)
                && !own.Changes.Exists(at => at > began.At && at <= own.Losses[0]);
    }

    private FrameworkTraits NextTraits()
    {
        Accounts = [.. combination.Members.Select(_ => new OwnAccount())];
        var accounts = Accounts;
        var all = combination.Members.Select((member, i) => new FrameworkTraits
        {
            Name = Names[i],
            Bug = member.Harm == Harm.NoReturn ? Bug.NeverResubscribes : Bug.None,
            IsPartitionAware = !member.Quirks.HasFlag(Quirks.Unaware),
            Create = (master, traits, _) =>
                new DesignedFramework(master, traits, member, accounts[i]),
        }).ToList();
        return all[0] with { Neighbour = all.ElementAtOrDefault(1) };
    }

    private ClusterOptions Configure()
    {
        var file = Encoding.UTF8.GetBytes($"{Cluster}\n[framework]\n{Stated}");
        var loaded = ConfigurationLoader.Read("a.toml", file, []);
        Assert.Empty(loaded.Problems);
        return loaded.Settings!.Cluster; // no problem, so there
    }

    private sealed record Began(long Action, double At, double Until, bool[] Hit, Blow Blow)
    {
        public bool IsRatio => Blow.Failure == Failure.Ratio;

        public bool IsRepair => Blow.IsRepair;
    }
}
