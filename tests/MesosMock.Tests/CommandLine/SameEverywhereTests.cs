namespace MesosMock.Tests.CommandLine;

/// <summary>Standard input, a shell's variables and the speed mean the same in each command.
/// </summary>
public sealed class SameEverywhereTests
{
    private const string Misspelled = "sede = 1";

    [Theory]
    [InlineData("--headless -c -")]
    [InlineData("demo --headless -c -")]
    [InlineData("doctor -c -")]
    [InlineData("config explain -c -")]
    [InlineData("config explain -")]
    [InlineData("config validate -c -")]
    [InlineData("config validate -")]
    [InlineData("grade -c - -- true")]
    [InlineData("explore -c - -- true")]
    [InlineData("scenario run FILE -c - -- true")]
    public async Task A_command_reads_its_configuration_from_standard_input(string line)
    {
        using var scenario = new TemporaryFile("step = [{ wait = \"steady\" }]");
        var words = line.Split(' ').Select(word => word == "FILE" ? scenario.Path : word);

        var answer = await CommandLineHarness.InvokeAsync([.. words], Misspelled);

        Assert.Matches("config:1.*sede.*seed", answer.Error + answer.Output);
    }

    [Fact]
    public async Task The_console_says_that_it_cannot_read_standard_input()
    {
        var answer = await CommandLineHarness.InvokeAsync(["console", "-c", "-"], Misspelled);

        Assert.Equal(ExitCodes.Usage, answer.Code);
        Assert.Contains("cannot read standard input; name a file", answer.Error);
    }

    [Theory]
    [InlineData("url")]
    [InlineData("masters")]
    [InlineData("address")]
    [InlineData("port")]
    [InlineData("ca_file")]
    [InlineData("cert_file")]
    [InlineData("key_file")]
    [InlineData("state_dir")]
    [InlineData("free_port")]
    [InlineData("zk")]
    public void A_shell_variable_is_no_placeholder(string name)
    {
        var settings = new FrameworkSettings(["http://127.0.0.1:44977"], "ca", "cert")
        {
            More = [("state_dir", "a b"), ("free_port", "1"), ("zk", "z")],
        };
        var variable = $"echo ${{{name}}} \"${{{name}}}\"";
        var placeholder = $"{{{name}}}";

        Assert.Equal(variable, settings.Fill(variable));
        Assert.Equal(variable, settings.FillWithAddress(variable));
        Assert.Equal(variable, ProgramStart.Fill(variable, settings.FillWithAddress, false));
        Assert.Equal(variable, Template.Fill(variable, _ => "filled"));
        Assert.False(Placeholders.IsIn(variable, placeholder));
        Assert.DoesNotContain(placeholder, settings.FillWithAddress($"$ {placeholder}"));
    }

    [Fact]
    public async Task The_clock_of_the_demo_framework_follows_a_change_of_speed()
    {
        var time = new FakeTimeProvider();
        var speed = 50.0;
        var loop = new EventLoop(time, () => speed);
        using var stop = new CancellationTokenSource();
        var running = loop.RunAsync(tick: () => { }, stop.Token);
        time.Advance(TimeSpan.FromSeconds(2));

        speed = 1;
        await loop.PostAsync(() => { });
        time.Advance(TimeSpan.FromSeconds(3));

        Assert.Equal(TimeSpan.FromSeconds(103), loop.Now);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }
}
