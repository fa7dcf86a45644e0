using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Server;

/// <summary>What a reader who is not the mock's owner gets of a task.</summary>
public sealed class TaskSecretsTests
{
    private const string Task = """
        {"name":"web","task_id":{"value":"web-1"},"agent_id":{"value":"S0"},
        "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":0.5}}],
        "labels":{"labels":[{"key":"team","value":"shop"}]},"data":"BYTES",
        "command":{"value":"serve -p TEXT --port 80","arguments":["--token","TEXT"],
          "uris":[{"value":"https://TEXT@host/app.tgz"}],
          "environment":{"variables":[{"name":"DB_PASSWORD","value":"TEXT"},
            {"name":"B","type":"SECRET","secret":{"type":"VALUE","value":{"data":"BYTES"}}}]}},
        "check":{"type":"COMMAND","command":{"command":{"value":"true",
          "environment":{"variables":[{"name":"C","value":"TEXT"}]}}}},
        "container":{"type":"MESOS","mesos":{"image":{"type":"DOCKER","docker":{"name":"app",
          "credential":{"principal":"me","secret":"TEXT"},
          "config":{"type":"VALUE","value":{"data":"BYTES"}}}}}},
        "executor":{"executor_id":{"value":"e"},"data":"BYTES"}}
        """;

    [Fact]
    public void Each_secret_of_a_task_is_masked_and_all_else_stays()
    {
        var task = TaskWith("hunter2", "aHVudGVyMg==");

        var masked = OwnerGuard.TaskSecrets.MaskIn(task);

        Assert.Equal(WireText.Of(TaskWith("***", "Kioq")), WireText.Of(masked));
    }

    [Fact]
    public void A_command_that_is_too_long_to_be_searched_is_masked_whole()
    {
        var command = new CommandInfo { Value = string.Concat(Enumerable.Repeat("a=", 100_000)) };

        Assert.Equal("***", TaskCommands.Mask(command).Value);
    }

    private static TaskInfo TaskWith(string text, string bytes) =>
        WireText.Read<TaskInfo>(Task.Replace("TEXT", text).Replace("BYTES", bytes))!;
}
