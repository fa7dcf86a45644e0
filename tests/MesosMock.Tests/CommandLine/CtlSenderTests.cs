using System.Net.Sockets;
using System.Text.Json.Nodes;
using MesosMock.Testing;

namespace MesosMock.Tests.CommandLine;

/// <summary>Tests <c>ctl wait</c> against a mock that does not listen yet.</summary>
public sealed class CtlSenderTests : IDisposable
{
    private const string Wait = "wait call(SUBSCRIBE)";

    private readonly LateMock _mock = new();
    private readonly ControlClient _client;
    private readonly CtlSender _sender;

    public CtlSenderTests()
    {
        _client = new(new("http://mock"), _mock);
        _sender = new(_client, new HurriedClock());
    }

    [Theory]
    [InlineData("", 29.5, 0)]
    [InlineData(" --timeout 2", 1.5, 0)]
    [InlineData(" --timeout 1m --after 7", 59.5, 7)]
    public async Task A_ctl_wait_passes_the_rest_of_its_timeout_to_a_mock_that_starts_late(
        string options, double secondsLeft, int after)
    {
        _mock.Refusals = 5;

        var echo = JsonNode.Parse((await SendAsync(Wait + options)).Text);

        Assert.Equal(secondsLeft, (double?)echo?["timeout"]);
        Assert.Equal(after, (int?)echo?["after"]);
    }

    [Theory]
    [InlineData("wait steady", null)]
    [InlineData("wait steady --timeout 2", 1.5)]
    public async Task By_default_ctl_wait_steady_sends_no_timeout_even_if_the_mock_starts_late(
        string line, double? seconds)
    {
        _mock.Refusals = 5;

        var echo = JsonNode.Parse((await SendAsync(line)).Text);

        Assert.Equal(seconds, (double?)echo?["timeout"]);
    }

    [Fact]
    public async Task A_ctl_wait_gives_up_after_its_timeout_if_the_mock_never_starts()
    {
        _mock.Refusals = 11;

        var error = await Assert.ThrowsAsync<HttpRequestException>(
            () => SendAsync($"{Wait} --timeout 1s"));

        Assert.Equal("nothing began to listen there within 1s", error.Message);
    }

    [Fact]
    public async Task A_ctl_action_fails_at_once_if_the_mock_is_not_listening_yet()
    {
        _mock.Refusals = 1;

        await Assert.ThrowsAsync<HttpRequestException>(() => SendAsync("heal"));
    }

    [Fact]
    public async Task A_ctl_wait_does_not_retry_if_a_mock_that_answered_before_has_stopped()
    {
        await SendAsync(Wait);
        _mock.Refusals = 1;

        await Assert.ThrowsAsync<HttpRequestException>(() => SendAsync(Wait));
    }

    public void Dispose()
    {
        _client.Dispose();
        _mock.Dispose();
    }

    private Task<ControlResponse> SendAsync(string line) =>
        _sender.SendAsync(CtlRequest.FromLine(line), CancellationToken.None);

    /// <summary>A fake clock on which every delay completes at once.</summary>
    private sealed class HurriedClock : FakeTimeProvider
    {
        public override ITimer CreateTimer(
            TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            Advance(dueTime);
            return timer;
        }
    }

    /// <summary>A fake mock that starts late: it refuses the first connections, and then echoes
    /// each request's body.</summary>
    private sealed class LateMock : HttpMessageHandler
    {
        public int Refusals { get; set; }

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (Refusals == 0)
            {
                var body = await request.Content!.ReadAsStringAsync(cancellationToken);
                return new HttpResponseMessage { Content = new StringContent(body) };
            }

            Refusals--;
            throw new HttpRequestException(
                "refused", new SocketException((int)SocketError.ConnectionRefused));
        }
    }
}
