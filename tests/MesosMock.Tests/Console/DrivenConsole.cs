namespace MesosMock.Tests.Console;

/// <summary>A test console whose action lines are executed by a simulated cluster, as in the real
/// program.</summary>
internal sealed class DrivenConsole : IDisposable
{
    private readonly HeadlessConsole _console;
    private readonly KeptJournal _journal = new();

    public DrivenConsole(int width = 100, int height = 40)
        : this(width, height, action: "")
    {
    }

    private DrivenConsole(int width, int height, string action)
    {
        _console = new HeadlessConsole(width, height);
        App.Context.Sources.Journal = _journal;
        var options = Preconditions.OptionsFor(action, TestCluster.Options(agents: 2));
        Cluster = new TestCluster(options, _journal);
        Framework = Cluster.Subscribe("demo");
        Framework.Acknowledges = true;
        Cluster.Advance(1);
        var offer = Framework.Offers.First();
        var task = Preconditions.TaskFor(action, TestFramework.TaskOf(offer, "web-1"));
        Framework.Accept(offer, TestFramework.LaunchOf(task));
        Cluster.Advance(1);
        Refresh();
    }

    public TestCluster Cluster { get; }

    public TestFramework Framework { get; }

    public ConsoleApp App => _console.App;

    public FakeTimeProvider Time => _console.Time;

    /// <summary>The action lines that the console sent, with the cluster's replies.</summary>
    public List<(string Line, CallReply Reply)> Answers { get; } = [];

    /// <summary>The cluster's journal entries, oldest first.</summary>
    public IReadOnlyList<JournalEntry> Journal => _journal.Entries;

    /// <summary>A console on a cluster in which the action of that name can succeed.</summary>
    public static DrivenConsole ReadyFor(string action)
    {
        var console = new DrivenConsole(100, 40, action);
        Preconditions.StartExecutors(console.Cluster);
        foreach (var line in Preconditions.LinesBefore(action))
        {
            console.Cluster.Act(line);
        }

        console.Refresh();
        return console;
    }

    public string Screen() => _console.Screen();

    public void Resize(int width, int height) => _console.Resize(width, height);

    /// <summary>The rows of the open menu or palette. Drawing them would take far longer.</summary>
    public string[] DialogRows()
    {
        var dialog = Assert.IsAssignableFrom<ListDialog>(App.Context.Dialog);
        return [.. Enumerable.Range(0, dialog.Count).Select(place =>
        {
            var line = new TextLine { Room = 100 };
            dialog.Write(place, line);
            return line.ToString();
        })];
    }

    public void Dispose() => _console.Dispose();

    public DrivenConsole Press(params string[] names)
    {
        foreach (var name in names)
        {
            _console.Press(name);
            Obey();
        }

        return this;
    }

    /// <summary>Lets the cluster answer the console's requests.</summary>
    public void Obey() => Answers.AddRange(_console.Obey(Cluster));

    public DrivenConsole Type(string text)
    {
        _console.Type(text);
        return this;
    }

    /// <summary>Launches tasks in addition to the existing one.</summary>
    public void LaunchMany(int count)
    {
        var offer = Framework.Offers.Last();
        Framework.Accept(offer, [.. Enumerable.Range(2, count).Select(i =>
            TestFramework.LaunchOf(TestFramework.TaskOf(offer, $"web-{i}", "cpus:0.001;mem:1")))]);
        Refresh();
    }

    /// <summary>Updates the console with a fresh snapshot of the cluster.</summary>
    public void Refresh() => App.Update(Cluster.Cluster.ViewForConsole());
}
