using System.Text;

namespace MesosMock.Tests.CommandLine;

public sealed class ConfigCommandTests
{
    [Fact]
    public async Task Config_init_writes_the_example_file_but_never_overwrites_an_existing_one()
    {
        using var file = new TemporaryFile(content: null);

        var first = await CommandLineHarness.InvokeAsync(["config", "init", file.Path]);
        var second = await CommandLineHarness.InvokeAsync(["config", "init", file.Path]);

        Assert.Equal((0, $"{file.Path}: written\n"), (first.Code, first.Output));
        Assert.Equal(
            (2, $"{file.Path}: cannot be written: the file is not empty, and stays as it is\n"),
            (second.Code, second.Error));
        Assert.Equal(ConfigCommands.ReadExample(), await File.ReadAllBytesAsync(file.Path));
    }

    [Fact]
    public async Task Config_init_writes_to_standard_output_if_the_file_name_is_a_dash()
    {
        var answer = await CommandLineHarness.InvokeAsync(["config", "init", "-"]);

        Assert.Equal(
            (0, Encoding.UTF8.GetString(ConfigCommands.ReadExample())),
            (answer.Code, answer.Output));
    }

    [Fact]
    public async Task Config_validate_prints_ok_for_a_valid_file()
    {
        using var file = new TemporaryFile("port = 1");

        var answer = await CommandLineHarness.InvokeAsync(["config", "validate", file.Path]);

        Assert.Equal(
            (0, $"{file.Path}: ok\n", ""), (answer.Code, answer.Output, answer.Error));
    }

    [Fact]
    public async Task Config_validate_lists_all_problems_of_a_file()
    {
        using var file = new TemporaryFile("port = -1\n\"a\\nb\" = 1\n");

        var answer = await CommandLineHarness.InvokeAsync(["config", "validate", file.Path]);

        Assert.Equal((2, ""), (answer.Code, answer.Output));
        Assert.Equal(2, answer.Error.Count(character => character == '\n'));
    }

    [Theory]
    [InlineData("config explain -c FILE --port 2")]
    [InlineData("config explain FILE --port 2")]
    [InlineData("config explain --port 2 FILE")]
    public async Task Config_explain_says_where_each_value_comes_from(string line)
    {
        using var file = new TemporaryFile("# x\nport = 1\nip = \"127.0.0.2\"");

        var answer = await CommandLineHarness.InvokeAsync(
            line.Replace("FILE", file.Path, StringComparison.Ordinal).Split(' '));

        var lines = answer.Output.Split('\n')
            .Select(row => row.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Select(words => string.Join(' ', words));
        Assert.Equal(0, answer.Code);
        Assert.Contains("port = 2 # --port", lines);
        Assert.Contains($"ip = \"127.0.0.2\" # {file.Path}:3", lines);
        Assert.Contains("hostname = \"localhost\" # default", lines);
    }

    [Fact]
    public async Task Config_explain_marks_values_set_by_like_mesos_as_implied_and_not_default()
    {
        var plain = await CommandLineHarness.InvokeAsync(["config", "explain"]);
        var likeMesos = await CommandLineHarness.InvokeAsync(["config", "explain", "--like-mesos"]);

        Assert.DoesNotContain("implied", plain.Output);
        Assert.Matches("capacity = \"finite\" +# implied by another setting", likeMesos.Output);
    }

    [Fact]
    public async Task Config_decode_converts_TOML_to_JSON_with_type_tags()
    {
        var answer = await CommandLineHarness.InvokeAsync(["config", "decode"], "a = 1");

        Assert.Equal(0, answer.Code);
        Assert.Equal(
            "{\"a\":{\"type\":\"integer\",\"value\":\"1\"}}",
            string.Concat(answer.Output.Where(character => !char.IsWhiteSpace(character))));
    }

    [Fact]
    public async Task A_single_shutdown_signal_ends_a_CLI_command_that_is_waiting_for_stdin()
    {
        using var signal = new CancellationTokenSource();
        using var input = new ManualResetEventSlim();
        var context = new CommandContext(
            () =>
            {
                signal.Cancel();
                input.Wait(CancellationToken.None);
                return Stream.Null;
            },
            TextWriter.Null,
            TextWriter.Null,
            (_, _) => Task.FromResult(ExitCodes.Good));

        var code = await CommandLineProgram.InvokeAsync(
            ["config", "decode"], context, signal.Token);

        input.Set();
        Assert.Equal(ExitCodes.Interrupted, code);
    }

    [Fact]
    public async Task Config_decode_refuses_invalid_TOML()
    {
        var answer = await CommandLineHarness.InvokeAsync(["config", "decode"], "a = 1\nb = 01");

        Assert.Equal(
            (1, "", "2:5: 01 is not a value\n"), (answer.Code, answer.Output, answer.Error));
    }
}
