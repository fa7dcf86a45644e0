namespace MesosMock.Tests.Logging;

public sealed class ServedLogTests
{
    [Fact]
    public void The_served_master_log_is_cleared_when_full_without_affecting_a_download()
    {
        var log = new ServedLog(bytesMax: 8);
        log.Append("one\n");
        log.Append("two\n");
        var download = log.Open();

        log.Append("a long line\n");

        Assert.Equal("one\ntwo\n", TextOf(download));
        Assert.Equal("a long l", TextOf(log.Open()));
    }

    [Fact]
    public void The_log_served_over_HTTP_omits_exceptions_and_lines_of_other_loggers()
    {
        using var folder = new TemporaryFolder();
        using var screen = new Serilog.LoggerConfiguration().CreateLogger();
        using var factory =
            LoggerFactoryBuilder.Create(new() { File = folder.PathOf("log") }, new(), screen);
        var served = factory.Served;

        factory.CreateLogger("MesosMock.Server.New").MasterWarns("sesame");
        factory.CreateLogger(ServedLog.Category)
            .ControlBroke(new IOException("sesame"), "GET", "/");

        Assert.NotNull(served);
        Assert.Contains("GET / broke", TextOf(served.Open()));
        Assert.DoesNotContain("sesame", TextOf(served.Open()));
    }

    [Theory]
    [InlineData("/master/log", "served")]
    [InlineData("/master/log//", "served")]
    [InlineData("/master/log/.", null)]
    [InlineData("/master/log/../log", null)]
    public void No_spelling_of_a_path_makes_the_files_API_serve_the_log_file_on_disk(
        string path, string? expected)
    {
        using var file = new TemporaryFile("sesame");
        var log = new ServedLog();
        log.Append("served");
        var files = VirtualFiles.Of(new() { LogFile = file.Path, ServedLog = log });

        var found = files.Find(path);

        Assert.Equal(expected, found is null ? null : TextOf(found.Open()));
        Assert.Equal(expected is null, files.Browse(path) is null);
    }

    private static string TextOf(Stream stream)
    {
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
