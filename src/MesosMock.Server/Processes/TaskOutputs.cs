using System.Text;

namespace MesosMock.Server.Processes;

/// <summary>Reads the tail of the output of real tasks.</summary>
internal static class TaskOutputs
{
    /// <summary>The most bytes that are read from the end of a task's stdout or stderr.</summary>
    public const int BytesMax = 64 * 1024;

    /// <summary>Finds the newest real task with the given id.</summary>
    /// <param name="loop">The cluster.</param>
    /// <param name="framework">The ID or name of the task's framework; null for any.</param>
    /// <param name="task">The task's ID.</param>
    /// <returns>Null if there is no such task with a sandbox.</returns>
    public static async Task<TaskOutput?> ReadAsync(
        ClusterLoop loop, string? framework, string task)
    {
        var sandbox = await loop
            .ReadAsync(cluster => cluster.Simulator.RealTasks?.FindSandbox(framework, task))
            .ConfigureAwait(false);
        if (sandbox is null || loop.Processes is null)
        {
            return null;
        }

        var stdout = loop.Processes.Directory.Resolve($"{sandbox}/stdout");
        var stderr = loop.Processes.Directory.Resolve($"{sandbox}/stderr");
        return new TaskOutput(sandbox, ReadEnd(stdout), ReadEnd(stderr));
    }

    /// <summary>The last line of a sandbox's stderr, for the log; empty if there is none.</summary>
    public static string ReadLastError(WorkDirectory directory, string sandbox, Secrets secrets)
    {
        const int LengthMax = 200;
        var errors = ReadEnd(directory.Resolve($"{sandbox}/stderr"));
        var line = secrets.MaskOutput(TaskOutput.LinesOf(errors).LastOrDefault("").Trim());
        return string.Concat(line.EnumerateRunes().Take(LengthMax));
    }

    private static string ReadEnd(string? path)
    {
        try
        {
            using var file = path is null ? Stream.Null : WorkDirectory.OpenRegular(path);
            var bytes = new byte[Math.Min(file.Length, BytesMax)];
            file.Position = Math.Max(0, file.Length - bytes.Length);
            var count = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
            return Encoding.UTF8.GetString(bytes, 0, count);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The task has deleted or protected the file.
            return "";
        }
    }
}
