using MesosMock.Server.Processes;

namespace MesosMock.EndToEndTests.RealTasks;

public sealed class ProcessGuardTests
{
    [LinuxFact(Linux.Processes)]
    public async Task The_guard_kills_its_sessions_but_not_one_that_it_has_forgotten()
    {
        var sleep = new ProgramLaunch("/bin/sleep", ["sleep", "600"], "/", []);
        int[] sessions = [Posix.Spawn(sleep), Posix.Spawn(sleep), Posix.Spawn(sleep)];
        var guard = new ProcessGuard($"UNUSED={Guid.NewGuid():N}");
        Assert.All(sessions, session => Assert.True(guard.TryAdd(session)));

        guard.Remove(sessions[1]);
        guard.Remove(sessions[1]);
        await guard.CleanUpAsync();

        // The first fatal signal decides how a process ends.
        Array.ForEach(sessions, session => Posix.Signal(session, Posix.SignalTerminate));
        Array.ForEach(sessions, session => Posix.Signal(session, Posix.SignalContinue));
        var statuses = await Task.WhenAll(sessions.Select(Posix.WaitAsync));
        Array.ForEach(sessions, session => Posix.Reap(session));
        Assert.Equal([Posix.SignalKill, Posix.SignalTerminate, Posix.SignalKill], statuses);
    }
}
