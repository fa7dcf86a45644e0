using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>One case of <see cref="UndoLawTests"/>: random keys with random pauses. The console has
/// no screen here, since drawing would take most of the time.</summary>
internal sealed partial class UndoPlay
{
    private const int Room = 1000;

    // The pauses keep off the whole seconds at which failures end.
    private static readonly double[] Pauses = [0, 0, 0, 0, 0.3, 2.1, 4.3, 11.7, 37.1, 64.9, 310.3];

    private readonly Random _random;
    private readonly HandRun _run = new(new FrameworkTraits(Bug.None));
    private readonly ConsoleApp _app = new(PaneTable.Create, new FakeTimeProvider());
    private readonly SwitchedOn _on = new();
    private readonly List<string> _log = [];
    private readonly List<(string Line, CallReply Reply)> _answers = [];

    public UndoPlay(int seed)
    {
        _random = new(seed);
        _app.Context.Sources.Journal = _run.Journal;
        Obey();
    }

    /// <summary>How many presses of the undo key had something to end.</summary>
    public int Undos { get; private set; }

    /// <summary>The keys and the messages so far.</summary>
    public string Log => string.Join('\n', _log);

    private double Now => _run.Runner.Now.TotalSeconds;

    private string Message => _app.Context.Status.Current?.Text ?? "";

    public void Play(int steps)
    {
        for (var i = 0; i < steps; i++)
        {
            _answers.Clear();
            Step();
            AssertTopLine();
            Pause(Pauses[_random.Next(Pauses.Length)]);
        }

        while (_on.Newest is not null)
        {
            Undo();
            AssertTopLine();
            Pause(Pauses[_random.Next(Pauses.Length)]);
        }

        Undo();
    }

    private void Step()
    {
        switch (_random.Next(28))
        {
            case < 6:
                Undo();
                break;
            case 6:
                Press("!");
                _on.End(_ => true);

                // An operator's call that has waited for a master is retried after a second.
                Advance(1.1);
                break;
            case < 9:
                SetRatio();
                break;
            case 9:
                FailOver();
                break;
            case 10:
                Press(",");
                AddIfDone(_on.Has("time stop", "") ? "time resume" : "time stop", "");
                break;
            case < 13:
                OnRow("3", "c", "agents partition");
                break;
            case < 15:
                OnRow("3", "K", "agents kill");
                break;
            case 15:
                OnRow("4", _random.Next(2) == 0 ? "f f" : "f d", "tasks force");
                break;
            case 24 or 25:
                SetRatio(seconds: _random.Next(2) == 0 ? 3 : 40);
                break;
            case 26:
                SetRatio();
                break;
            case 27:
                OnRow("4", "x c", "tasks crash-loop");
                break;
            default:
                ChooseEntry();
                break;
        }
    }

    private void Undo()
    {
        var newest = _on.Newest;
        var label = KeyBar.Choose(_app, Room).Single(key => key.Name == GlobalKeys.Undo).Label;

        Press("u");

        if (newest is null)
        {
            Assert.Equal("undo", label);
            Assert.StartsWith($"{ThemeMarks.Failed} nothing to undo", Message);
            return;
        }

        Assert.StartsWith("✓", Message);
        Assert.Contains(newest.Target, Message);
        Assert.NotEqual("undo", label);
        Assert.Contains(newest.Target, label);
        ScreenWords.AssertPlain(label);
        Undos++;
        _on.End(one => ReferenceEquals(one, newest));
        End(newest.Action, newest.Target);
        if (newest.Action is "agents drain" or "agents deactivate" or "agents maintenance")
        {
            AwaitLeader();
        }

        if (_on.Newest is null)
        {
            AssertNoTaskFails();
        }
    }

    /// <summary>No timer of a failure outlives its undo.</summary>
    private void AssertNoTaskFails()
    {
        var tasks = _run.Cluster.Simulator.AgentTable.All.SelectMany(agent => agent.Tasks)
            .Where(task => task.Stage != TaskStage.Ended)
            .ToList();

        Advance(6.3);

        Assert.DoesNotContain(tasks, task => task.AgentState == TaskState.Failed);
    }

    private void FailOver()
    {
        // A new master learns of a framework only through its tasks.
        if (_run.Cluster.View.Frameworks.All(framework => framework.Tasks.Count == 0))
        {
            _on.Doubt(one => one.Action == "frameworks no-offers", Now);
        }

        Press("m f");
        AddIfDone("master failover", "");
    }

    private void SetRatio(int? seconds = null)
    {
        var percent = _random.Next(seconds is null ? 0 : 1, 4) * 10;
        Press("R");
        var form = (Form)_app.Context.Dialog!;
        form.Texts[0] = $"{percent}";
        form.Texts[1] = seconds is null ? "" : $"{seconds}s";
        Press("Enter");
        if (_answers is [])
        {
            return;
        }

        Assert.Contains(percent == 0 ? "no longer" : $"{percent}% of tasks fail", Message);
        if (percent == 0)
        {
            _on.End(one => one.Slot == "ratio");
            return;
        }

        var share = $"failing {percent}% of tasks";
        var badge = seconds <= 10 ? $"{share} (services: once)" : $"{share} every 10s";
        var ratio = new Switch("ratio set", "", badge) { Slot = "ratio" };
        if (seconds is { } length)
        {
            // The same value with another time replaces the earlier time.
            var shown = _on.Listed.FirstOrDefault(
                one => one.Badge.StartsWith(share, StringComparison.Ordinal));
            _on.End(one => ReferenceEquals(one, shown) && one.OverFrom < double.MaxValue);
            ratio.SureUntil = Now + length;
            ratio.OverFrom = Now + length;
        }

        _on.Add(ratio);
    }

    private void ChooseEntry()
    {
        (string Pane, TargetKind Kind)[] panes =
        [
            ("3", TargetKind.Agent), ("3", TargetKind.Agent), ("4", TargetKind.Task),
            ("2", TargetKind.Framework), ("5", TargetKind.Offer),
        ];
        var (pane, kind) = panes[_random.Next(panes.Length)];
        var entries = ActionCatalogue.Infos
            .Where(info => info.Takes(kind) && info is { Key: not null, IsInMenu: true })
            .ToList();
        var entry = entries[_random.Next(entries.Count)];

        // Most cases keep their framework and their agents.
        if (entry is not { Danger: Danger.Final, Undo: UndoKind.None } || _random.Next(3) == 0)
        {
            OnRow(pane, $"x {entry.Key}", entry.Name);
        }
    }

    private void OnRow(string pane, string keys, string action)
    {
        var downs = string.Concat(Enumerable.Repeat(" Down", _random.Next(3)));
        Press($"{pane} Home{downs} {keys[0]}");
        if (_app.Context.Dialog is Menu)
        {
            Press(keys[2..]);
        }

        if (_app.Context.Dialog is Menu)
        {
            Press(action == "tasks force" ? "f" : "Esc");
        }

        if (_app.Context.Dialog is Form)
        {
            Press("Enter");
        }

        if (_app.Context.Dialog is Question question)
        {
            ScreenWords.AssertPlain($"{question.Title} {question.Detail} {question.Effect}");
            Press("y");
        }

        if (_app.Context.Dialog is not null)
        {
            Press("Esc");
        }

        if (_answers is [.., var (line, reply)] && reply.IsSuccess)
        {
            AddIfDone(action, NameOf(line, reply));
        }
    }

    private string NameOf(string line, CallReply reply)
    {
        var touched = ((ReplyContent.Action)reply.Content!).Result.Touched;
        var id = touched is [var first, ..] ? first.Id : IdInLine().Match(line).Groups[1].Value;
        var view = _run.Cluster.View;
        var frameworks = view.Frameworks.Concat(view.CompletedFrameworks);
        return frameworks.FirstOrDefault(framework => framework.Id.Value == id)?.Info.Name
            ?? ShortId.Words($"{ShortId.Of(id)}");
    }

    private void AddIfDone(string action, string target)
    {
        if (_answers is not [.., { Reply.IsSuccess: true }])
        {
            return;
        }

        Assert.Contains(target, Message);
        End(action, target, isUndo: false);
        if (SwitchOf(action, target) is { } added)
        {
            _on.Add(added);
        }

        // Maintenance replaces the agent, whose failures end with it.
        if (_on.Has("agents maintenance", target))
        {
            _on.Doubt(one => one.Target == target && one.Action != "agents maintenance", Now);
        }

        if (action.StartsWith("agents ", StringComparison.Ordinal))
        {
            Settle(action, target);
        }
    }

    /// <summary>What each action switches on, as the manual says.</summary>
    private Switch? SwitchOf(string action, string target)
    {
        return action switch
        {
            "agents kill" => On($"{target} killed"),
            "agents partition" => For(60, $"{target} partitioned"),
            "agents restart" => For(5, $"{target} restarting"),
            "agents drain" => On($"{target} draining") with { OtherBadge = $"{target} drained" },
            "agents deactivate" => On($"{target} deactivated"),
            "agents maintenance" =>
                For(120, $"maintenance for {target}") with
                {
                    OtherBadge = $"{target} in maintenance",

                    // The window waits for a master.
                    OverFrom = double.MaxValue,
                },

            // A black hole begins when its agent is registered.
            "agents black-hole" when !IsRegistered(target) =>
                For(300, $"black hole on {target}") with { OverFrom = double.MaxValue },
            "agents black-hole" => For(300, $"black hole on {target}"),
            "offers withhold" => On($"no offers from {target}"),
            "frameworks no-offers" => On($"no offers to {target}"),
            "frameworks throttle" => On($"slow connection of {target}"),
            "frameworks silence" => For(120, $"silent connection of {target}") with
            {
                // A new connection is not silent, and the fault waits for one.
                SureUntil = Now,
                OverFrom = double.MaxValue,
            },
            "tasks unhealthy" => On($"1 task unhealthy: {target}") with { SureUntil = Now },
            "tasks duplicate" => On($"duplicate updates of {target}"),
            "tasks stick" => On($"stalled start of {target}"),
            "tasks drop" => On($"lost launch of {target}") with { SureUntil = Now },
            "tasks ignore-kill" => On($"ignored KILL of {target}"),
            "tasks hold" => On($"held updates of {target}"),
            "tasks crash-loop" => On($"crash loop of {target}"),
            "tasks flap-health" => On($"flapping health of {target}"),
            "master failover" => For(5, "master failover") with { OverFrom = Now + 8.01 },
            "time stop" => On("paused"),
            _ => null,
        };

        Switch On(string badge) => new(action, target, badge);

        Switch For(double seconds, string badge) =>
            On(badge) with { SureUntil = Now + seconds - 0.01, OverFrom = Now + seconds + 0.01 };
    }

    private bool IsRegistered(string agent) =>
        _run.Cluster.View.Agents.Any(one => ShortId.Of(one.Id.Value).SequenceEqual(agent));

    /// <summary>Ends what an action ends by its meaning.</summary>
    private void End(string action, string target, bool isUndo = true)
    {
        string[] ended = action switch
        {
            "agents drain" => [action],
            "master failover" when !isUndo => [action],
            _ when isUndo => [],
            "agents heal" =>
            [
                "agents kill", "agents partition", "agents restart", "agents black-hole",
                "agents maintenance",
            ],
            "agents reactivate" => ["agents drain", "agents deactivate"],
            "offers release" => ["offers withhold"],
            "frameworks heal" =>
                ["frameworks no-offers", "frameworks throttle", "frameworks silence"],
            "tasks healthy" => ["tasks unhealthy"],
            "time resume" => ["time stop"],
            _ => [],
        };
        _on.End(one => one.Target == target && ended.Contains(one.Action));
        if (action is "frameworks remove" or "frameworks expire")
        {
            _on.End(one => one.Target == target);
        }
    }

    /// <summary>Waits for an action that needs a master, or replaces its agent.</summary>
    private void Settle(string action, string agent)
    {
        switch (action)
        {
            case "agents reactivate" or "agents heal":
                AwaitLeader();
                break;
            case "agents gone" or "agents remove":
                AwaitLeader();

                // The schedule has the machine, also without its agent.
                _on.End(one => one.Target == agent && one.Action != "agents maintenance");
                break;
            case "agents new-id":
                Advance(5.2);
                _on.End(one => one.Target == agent && one.Action != "agents maintenance");
                break;
            case "agents reconfigure":
                Advance(5.2);
                break;
        }

        Obey();
    }

    private void AwaitLeader()
    {
        if (!_run.Cluster.View.HasLeader)
        {
            Advance(6.2);
        }
    }

    /// <summary>Lets time pass, also if it is paused.</summary>
    private void Advance(double seconds)
    {
        if (_on.Has("time stop", ""))
        {
            Press(",");
            _on.End(one => one.Action == "time stop");
        }

        _run.Wait(seconds);
        Obey();
    }

    private void Pause(double seconds)
    {
        if (seconds > 0 && !_on.Has("time stop", ""))
        {
            _log.Add($"wait {seconds}");
            Advance(seconds);
            AssertTopLine();
        }
    }

    private void AssertTopLine()
    {
        var badges = ReadBadges();
        _on.Advance(Now, badges);
        var listed = _on.Listed.ToList();
        var shown = string.Join(" | ", badges);
        Assert.All(listed, one => Assert.True(one.IsIn(badges), $"{one.Badge} is not in: {shown}"));
        Assert.All(badges, badge => Assert.True(
            listed.Exists(one => one.IsIn([badge])), $"{badge} is not switched on"));
    }

    /// <summary>The entries of the top line, one for each target and without their times.</summary>
    private string[] ReadBadges()
    {
        var line = new TextLine { Room = Room };
        StatusLine.Write(_app, line);
        var (text, runs) = line.Finish();
        var ends = runs.Skip(1).Select(run => run.Start).Append(text.Length);
        var badges = runs.Zip(ends).Where(pair => pair.First.RowLook == RowLook.Alarm)
            .Select(pair => Trimmings().Replace(text[pair.First.Start..pair.Second], ""))
            .ToArray();
        Array.ForEach(badges, ScreenWords.AssertPlain);
        return [.. badges.SelectMany(SplitByTarget)];
    }

    private IEnumerable<string> SplitByTarget(string badge)
    {
        if (SeveralTasks().IsMatch(badge))
        {
            return _run.Cluster.Simulator.TaskChecks.MadeUnhealthy
                .Select(task => $"1 task unhealthy: {task.Id.Value}");
        }

        var agents = AgentList().Match(badge);
        return agents.Success
            ? agents.Value.Split(", ").Select(agent => badge.Replace(agents.Value, agent))
            : [badge];
    }

    private void Press(string keys)
    {
        foreach (var key in keys.Split(' '))
        {
            _app.Press(key);
            Obey();
        }

        _log.Add($"{Now:0.0} {keys}: {Message}");
        ScreenWords.AssertPlain(Message);
        var menu = _app.Context.Dialog as Menu;
        Assert.All(
            menu?.Entries ?? [], one => ScreenWords.AssertPlain($"{one.Reason} {one.Effect}"));
        Assert.All(_app.Context.View!.Stories, story => ScreenWords.AssertPlain(story.Title));

        // The keys after a refused one are meant for the panes again.
        ((FakeTimeProvider)_app.Context.Time).Advance(ConsoleContext.IgnoreTime);
    }

    private void Obey()
    {
        _answers.AddRange(ConsoleLink.Obey(_app, _run.Cluster.Apply, _run.Cluster));
        _run.Wait(0);
        _app.Update(_run.Cluster.ViewForConsole());
    }

    [GeneratedRegex(@"^ *[^\w ]* *|(, \d+:\d+ left)? *$")]
    private static partial Regex Trimmings();

    [GeneratedRegex(@"S\d+(, S\d+)+")]
    private static partial Regex AgentList();

    [GeneratedRegex(@"^\d+ tasks unhealthy")]
    private static partial Regex SeveralTasks();

    [GeneratedRegex(@"\((?:id=)?([^,)]+)")]
    private static partial Regex IdInLine();
}
