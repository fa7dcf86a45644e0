using System.Net.Sockets;
using System.Text;
using MesosMock.Client.Files;
using MesosMock.Scenarios.Supervision;

namespace MesosMock.EndToEndTests.Executable;

/// <summary>Tests what we use of .NET without its promise. If one fails after an upgrade, remove or
/// adapt the class after which it is named.</summary>
public sealed class RuntimeWorkaroundTests
{
    [LinuxFact(Linux.Files)]
    public async Task StreamPaths_tells_a_pipe_from_an_empty_file_while_FileInfo_cannot()
    {
        using var folder = new TemporaryFolder();
        var pipe = new FileInfo(folder.PathOf("pipe"));
        var file = new FileInfo(folder.PathOf("file"));
        await Programs.RunAsync(new("mkfifo", [pipe.FullName]));
        await File.WriteAllTextAsync(file.FullName, "");

        Assert.Equal(
            (file.Exists, file.Length, file.Attributes, file.UnixFileMode),
            (pipe.Exists, pipe.Length, pipe.Attributes, pipe.UnixFileMode));
        Assert.True(StreamPaths.IsStream(pipe.FullName));
        Assert.False(StreamPaths.IsStream(file.FullName));
        Assert.False(StreamPaths.IsStream(folder.Path));
    }

    /// <summary>The runtime reads the variable once, so this process cannot try it out.</summary>
    [LinuxFact(Linux.Processes)]
    public void SocketThreads_sets_a_variable_that_the_sockets_of_the_runtime_still_name()
    {
        var sockets = File.ReadAllBytes(typeof(Socket).Assembly.Location);

        var place = sockets.IndexOf(Encoding.Unicode.GetBytes(SocketThreads.InlineCompletions));

        Assert.NotEqual(-1, place);
    }
}
