using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Sends requests to the control API as they are given, also those that the product's
/// client cannot send.</summary>
internal sealed class RawControl(int port) : IDisposable
{
    private readonly HttpClient _http = new()
    {
        BaseAddress = new Uri($"http://127.0.0.1:{port}/mesosmock/v1/"),

        // Longer than any wait in a test, so that a failed wait reports what is missing.
        Timeout = Patience.Max * 1.5,
    };

    public async Task<(int Status, JsonElement Body)> PostAsync(
        string path, string body, string contentType = "application/json", string? host = null)
    {
        var content = new ByteArrayContent(Encoding.UTF8.GetBytes(body));
        content.Headers.ContentType = MediaTypeHeaderValue.Parse(contentType);
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = content };
        request.Headers.Host = host;
        return await SendAsync(request);
    }

    public Task<(int Status, JsonElement Body)> ActAsync(string line) =>
        PostAsync("actions", JsonSerializer.Serialize(new { action = line }));

    /// <summary>Runs actions that must succeed.</summary>
    public async Task DoAsync(params string[] lines)
    {
        foreach (var line in lines)
        {
            var (status, body) = await ActAsync(line);
            Assert.True(status == 200, $"{line}: {body}");
        }
    }

    /// <summary>Waits until a wait expression holds, counting from the journal's start, and fails
    /// otherwise.</summary>
    public async Task WaitAsync(string expr)
    {
        var (status, body) = await PostAsync(
            "wait",
            JsonSerializer.Serialize(new { expr, after = 0, timeout = Patience.Max.TotalSeconds }));
        Assert.True(status == 200, $"{expr}: {body}");
    }

    public Task<(int Status, JsonElement Body)> GetAsync(string path) =>
        SendAsync(new HttpRequestMessage(HttpMethod.Get, path));

    public async Task<(string? Type, string Text)> ReadAsync(string path)
    {
        using var response = await _http.GetAsync(new Uri(path, UriKind.Relative));
        return (
            response.Content.Headers.ContentType?.ToString(),
            await response.Content.ReadAsStringAsync());
    }

    public async Task<Stream> StreamAsync(string path, string? lastSeen = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        if (lastSeen is not null)
        {
            request.Headers.Add("Last-Event-ID", lastSeen);
        }

        var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        return await response.Content.ReadAsStreamAsync();
    }

    public void Dispose() => _http.Dispose();

    private async Task<(int Status, JsonElement Body)> SendAsync(HttpRequestMessage request)
    {
        using var response = await _http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        using var document = JsonDocument.Parse(text.Length == 0 ? "{}" : text);
        return ((int)response.StatusCode, document.RootElement.Clone());
    }
}
