namespace MesosMock.Server.Processes;

/// <summary>
/// A temporary folder that only this user can read. It is made when it is first needed.
/// </summary>
internal sealed class PrivateFolder : IDisposable
{
    private readonly Lazy<DirectoryInfo> _folder = new(Create);

    /// <summary>The full path of a file in the folder.</summary>
    /// <exception cref="IOException">The folder cannot be made.</exception>
    public string PathOf(string name) => Path.Combine(_folder.Value.FullName, name);

    /// <summary>Writes a file.</summary>
    /// <returns>The file's full path.</returns>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public string Write(string name, string text)
    {
        var path = PathOf(name);
        File.WriteAllText(path, text);
        return path;
    }

    /// <summary>Removes the folder and its files.</summary>
    public void Dispose()
    {
        try
        {
            if (_folder.IsValueCreated)
            {
                // A framework had access to the folder, and may have replaced it with a link.
                var folder = _folder.Value;
                var parent = folder.Parent!.FullName; // it lies in the temporary folder
                var path = Path.Combine(Posix.RealPath(parent) ?? parent, folder.Name);
                FolderRemoval.Delete(path, root: path);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A failed deletion is ignored: the folder is already gone, or is left in the system's
            // temporary directory.
        }
    }

    private static DirectoryInfo Create()
    {
        try
        {
            return Directory.CreateTempSubdirectory("mesosmock-");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new IOException(
                $"no temporary folder can be made in {Path.GetTempPath()}; "
                    + "name another place with TMPDIR",
                error);
        }
    }
}
