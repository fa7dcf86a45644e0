using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>Keeps the framework's process, the secrets of tasks, real tasks and the mock's files
/// for its owner: the user who has started it, or a client with its token or a credential.
/// </summary>
internal static class OwnerGuard
{
    /// <summary>Masks the secrets of tasks for anybody but the owner.</summary>
    public static TaskSecrets TaskSecrets { get; } = new(TaskCommands.Mask);

    /// <summary>The first call for a connection may take some milliseconds, so ask only where the
    /// answer matters.</summary>
    public static bool IsOwner(this EndpointServices services, HttpContext context) =>
        services.ControlAccess.IsGrantedTo(context) || PeerUsers.Of(context) == PeerUser.Own;

    /// <summary>The control API's answer to anybody else; null for the owner.</summary>
    /// <param name="services">The services of the listener.</param>
    /// <param name="context">The request.</param>
    /// <param name="wish">What the client wants to do, such as <c>stop the mock</c>.</param>
    public static ControlAnswer? RefuseOthers(
        this EndpointServices services, HttpContext context, string wish) =>
        services.IsOwner(context)
            ? null
            : ControlAnswer.Refuse(StatusCodes.Status403Forbidden, PrivateParts.OnlyOwnerMay(wish));

    /// <summary>Runs a client's action. Only the owner's may reach a process or a file.</summary>
    public static async ValueTask<CallReply> ActAsync(
        this EndpointServices services, HttpContext context, string line)
    {
        // A changed ACCEPT would start a real task.
        if (services.Options.Cluster.RunsTasks
            && ChangesMessage(line)
            && !services.IsOwner(context))
        {
            return CallReply.Forbidden(PrivateParts.OnlyOwnerMay("change messages for real tasks"));
        }

        var isDenied = false;
        var reply = await services.Loop.PostAsync(new Command.Act(line), IsOfOwner);
        return isDenied && !reply.IsSuccess ? CallReply.Forbidden(reply.Body) : reply;

        bool IsOfOwner()
        {
            isDenied = !services.IsOwner(context);
            return !isDenied;
        }
    }

    /// <summary>An agent's reply to anybody else who reads its files; null if they may. Differs
    /// from Mesos: a real sandbox is private to the mock's user, and has the task's secrets.
    /// </summary>
    public static CallReply? RefuseSandboxes(this EndpointServices services, HttpContext context) =>
        services.Options.Cluster.RunsTasks && !services.IsOwner(context)
            ? CallReply.Forbidden(PrivateParts.OnlyOwnerMay("read the sandboxes of real tasks"))
            : null;

    /// <summary>Whether the journal may have parts that this client must not read.</summary>
    public static bool HidesJournalParts(this EndpointServices services, HttpContext context) =>
        services.Options.Cluster.RunsTasks && !services.IsOwner(context);

    private static bool ChangesMessage(string line)
    {
        ActionLineParser.Parse(line, out var parsed);
        return parsed is { Action.Info.Role: ActionRole.HeldMessage }
            && parsed.Arguments.Text(MessageActions.Json) is not null;
    }
}
