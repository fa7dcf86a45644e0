using System.Drawing;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>The laws of the board, on drawn clusters, terminals, keys and failures. They read the
/// characters that the board draws, and take the truth from the snapshot.</summary>
[LongTests]
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class BoardLawTests
{
    private const int Rounds = 6;

    private static readonly string[] Failures =
    [
        "agents kill {agent}", "agents partition {agent}",
        "agents partition {agent} --return-after 2s",
        "agents restart {agent}", "agents new-id {agent} --down 1s", "agents gone {agent}",
        "agents drain {agent}", "agents deactivate {agent}", "agents remove {agent}",
        "agents reconfigure {agent} --reboot --new-id --down 3m", "offers withhold {agent}",
        "agents partition agent(rack=r2)", "agents new-id all --mode 30% --down 1s",
        "tasks force {task} FAILED", "tasks force {task} LOST", "tasks force {task} UNREACHABLE",
        "tasks force {task} DROPPED", "tasks force all FAILED --mode 40%",
        "tasks force {task} FINISHED", "tasks kill {task}", "resources shortage", "heal",
        "ratio set task_failed=0.2 agent_partitioned=0.05", "frameworks disconnect all",
        "frameworks remove all", "master failover --gap 1s",
    ];

    private static readonly string[] Moves =
        ["Up", "Down", "Left", "Right", "Right", "End", "n"];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 8)];

    [SampledTheory(0, VerdictCases = 1)]
    [MemberData(nameof(Seeds))]
    public void Each_agent_appears_once_no_trouble_is_hidden_and_no_failure_moves_an_agent(
        int block)
    {
        var sizes = new HashSet<AgentSize>();
        var troubles = 0;
        foreach (var seed in Enumerable.Range(20 * block, 20))
        {
            var trial = new Trial(seed);
            var places = trial.CheckPlaces();
            for (var round = 0; round < Rounds; round++)
            {
                trial.Fail();
                trial.MoveCursor();

                Assert.True(places.SequenceEqual(trial.CheckPlaces()), $"{trial}: an agent moved");
                troubles += trial.CheckTrouble();
            }

            sizes.Add(trial.Board.Layout.Size);
        }

        Assert.InRange(sizes.Count, 3, 4);
        Assert.InRange(troubles, 100, int.MaxValue);
    }

    [SampledTheory(0, VerdictCases = 2)]
    [MemberData(nameof(Seeds))]
    public void The_cursor_keeps_its_subject_in_each_terminal_and_one_key_visits_all_trouble(
        int block)
    {
        var troubles = 0;
        foreach (var seed in Enumerable.Range(1_000 + (10 * block), 10))
        {
            var trial = new Trial(seed);
            trial.Fail();
            trial.Fail();
            trial.MoveCursor();
            var before = trial.Board.Picture.Cursor;

            trial.Resize();

            trial.CheckPlaces();
            trial.CheckTrouble();
            var after = trial.Board.Picture.Cursor;
            var isCount = before.Kind == BoardKind.MoreTasks && after.Agent == before.Agent;
            var isGroupGone = before.Kind == BoardKind.Group
                && trial.Board.Layout.Groups.All(group => group.Name != before.Name)
                && (before.Name.StartsWith('S') || trial.Board.Layout.Groups.Last().IsRest);
            Assert.True(after == before || isCount || isGroupGone, $"{trial}: {before}, {after}");
            troubles += trial.CheckNextTrouble();
        }

        Assert.InRange(troubles, 2, int.MaxValue);
    }

    [SampledTheory(0, VerdictCases = 3)]
    [MemberData(nameof(Seeds))]
    public void Enter_leads_from_any_cell_to_a_size_with_tasks_and_Escape_leads_back(int block)
    {
        foreach (var seed in Enumerable.Range(2_000 + (3 * block), 3))
        {
            var trial = new Trial(seed, agents: 900);
            var places = trial.CheckPlaces();
            trial.Press("End");
            var agent = trial.Board.Picture.Cursor.Agent;

            var depth = 0;
            for (; trial.Board.Layout.Size == AgentSize.Cell && depth < 12; depth++)
            {
                trial.Press("Enter");
            }

            Assert.True(trial.Board.Layout.Size != AgentSize.Cell, $"{trial}: still cells");
            Assert.Same(agent, trial.Board.Picture.Cursor.Agent);
            Enumerable.Repeat("Esc", depth).ToList().ForEach(trial.Press);
            Assert.Equal(places, trial.CheckPlaces());
        }
    }

    /// <summary>The console without its screen, on a drawn cluster in a drawn terminal.</summary>
    private sealed class Trial
    {
        private readonly ConsoleApp _app = new(PaneTable.Create, new FakeTimeProvider());
        private readonly List<string> _history = [];
        private readonly Random _random;
        private readonly BoardCluster _cluster;
        private readonly string[] _hosts;

        // Brings the snapshots to a remote console; null for the mock's own.
        private readonly Journey? _remote;
        private Rectangle _body;
        private ObservedView _view;

        public Trial(int seed, int? agents = null)
        {
            _random = new Random(seed);
            var count = agents ?? (int)Math.Pow(700, _random.NextDouble());
            var racks = Pick(1, 1, 2, 3, 6, 12, 40);
            var tasks = count > 100 ? Pick(0, 1) : Pick(0, 1, 2, 2, 5, count > 6 ? 12 : 230);
            var prefix = Pick("w", "web-", "a-service-with-a-long-name-", "网页-");
            _history.Add($"seed {seed}, {count} agents, {racks} racks, {tasks} tasks {prefix}");
            _cluster = new BoardCluster(count, racks, tasks, prefix);
            _view = _cluster.View;
            _hosts = [.. _view.AllAgents.Select(agent => agent.Hostname).Order()];
            _remote = seed % 4 == 0 ? new Journey() : null;
            _app.Update(_remote?.Send(new() { View = _view }).View ?? _view);
            Resize();
            if (racks > 1 && Board.Layout.GroupKey is null && Pick(true, false))
            {
                Press("s");
            }
        }

        public BoardPane Board => (BoardPane)_app.Deck.Board;

        public override string ToString() =>
            $"{string.Join("; ", _history)}\n{string.Join('\n', DrawRows())}\n";

        public void Resize()
        {
            _body = new Rectangle(0, 2, _random.Next(40, 220), _random.Next(6, 56));
            _history.Add($"{_body.Size}");
            Show();
        }

        public void Press(string key)
        {
            _history.Add(key);
            _app.Press(key);
            Show();
        }

        public void MoveCursor() => Array.ForEach(_random.GetItems(Moves, 4), Press);

        /// <summary>Tries a failure, which the cluster may refuse, and lets time pass.</summary>
        public void Fail()
        {
            var agent = _view.AllAgents[_random.Next(_view.AllAgents.Count)];
            var task = agent.Tasks.Count == 0 ? null : agent.Tasks[^1];
            var line = Pick(Failures)
                .Replace("{agent}", $"agent({ShortId.Of(agent.Id.Value)})")
                .Replace("{task}", $"task(\"{task?.Id.Value}\")");
            var seconds = Pick(0, 2, 2, 6, 200);
            _history.Add($"{line}, {seconds} s");
            _cluster.Mesos.Apply(new Command.Act(line));
            _cluster.Mesos.Advance(seconds);
            _view = _cluster.View;
            _app.Update(_remote?.Send(new() { View = _view }).View ?? _view);
            Show();
        }

        /// <summary>Checks that each host has one place of its own, and returns the places.
        /// </summary>
        public (string Host, Rectangle Area)[] CheckPlaces()
        {
            var layout = Board.Layout;
            var rows = DrawRows();
            HashSet<Point> taken = [];
            foreach (var (area, agents) in layout.Slots)
            {
                // A note may take the bottom line of a card, which is only its frame.
                var visible = _app.Deck.Layout.Board.Size - new Size(2, 2);
                visible.Height += layout.Size == AgentSize.Card ? 1 : 0;
                Check(new Rectangle(default, visible).Contains(area), "a place is covered");
                Check(PointsOf(area).All(taken.Add), "two places overlap");
                var name = layout.Size == AgentSize.Cell ? "" : agents[0].Name;
                var text = TextOf(area, rows);
                Check(text.Contains(name) && text.Trim().Length > 0, $"no {agents[0].Name}");
            }

            (string Host, Rectangle Area)[] places =
            [
                .. layout.Slots.SelectMany(
                    slot => slot.Agents, (slot, agent) => (agent.View.Hostname, slot.Area)),
            ];
            Check(places.Select(place => place.Host).Order().SequenceEqual(_hosts), "other hosts");
            Check(Board.Picture.Selected is not null, "no cursor");
            return places;
        }

        /// <returns>The number of troubled agents.</returns>
        public int CheckTrouble()
        {
            var rows = DrawRows();
            var troubled = FindTroubledHosts();
            foreach (var (area, agents) in Board.Layout.Slots)
            {
                var worst = agents.Where(agent => troubled.Contains(agent.View.Hostname))
                    .Select(agent => SignsOf(agent.View))
                    .MinBy(signs => signs.Length);
                var text = TextOf(area, rows);
                var word = AgentConditions.WordOf(agents[0].View.Condition).ToUpperInvariant();
                var showsTrouble = worst is null || text.Any(worst.Contains) || text.Contains(word);
                Check(showsTrouble, $"the trouble at {agents[0].Name} is hidden");
                if (Board.Layout.Size != AgentSize.Cell)
                {
                    CheckTasks(agents[0]);
                }
            }

            return troubled.Count;
        }

        /// <returns>The number of troubled agents.</returns>
        public int CheckNextTrouble()
        {
            var troubled = FindTroubledHosts();
            HashSet<string> visited = [];
            HashSet<BoardTarget> stops = [];
            _app.Press("n");
            while (troubled.Count > 0 && stops.Add(Board.Picture.Cursor))
            {
                visited.Add(Board.Picture.Cursor.Agent!.View.Hostname);
                _app.Press("n");
            }

            // An agent that follows one in the same outage needs no stop of its own.
            var agents = Board.Layout.Slots.SelectMany(slot => slot.Agents).ToArray();
            var firstOfRuns = agents.Where((agent, place) =>
                agent.View.Condition == AgentCondition.Well
                || agent.View.Condition != agents[place == 0 ? ^1 : place - 1].View.Condition);
            var due = troubled.Intersect(firstOfRuns.Select(agent => agent.View.Hostname));
            Check(visited.IsSupersetOf(due), "the key has missed a trouble");
            Check(visited.IsSubsetOf(troubled), "the key has stopped without a trouble");
            return troubled.Count;
        }

        private static IEnumerable<Point> PointsOf(Rectangle area) =>
            from y in Enumerable.Range(area.Y, area.Height)
            from x in Enumerable.Range(area.X, area.Width)
            select new Point(x, y);

        private static string TextOf(Rectangle area, string[] rows) =>
            string.Concat(PointsOf(area).Select(point => rows[point.Y][point.X]));

        /// <summary>The symbols that can stand for the trouble of an agent: its own, and worse.
        /// </summary>
        private static string SignsOf(AgentView agent) => agent.Condition switch
        {
            AgentCondition.Killed or AgentCondition.Gone => "✖",
            AgentCondition.Partitioned or AgentCondition.Disconnected => "✖?",
            AgentCondition.Well => "✖?!",
            _ => "✖?!◐◌",
        };

        private static bool HasFailed(TaskView task) => task.State is TaskState.Failed
            or TaskState.Lost or TaskState.Dropped or TaskState.Unreachable or TaskState.Gone
            or TaskState.GoneByOperator;

        /// <summary>A troubled task may lack room, but it never gives way to a well one.</summary>
        private void CheckTasks(BoardAgent agent)
        {
            var picture = Board.Picture;
            var shown = picture.Spots.Select(spot => spot.Target)
                .Where(target => target.Agent == agent && target != picture.Cursor)
                .Select(target => target.Task)
                .ToHashSet();
            var byIsShown = agent.Tasks.Where(task => TaskRows.KeyOf(task) != picture.Cursor.Task)
                .ToLookup(task => shown.Contains(TaskRows.KeyOf(task)));
            Check(
                !byIsShown[false].Any(HasFailed) || byIsShown[true].All(HasFailed),
                $"a well task of {agent.Name} hides a troubled one");
        }

        private HashSet<string> FindTroubledHosts()
        {
            var newest = _view.AllAgents.GroupBy(agent => agent.Hostname).Select(ids => ids.Last());
            var tasks = _view.Frameworks.SelectMany(framework => framework.Tasks
                .Concat(framework.UnreachableTasks)
                .Concat(framework.CompletedTasks.Where(HasJustEnded)));
            var agents = newest.Where(agent => agent.Condition != AgentCondition.Well)
                .Concat(tasks.Where(HasFailed).Select(task => _view.FindAgent(task.AgentId)!));
            return [.. agents.Select(agent => agent.Hostname)];

            bool HasJustEnded(TaskView task) =>
                _view.Now - task.ReachedAt(task.Statuses.Count - 1) < TimeSpan.FromSeconds(10);
        }

        private string[] DrawRows()
        {
            var picture = Board.Picture;
            var rows = Enumerable.Range(0, picture.Size.Height)
                .Select(_ => new string(' ', picture.Size.Width).ToCharArray())
                .ToArray();
            foreach (var (x, y, width, text, _) in picture.Texts)
            {
                TextColumns.Fit(ThemeMarks.ToPlain(text.Text), width).CopyTo(rows[y].AsSpan(x));
            }

            return [.. rows.Select(row => new string(row))];
        }

        /// <summary>Does what the window does, with a note of one to three rows.</summary>
        private void Show()
        {
            _app.Deck.Arrange(_body, noteRows: _random.Next(3), _view);
            Board.Draw(_app.Deck.Layout.BoardSize - new Size(2, 2));
        }

        private T Pick<T>(params T[] choices) => choices[_random.Next(choices.Length)];

        private void Check(bool holds, string problem)
        {
            if (!holds)
            {
                Assert.Fail($"{problem}: {this}");
            }
        }
    }
}
