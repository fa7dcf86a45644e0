using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Loop;

/// <summary>
/// One run of a master's process. A request belongs to the run that received its headers, and no
/// other run answers it: a master that loses leadership exits (src/master/master.cpp,
/// lostCandidacy).
/// </summary>
internal sealed class MasterLifetime
{
    private readonly TaskCompletionSource _ended =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The placeholder reply for a request whose master stopped before handling it. It is
    /// never sent.</summary>
    public static CallReply NoAnswer { get; } =
        new(StatusCodes.Status503ServiceUnavailable, "", new ReplyContent.Spoilt(ReplySpoil.Reset));

    public Task Ended => _ended.Task;

    public bool IsOver => Ended.IsCompleted;

    /// <returns>Null for a request to an agent or to the control API.</returns>
    public static MasterLifetime? Of(HttpContext context) => context.Features.Get<MasterLifetime>();

    /// <summary>Breaks the connection of a request whose master has ended. Call it after each wait.
    /// </summary>
    /// <returns>Whether the master has ended.</returns>
    public static bool AbortIfOver(HttpContext context)
    {
        if (Of(context) is not { IsOver: true })
        {
            return false;
        }

        context.Abort();
        return true;
    }

    public void End() => _ended.SetResult();
}
