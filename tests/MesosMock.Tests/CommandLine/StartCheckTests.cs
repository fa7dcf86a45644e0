namespace MesosMock.Tests.CommandLine;

/// <summary>The commands that only validate refuse the same input as starting the mock does, and
/// reveal no secrets.</summary>
public sealed class StartCheckTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SampledTheory(1)]
    [InlineData("console.theme = '{other}'", "other.toml:1:1: base: unknown theme Light; did you")]
    [InlineData("journal.file = '{other}/x/journal'", "the folder does not exist")]
    [InlineData("log.file = '{other}/x/log'", "no file can be created there")]
    [InlineData("tls = {enabled = true, authority_file = '{other}'}", "not a certificate of a")]
    [InlineData("journal.file = '{other}'", "the file is not a journal of mesosmock")]
    [InlineData("agents = [{count = 600000}, {count = 600000}]", "has 1200000 agents in all")]
    [InlineData("fault = [{faults}]", "has 1001 tables; allowed: up to 1000")]
    public async Task Validate_and_doctor_refuse_a_configuration_that_cannot_start(
        string text, string problem)
    {
        var file = Write(text, other: "base = 'Light'");

        var validate = await CommandLineHarness.InvokeAsync(["config", "validate", file]);
        var doctor = await CommandLineHarness.InvokeAsync(["doctor", "--port", "0", "-c", file]);

        Assert.Equal((2, true), (validate.Code, doctor.Code > 0));
        Assert.Contains(problem, validate.Error);
        Assert.Contains(problem, doctor.Output);
    }

    [Theory]
    [InlineData("[control]\ntoken = sesame")]
    [InlineData("control = { \"token\" = sesame }")]
    [InlineData("control.token = sesame\"")]
    [InlineData("[master]\nzk = zk://al:sesame@host:2181/mesos")]
    [InlineData("[master]\nacls = '{other}'")]
    public async Task A_config_validation_error_does_not_quote_values_that_may_be_secret(
        string text)
    {
        var answer = await CommandLineHarness.InvokeAsync(
            ["config", "validate", Write(text, other: "sesame")]);

        Assert.Equal(2, answer.Code);
        Assert.DoesNotContain("sesame", answer.Error);
    }

    [Fact]
    public async Task The_record_flag_must_not_name_the_same_file_as_the_config_flag()
    {
        var file = Write("", other: "");

        var answer = await CommandLineHarness.InvokeAsync(["-c", file, "--record", file]);

        Assert.Equal(
            (2, $"--record: {file} is also the file of --config\n"), (answer.Code, answer.Error));
    }

    private string Write(string text, string other)
    {
        var faults = string.Join(',', Enumerable.Repeat("{fault = 'update.duplicate'}", 1001));
        File.WriteAllText(_folder.PathOf("other.toml"), other);
        File.WriteAllText(
            _folder.PathOf("file.toml"),
            text.Replace("{other}", _folder.PathOf("other.toml")).Replace("{faults}", faults));
        return _folder.PathOf("file.toml");
    }
}
