using System.Text;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>Traffic shows and repeats a request as it was sent.</summary>
public sealed class CurlCommandTests
{
    private const string Body = """{"type":"REVIVE","frameworkId":"it's"}""";

    private static readonly TrafficRecord Sent = new()
    {
        IsCall = true,
        Method = "POST",
        Path = "/a b",
        Target = "/a%20b?c=1&d",
        Headers = [new("Content-Type", "application/json; charset=utf-8"), new("Host", "h")],
        Body = Encoding.UTF8.GetBytes(Body),
        Size = Body.Length,
        Message = new TrafficMessage.OfScheduler(new Call { Type = CallType.Revive }),
    };

    [Fact]
    public void The_JSON_of_a_call_has_the_fields_that_the_master_ignored()
    {
        Assert.Equal(Body, TrafficTexts.Json(Sent));
        Assert.Equal("""{"type":"REVIVE"}""", TrafficTexts.Json(Sent with { Size = 20_000 }));
    }

    [Fact]
    public void Curl_repeats_the_method_the_target_the_headers_and_the_body() => Assert.Equal(
        """
        curl -sS -N -X GET 'http://h/a%20b?c=1&d' \
          -H 'Content-Type: application/json; charset=utf-8' \
          --data-raw '{"type":"REVIVE","frameworkId":"it'\''s"}'
        """.ReplaceLineEndings("\n"),
        Curl(Sent with { Method = "GET" }));

    [Fact]
    public void Curl_adds_no_Content_Type_that_the_request_lacked()
    {
        Assert.Contains("-H Content-Type: ", Curl(Sent with { Headers = [] }));
        Assert.DoesNotContain("-H Content-Type: ", Curl(Sent));
    }

    [Fact]
    public void Curl_has_only_visible_characters_and_reads_no_file()
    {
        var hostile = Sent with
        {
            Target = "/../\e[2J$(id)",
            Headers = [new("X", "\e]0;'"), new("@/etc/passwd", "")],
            Body = new byte[] { 0x10, 0, 0x1B, (byte)'\'' },
            Size = 4,
        };

        var curl = Curl(hostile);

        Assert.StartsWith(@"printf %b '\0020\0000\0033\0047' |", curl);
        Assert.Contains("--path-as-is --globoff ", curl);
        Assert.EndsWith("--data-binary @-", curl);
        Assert.DoesNotContain("passwd", curl);
        Assert.Matches(@"\A[ -~\n]+\z", curl);
    }

    [Fact]
    public void A_body_that_may_not_fit_into_a_command_line_of_Windows_is_piped()
    {
        var text = new string('"', 16_000);

        var curl = Curl(Sent with { Body = Encoding.UTF8.GetBytes(text), Size = text.Length });

        Assert.StartsWith($"printf %s '{text}' |\ncurl ", curl);
        Assert.EndsWith("--data-binary @-", curl);
    }

    [Fact]
    public void A_body_that_was_not_read_is_shown_with_its_size()
    {
        var unread = Sent with { Body = default, Size = 80, Message = null };

        Assert.Equal("(not read)", RefusedCall.TypeOf(unread));
        Assert.Equal("(no body)", RefusedCall.TypeOf(unread with { Size = 0 }));
        Assert.Equal($"{Curl(unread)}\n\nthe body of 80 bytes was not read", Shown(unread));
    }

    [Fact]
    public void The_page_says_that_credentials_must_be_filled_in()
    {
        var call = Sent with { Headers = [new("Authorization", "Basic ***"), new("`id`", "***")] };

        Assert.Equal(
            $"{Curl(call)}\n\nfill in the masked headers: Traffic does not keep secrets",
            Shown(call));
        Assert.Equal(Curl(Sent), Shown(Sent));
    }

    private static string Shown(TrafficRecord record) =>
        new CurlCommand(isForPowerShell: false).WithNotes(record, "http://h");

    private static string Curl(TrafficRecord record) =>
        new CurlCommand(isForPowerShell: false).Of(record, "http://h");
}
