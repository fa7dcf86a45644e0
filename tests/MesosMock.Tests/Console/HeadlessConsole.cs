using System.Collections.Concurrent;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text;
using Terminal.Gui.App;
using Terminal.Gui.Drawing;
using Terminal.Gui.Drivers;
using Terminal.Gui.Input;
using Terminal.Gui.Testing;
using Terminal.Gui.Time;
using Command = MesosMock.Simulation.Command;
using ThemeChanges = Terminal.Gui.Configuration.ThemeChanges;

namespace MesosMock.Tests.Console;

/// <summary>The console on an invisible screen of the UI library. Keys go in through the library's
/// own test input; text and intents come out.</summary>
internal sealed class HeadlessConsole : IDisposable
{
    // Terminal.Gui 2.5.0 leaves handlers in this static event, which would keep every console of
    // the run alive. No test changes the library's own theme. The event has a field of its name.
    private static readonly FieldInfo ThemeHandlers = typeof(ThemeChanges).GetField(
        nameof(ThemeChanges.ThemeChanged), BindingFlags.Static | BindingFlags.NonPublic)!;

    private readonly IApplication _gui;
    private readonly ConsoleScreen _screen;
    private readonly VirtualTimeProvider _libraryTime = new();
    private readonly ConcurrentQueue<char> _arrived;
    private (int Width, int Height) _size;

    public HeadlessConsole(
        int width = 100,
        int height = 30,
        bool isAscii = false,
        Theme? theme = null,
        ITerminalKeeper? terminal = null)
    {
        App = new ConsoleApp(PaneTable.Create, Time);
        _gui = Application.Create(_libraryTime).Init(DriverRegistry.Names.ANSI);
        _arrived = ((AnsiInputProcessor)_gui.Driver!.GetInputProcessor()).InputQueue;

        // Open draws a frame that no test reads, which takes little time on a small screen.
        _gui.Driver.SetScreenSize(1, 1);
        var look = theme is null
            ? new Look(Theme.Plain, ColorDepth.Mono, isAscii)
            : new Look(theme, ColorDepth.TrueColor, isAscii);
        _screen = new ConsoleScreen(_gui, App, look, _ => { }, new(ColorDepth.TrueColor, terminal));
        _screen.Open();
        Resize(width, height);
        _screen.Window.Layout();
        Settle();
        ClosesConsolesAttribute.Add(this);
    }

    public FakeTimeProvider Time { get; } = new(DateTimeOffset.UnixEpoch.AddYears(50));

    public ConsoleApp App { get; }

    /// <summary>Presses keys: names such as <c>Enter</c>, or characters.</summary>
    public HeadlessConsole Press(params string[] names)
    {
        foreach (var name in names)
        {
            _gui.InjectKey(KeyOf(KeyNames.Find(name) ?? throw new ArgumentException(name)));
            Settle();
        }

        return this;
    }

    /// <summary>Types a text without letting the console draw a frame between keys.</summary>
    public HeadlessConsole Type(string text)
    {
        foreach (var letter in text)
        {
            _gui.InjectKey(new Key(letter));
        }

        Settle();
        return this;
    }

    /// <summary>Gives the library what a terminal sends.</summary>
    /// <param name="bytes">What arrives in one piece.</param>
    /// <param name="pause">The seconds after it in which nothing arrives.</param>
    /// <returns>The names of the keys that the library has raised.</returns>
    public List<string?> Receive(string bytes, double pause = 0)
    {
        List<string?> names = [];
        var input = _gui.Driver!.GetInputProcessor();
        input.KeyDown += Note;
        bytes.ToList().ForEach(_arrived.Enqueue);
        foreach (var seconds in new[] { 0, pause / 2, pause / 2 })
        {
            Time.Advance(TimeSpan.FromSeconds(seconds));
            _libraryTime.Advance(TimeSpan.FromSeconds(seconds));
            _screen.ReadInput();
            input.ProcessQueue();
        }

        input.KeyDown -= Note;
        Settle();
        return names;

        void Note(object? sender, Key key) => names.Add(KeyReader.NameOf(key));
    }

    /// <summary>Clicks on a point of the screen.</summary>
    public HeadlessConsole Click(int x, int y)
    {
        Show();
        _gui.InjectSequence(InputInjectionExtensions.LeftButtonClick(new(x, y)));
        Settle();
        return this;
    }

    /// <summary>Makes the library draw on an empty screen, as it does after a resize, before the
    /// console has shown its latest changes.</summary>
    public void DrawAnew()
    {
        _gui.ClearScreenNextIteration = true;
        _gui.LayoutAndDraw();
    }

    public void Resize(int width, int height)
    {
        _size = (width, height);
        _gui.Driver!.SetScreenSize(width, height);
    }

    /// <summary>Presses a key without drawing a frame afterwards.</summary>
    public void PressFast(string name) => _gui.InjectKey(KeyOf(name));

    /// <summary>Lets a cluster execute and answer the console's requests, and shows the
    /// result.</summary>
    /// <returns>The lines that were run, with their answers.</returns>
    public List<(string Line, CallReply Reply)> Obey(
        Func<Command, CallReply> apply, ObservedCluster cluster)
    {
        var answers = ConsoleLink.Obey(App, apply, cluster);
        _screen.Show();
        return answers;
    }

    public List<(string Line, CallReply Reply)> Obey(ObservedCluster cluster) =>
        Obey(cluster.Apply, cluster);

    public List<(string Line, CallReply Reply)> Obey(TestCluster cluster) =>
        Obey(cluster.Apply, cluster.Cluster);

    /// <summary>Shows the answer to a line as if the user had typed it.</summary>
    public void Complete(string line, CallReply reply) =>
        App.Complete(new Intent.Act(line) { IsTyped = true }, reply);

    /// <summary>The console's requests since the last call.</summary>
    public IReadOnlyList<Intent> Intents() => App.Context.TakeIntents();

    /// <summary>The console's requests, without the queries that menus make.</summary>
    public IReadOnlyList<Intent> Wishes() =>
        [.. Intents().Where(intent => intent is not Intent.Check)];

    /// <summary>What is on the screen.</summary>
    public string Screen()
    {
        Show();
        return string.Join('\n', Rows().Select(row => row.TrimEnd())) + "\n";
    }

    /// <summary>Each row with the columns where its style changes, and the new styles.</summary>
    public string StyledScreen()
    {
        Show();
        var text = new StringBuilder();
        var cells = _gui.Driver!.Contents!;
        foreach (var (y, row) in Rows().Index())
        {
            text.Append(row.TrimEnd()).Append("\n  ");
            for (var x = 0; x < _size.Width; x++)
            {
                if (x == 0 || cells[y, x].Attribute != cells[y, x - 1].Attribute)
                {
                    var look = cells[y, x].Attribute!.Value;
                    var below = look.Background == Color.None ? "" : $"/{look.Background}";
                    var style = look.Style == TextStyle.None ? "" : $"/{look.Style}";
                    text.Append(
                        CultureInfo.InvariantCulture, $" {x}={look.Foreground}{below}{style}");
                }
            }

            text.Append('\n');
        }

        return text.ToString();
    }

    public void Dispose()
    {
        if (_gui.Initialized)
        {
            _screen.Dispose();
            _gui.Dispose();
            ThemeHandlers.SetValue(null, null);
        }
    }

    /// <summary>Keeps the UI library from writing to a terminal, even where the tests have
    /// one.</summary>
    [ModuleInitializer]
    internal static void LeaveTheTerminalAlone() =>
        Environment.SetEnvironmentVariable("DisableRealDriverIO", "1");

    private static Key KeyOf(string name)
    {
        var parts = name.Length > 1 ? name.Split('-') : [name];
        Key key = parts[^1] switch
        {
            "Enter" => Key.Enter,
            "Tab" => Key.Tab,
            "Backspace" => Key.Backspace,
            "Esc" => Key.Esc,
            "Space" => Key.Space,
            "Up" => Key.CursorUp,
            "Down" => Key.CursorDown,
            "Left" => Key.CursorLeft,
            "Right" => Key.CursorRight,
            "Home" => Key.Home,
            "End" => Key.End,
            "PgUp" => Key.PageUp,
            "PgDn" => Key.PageDown,
            "Insert" => Key.InsertChar,
            "Delete" => Key.Delete,
            ['F', _, ..] function => new Key(function),
            var letter => parts.Contains("Ctrl")
                ? new Key(char.ToLowerInvariant(letter[0]))
                : new Key(letter[0]),
        };
        if (parts.Contains("Ctrl"))
        {
            key = key.WithCtrl;
        }

        if (parts.Contains("Alt"))
        {
            key = key.WithAlt;
        }

        return parts.Contains("Shift") ? key.WithShift : key;
    }

    /// <summary>Does all the work of a frame except drawing, which takes most of the
    /// time.</summary>
    private void Settle()
    {
        _screen.Show();
        _gui.TopRunnableView?.Layout();
    }

    private void Show()
    {
        _screen.Show();
        _gui.LayoutAndDraw();

        // A user sees the terminal only after the layout's changes are drawn, too.
        _screen.Show();
        _gui.LayoutAndDraw();
    }

    private string[] Rows()
    {
        var cells = _gui.Driver!.Contents!;
        var rows = new string[_size.Height];
        for (var y = 0; y < rows.Length; y++)
        {
            var row = new StringBuilder();
            for (var x = 0; x < _size.Width; x++)
            {
                var letter = cells[y, x].Grapheme;
                row.Append(letter);
                var isAscii = letter is [< '\u0080'];
                if (!isAscii && Terminal.Gui.Text.StringExtensions.GetColumns(letter) > 1)
                {
                    x++;
                }
            }

            rows[y] = row.ToString();
        }

        return rows;
    }
}
