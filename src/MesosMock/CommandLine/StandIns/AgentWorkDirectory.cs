using MesosMock.Simulation;
using MesosMock.Simulation.Agents;

namespace MesosMock.CommandLine;

/// <summary>
/// Keeps an agent's id where Mesos does (src/slave/paths.cpp), since suites remove the link
/// <c>latest</c>, or the whole directory, to get a new agent.
/// </summary>
/// <param name="root">The value of <c>--work_dir</c>.</param>
internal sealed class AgentWorkDirectory(string root)
{
    private readonly string _agents =
        Path.Combine(Path.GetFullPath(root), "meta", WireNames.Agents);

    private string Latest => Path.Combine(_agents, "latest");

    /// <exception cref="IOException">The work directory holds a real agent's state.</exception>
    public SavedAgentState Read()
    {
        if (Directory.Exists(Latest) && Directory.EnumerateFileSystemEntries(Latest).Any())
        {
            throw new IOException($"--work_dir: {root} is that of a real agent; name another");
        }

        var id = Path.GetFileName(new FileInfo(Latest).LinkTarget);
        if (id is null && File.Exists(Latest))
        {
            throw new IOException($"--work_dir: {Latest} is no link, and stays as it is");
        }

        return new SavedAgentState(Directory.Exists(_agents), id);
    }

    public void Save(string id)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_agents, Path.GetFileName(id)));
        Forget();
        File.CreateSymbolicLink(Latest, folder.FullName);
    }

    public void Forget() => UserFile.DeleteLink(Latest);
}
