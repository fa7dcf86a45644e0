using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Terminal;

/// <summary>Tests how the console shows a lint finding about a framework's call.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class LintTerminalTests
{
    private const string Scheduler = "/api/v1/scheduler";
    private const string Json = "Content-Type: application/json";

    [FactWith("tmux")]
    public async Task The_Lint_pane_shows_a_call_without_its_stream_id_with_remedy_and_evidence()
    {
        await using var screen = await TmuxScreen.OpenAsync(width: 80, height: 24);
        await screen.StartMockAsync();
        using var stream = new RawConnection(screen.Url.Port);
        stream.Send("POST", Scheduler, """
            {"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"me","name":"a\u001b[2Jb"}}}
            """, Json, "Accept: application/json");
        var id = Regex.Match(
            await stream.ReadToAsync("heartbeat_interval_seconds"), "\"framework_id\":{.*?}");

        using var call = new RawConnection(screen.Url.Port);
        call.Send("POST", Scheduler, $$"""{"type":"REVIVE",{{id}}}""", Json);

        Assert.Equal(400, (await call.ReadResponseAsync()).Status);
        await screen.WaitForAsync("lint: 1 error");
        await screen.PressAsync("9");
        _ = await screen.WaitForMatchAsync(
            @"(?s)error +CALL-STREAM-ID +a·\[2Jb +REVIVE.*remedy: Take Mesos-Stream-Id");
        await screen.PressAsync("x", "c");
        _ = await screen.WaitForMatchAsync("(?s)8 Timeline.*▸[^\n]* call [^\n]*REVIVE");
    }
}
