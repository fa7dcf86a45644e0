using System.Text;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Server;

public sealed class CallReaderTests
{
    [Theory]
    [InlineData("null", true)]
    [InlineData("7", true)]
    [InlineData("\"AAAA\"", true)]
    [InlineData("\"not-base-64!\"", true)]
    [InlineData("a uuid without quotes", false)]
    public void The_refusal_of_an_ACKNOWLEDGE_call_says_whether_the_uuid_is_its_cause(
        string uuid, bool isAboutUuid)
    {
        var body = Encoding.UTF8.GetBytes($$"""
            {"type":"ACKNOWLEDGE","framework_id":{"value":"F"},
             "acknowledge":{"agent_id":{"value":"S"},"task_id":{"value":"t"},"uuid":{{uuid}} } }
            """);

        var (_, refusal) = CallReader.Parse<Call>(
            body, WireFormat.Json, call => CallValidation.Validate(call), prefix: "");

        Assert.Equal(400, refusal.Status);
        Assert.Equal(isAboutUuid, refusal.Content is ReplyContent.InvalidUuid);
    }
}
