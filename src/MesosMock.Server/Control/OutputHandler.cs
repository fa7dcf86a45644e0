using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The control API route <c>output</c>, which returns the output of a real task.</summary>
internal sealed class OutputHandler(EndpointServices services)
{
    public async Task<ControlAnswer?> ReadAsync(HttpContext context)
    {
        var query = RequestQuery.Of(context);
        if (query["task"] is not { Length: > 0 } task)
        {
            return ControlAnswer.BadRequest("task is missing; give the whole id of a task");
        }

        var output = await TaskOutputs.ReadAsync(services.Loop, query["framework"], task);
        if (output is null)
        {
            var error = services.Options.Cluster.RunsTasks
                ? $"no real task with the id {task} was started"
                : "all tasks are simulated; real tasks need --run-tasks";
            return ControlAnswer.Refuse(StatusCodes.Status404NotFound, error);
        }

        var refusal = services.RefuseOthers(context, "read the output of real tasks");
        return refusal ?? ControlAnswer.Create(json =>
        {
            json.WriteString("sandbox"u8, output.Sandbox);
            json.WriteString("stdout"u8, output.Stdout);
            json.WriteString("stderr"u8, output.Stderr);
        });
    }
}
