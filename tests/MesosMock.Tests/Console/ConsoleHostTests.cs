using Terminal.Gui.App;
using Terminal.Gui.Input;

namespace MesosMock.Tests.Console;

/// <summary>Tests the console's UI thread, with the UI library's own screen.</summary>
public sealed class ConsoleHostTests
{
    [Theory]
    [InlineData("Linux", "ansi")]
    [InlineData("macOS", "dotnet")]
    [InlineData("FreeBSD", "dotnet")]
    [InlineData("Windows", null)]
    public void The_terminal_driver_that_assumes_Linux_termios_is_used_only_on_Linux(
        string os, string? driver) =>
        Assert.Equal(driver, ConsoleDriver.Choose(os == "Windows", os == "Linux"));

    [Fact]
    public async Task A_console_crash_restores_the_terminal_and_reports_the_reason()
    {
        var terminal = new NotedTerminal { Breaks = true };
        using var host = new ConsoleHost(new ConsoleOptions(), terminal, TimeProvider.System);

        host.Start();

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => host.Ended);
        Assert.Equal("broken", error.Message);
        Assert.Equal(["take", "give back"], terminal.Calls);
    }

    [Fact]
    public async Task A_console_crash_is_logged_with_its_stack_and_does_not_stop_the_mock()
    {
        var terminal = new NotedTerminal { Breaks = true };
        using var host = new ConsoleHost(new ConsoleOptions(), terminal, TimeProvider.System);
        using var output = new StringWriter();
        var sink = new ConsoleLogSink(host);
        using var loggers = LoggerFactoryBuilder.Create(new(), new(), sink);
        var told = new TaskCompletionSource();

        var quit = ConsoleSession.WaitForQuitAsync(host, error =>
        {
            sink.Redirect(output);
            loggers.CreateLogger("").ConsoleFailed(error, "http://mock");
            told.SetResult();
        });
        host.Start();
        await told.Task.WaitAsync(Patience.Max);

        Assert.False(quit.IsCompleted);
        Assert.Matches(
            "(?s)the mock goes on.*console http://mock opens.*broken.* at .*Take", $"{output}");
    }

    [Fact]
    public async Task The_console_releases_the_terminal_on_suspend_and_takes_it_back_on_resume()
    {
        var terminal = new NotedTerminal();
        using var host = new ConsoleHost(new ConsoleOptions(), terminal, TimeProvider.System);
        host.Start();

        host.Suspend();
        await terminal.TookAgain.Task.WaitAsync(Patience.Max);
        host.Dispose();

        await host.Ended;
        Assert.Equal(["take", "give back", "stop", "take", "give back"], terminal.Calls);
    }

    [SampledTheory(1)]
    [InlineData('?')]
    [InlineData(':')]
    [InlineData('m')]
    public async Task A_fresh_cluster_may_come_while_a_dialog_is_open(char key)
    {
        var terminal = new NotedTerminal();
        using var host = new ConsoleHost(new ConsoleOptions(), terminal, TimeProvider.System);
        var turns = 0;
        terminal.OnTake = () => Application.InstanceInitialized += OnStart;

        host.Start();

        await host.Ended.WaitAsync(Patience.Max);
        Assert.True(turns > 3);

        // The library raises this event on its own thread only.
        void OnStart(object? sender, EventArgs<IApplication> start)
        {
            Application.InstanceInitialized -= OnStart;
            start.Value.Iteration += (_, _) => OnTurn(start.Value.Keyboard);
        }

        void OnTurn(IKeyboard keyboard)
        {
            turns++;
            if (turns == 2)
            {
                host.Detach();
                return;
            }

            keyboard.RaiseKeyDownEvent(turns <= 3 ? new Key(key) : Key.C.WithCtrl);
        }
    }

    private sealed class NotedTerminal : ITerminalKeeper
    {
        public List<string> Calls { get; } = [];

        public bool Breaks { get; init; }

        public TaskCompletionSource TookAgain { get; } = new();

        public Action? OnTake { get; set; }

        public void Take()
        {
            OnTake?.Invoke();
            Calls.Add("take");
            if (Breaks)
            {
                throw new InvalidOperationException("broken");
            }

            if (Calls.Count > 1)
            {
                TookAgain.SetResult();
            }
        }

        public void GiveBack(bool areModesOff) => Calls.Add("give back");

        public void Stop() => Calls.Add("stop");

        public void Dispose()
        {
        }
    }
}
