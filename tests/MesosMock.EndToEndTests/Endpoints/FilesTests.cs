namespace MesosMock.EndToEndTests.Endpoints;

/// <summary>Tests the master's log, as the <c>/files</c> endpoints show it.</summary>
public sealed class FilesTests : IAsyncLifetime, IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private OwnMaster? _master;

    public async Task InitializeAsync()
    {
        await File.WriteAllTextAsync(_folder.PathOf("mock20240101.log"), "older");
        await File.WriteAllTextAsync(_folder.PathOf("mock20240102.log"), "hello, wörld");
        await File.WriteAllTextAsync(_folder.PathOf("mock_framework.log"), "not the mock's");
        _master = await OwnMaster.StartAsync(
            options => options with { LogFile = _folder.PathOf("mock.log") });
    }

    public Task DisposeAsync() => _master!.DisposeAsync().AsTask();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("Fact", "E-101, E-104")]
    [InlineData("", """{"data":"","offset":13}""")]
    [InlineData("&offset=-1&length=-1", """{"data":"","offset":13}""")]
    [InlineData("&offset=0", """{"data":"hello, wörld","offset":0}""")]
    [InlineData("&offset=7&length=-1", """{"data":"wörld","offset":7}""")]
    [InlineData("&offset=0&length=5", """{"data":"hello","offset":0}""")]
    [InlineData("&offset=99", """{"data":"","offset":99}""")]
    public async Task The_files_endpoint_returns_the_requested_part_of_the_master_log(
        string query, string body)
    {
        var response = await AskAsync($"/files/read?path=/master/log{query}");

        Assert.Equal((200, body), (response.Status, response.Body));
        Assert.Equal("application/json", response.Header("Content-Type"));
    }

    [Theory]
    [Trait("Fact", "E-100, E-103")]
    [InlineData("/files/read", "Expecting 'path=value' in query.\n")]
    [InlineData("/files/browse?path=", "Expecting 'path=value' in query.\n")]
    [InlineData("/files/download", "Expecting 'path=value' in query.\n")]
    [InlineData("/files/read?path=/master/log&offset=-2", "Negative offset provided: -2.\n")]
    [InlineData("/files/read?path=/master/log&length=-5", "Negative length provided: -5.\n")]
    [InlineData(
        "/files/read?path=/master/log&offset=x",
        "Failed to parse offset: Failed to convert 'x' to number.\n")]
    public async Task An_invalid_files_request_gets_400(string path, string text)
    {
        var response = await AskAsync(path);

        Assert.Equal((400, text), (response.Status, response.Body));
    }

    [Theory]
    [Trait("Fact", "E-102")]
    [InlineData("/files/read?path=/nope", "")]
    [InlineData("/files/read?path=/master/log/deeper", "")]
    [InlineData("/files/browse?path=/master", "")]
    [InlineData("/files/download?path=/nope", "404 Not Found.")]
    public async Task A_request_for_a_missing_file_gets_404(string path, string text)
    {
        var response = await AskAsync(path);

        Assert.Equal((404, text), (response.Status, response.Body));
    }

    [Fact]
    public async Task The_master_log_can_be_downloaded_and_browsing_it_returns_an_empty_list()
    {
        var download = await AskAsync("/files/download?path=/master/log");
        var browse = await AskAsync("/files/browse?path=/master/log&jsonp=cb");
        var debug = await AskAsync("/files/debug");

        Assert.Equal("hello, wörld", download.Body);
        Assert.Equal("application/octet-stream", download.Header("Content-Type"));
        Assert.Equal(
            "attachment; filename=mock20240102.log", download.Header("Content-Disposition"));
        Assert.Equal("cb([])", browse.Body);
        var path = _folder.PathOf("mock.log").Replace(@"\", @"\\", StringComparison.Ordinal);
        Assert.Equal($$"""{"/master/log":"{{path}}"}""", debug.Body);
    }

    [Fact]
    [Trait("Fact", "E-106")]
    public async Task Reading_the_master_log_gets_404_without_a_log_file()
    {
        await using var master = await OwnMaster.StartAsync();

        var response = await RawConnection.AskAsync(
            master.Port, "GET", "/files/read?path=/master/log");

        Assert.Equal(404, response.Status);
    }

    private async Task<RawResponse> AskAsync(string path)
    {
        var response = await RawConnection.AskAsync(_master!.Port, "GET", path);
        return response with { Body = FromUtf8(response.Body) };
    }

    /// <summary>Decodes UTF-8 from a string in which the raw connection has stored each byte as one
    /// character.</summary>
    private static string FromUtf8(string bytes) =>
        System.Text.Encoding.UTF8.GetString(System.Text.Encoding.Latin1.GetBytes(bytes));
}
