using BenchmarkDotNet.Attributes;
using Terminal.Gui.App;
using Terminal.Gui.Drivers;
using Terminal.Gui.Time;

namespace MesosMock.Benchmarks.Console;

/// <summary>The cost of one dashboard frame at 200x60, from key press to terminal output, with ten
/// thousand tasks.</summary>
[MemoryDiagnoser]
public class FrameDrawing : IDisposable
{
    private const int Tasks = 10_000;
    private const int Width = 200;
    private const int Height = 60;

    private readonly ConsoleApp _app = new(PaneTable.Create, TimeProvider.System);
    private readonly ObservedView[] _views = new ObservedView[2];
    private IApplication _gui = null!; // made in the setup
    private ConsoleScreen _screen = null!; // made in the setup
    private int _turn;

    [GlobalSetup]
    public void Setup()
    {
        Environment.SetEnvironmentVariable("DisableRealDriverIO", "1");
        var cluster = new BenchCluster(agents: 200, running: TimeSpan.FromDays(1));
        cluster.Fill(Tasks);
        _views[0] = cluster.TakeView();
        cluster.Launch(1);
        _views[1] = cluster.TakeView();
        _gui = Application.Create(new VirtualTimeProvider()).Init(DriverRegistry.Names.ANSI);
        _gui.Driver!.SetScreenSize(Width, Height);
        _screen = new(_gui, _app, new(Theme.Plain, ColorDepth.TrueColor, isAscii: false), _ => { });
        _ = _gui.Begin(_screen.Window);
        _ = _app.Update(_views[0]);
        _ = _app.Press("4");

        // Waits for the console to sort the ten thousand rows in the background.
        SpinWait.SpinUntil(() =>
        {
            Paint();
            return _gui.Driver.ToString()!.Contains("task-0", StringComparison.Ordinal);
        });
    }

    [GlobalCleanup]
    public void Dispose()
    {
        _screen.Dispose();
        _gui.Dispose();
        GC.SuppressFinalize(this);
    }

    [Benchmark(Baseline = true, Description = "nothing has changed")]
    public void Idle() => Paint();

    [Benchmark(Description = "one row further")]
    public void Scrolled()
    {
        _turn++;
        _ = _app.Press(_turn / 5_000 % 2 == 0 ? "Down" : "Up");
        Paint();
    }

    [Benchmark(Description = "a page further")]
    public void Paged()
    {
        _turn++;
        _ = _app.Press(_turn / 100 % 2 == 0 ? "PgDn" : "PgUp");
        Paint();
    }

    [Benchmark(Description = "a new view of the cluster, and its frame")]
    public void Live()
    {
        _ = _app.Update(_views[_turn++ % 2]);
        Paint();
    }

    private void Paint()
    {
        _screen.Show();
        _gui.LayoutAndDraw();
    }
}
