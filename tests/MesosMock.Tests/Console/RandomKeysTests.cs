namespace MesosMock.Tests.Console;

/// <summary>No sequence of key presses, terminal sizes and changes of the cluster makes the console
/// fail.</summary>
[Trait(Tier.Name, Tier.Fuzz)]
public sealed class RandomKeysTests
{
    private const int Presses = 700;

    // The keys to press at random, weighted: users leave dialogs and change panes far more often
    // than anything else.
    private static readonly string[] Keys =
    [
        .. KeyTable.Rows().SelectMany(row => row.Binding.Keys.Split(' '))
            .Concat("abcdefghijklmnopqrstuvwxyz0+".Select(letter => $"{letter}")).Except([""]),
        .. Enumerable.Repeat("Esc Esc 1 x y Enter Down".Split(' '), 4).SelectMany(keys => keys),
    ];

    [Theory]
    [InlineData(1, 3)]
    [InlineData(2, 7)]
    [InlineData(3, 150)]
    public void The_console_survives_random_key_presses_while_the_cluster_changes(
        int seed, int agents)
    {
        var random = new Random(seed);
        var console = new PlayedConsole(agents: agents);
        var terminal = console.Terminal;
        terminal.App.Context.Sources.Traffic = new FakeTraffic();
        console.Run.Cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running);

        for (var i = 0; i < Presses; i++)
        {
            terminal.PressFast(Keys[random.Next(Keys.Length)]);
            switch (random.Next(24))
            {
                case 0:
                    terminal.Resize(random.Next(20, 180), random.Next(5, 48));
                    break;
                case 1:
                    // Makes the UI library redraw before the console has shown the effect of the
                    // key press.
                    terminal.DrawAnew();
                    break;
                case 2:
                    terminal.Screen();
                    break;
                case < 10:
                    console.Wait(random.Next(3));
                    break;
            }
        }

        terminal.Resize(80, 24);
        Assert.Matches("1 ?Board", console.Press("Esc Esc Esc Esc 1").Screen);
        Assert.NotEmpty(console.Lines);
    }
}
