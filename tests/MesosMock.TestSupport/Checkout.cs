namespace MesosMock.TestSupport;

/// <summary>Locates the source checkout by searching upwards from the test assembly's
/// folder.</summary>
internal static class Checkout
{
    public static string Root { get; } = FindRoot();

    /// <summary>The pages of the projects and folders in <c>src</c>, by their paths from
    /// <see cref="Root"/> with forward slashes.</summary>
    public static IEnumerable<string> SourcePages => Directory
        .EnumerateFiles(Path.Combine(Root, "src"), "README.md", SearchOption.AllDirectories)
        .Select(path => Path.GetRelativePath(Root, path).Replace('\\', '/'))
        .Where(path => path.Split('/')[2] is not ("bin" or "obj"));

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, "MesosMock.sln")))
        {
            folder = folder.Parent;
        }

        return folder?.FullName
            ?? throw new InvalidOperationException("MesosMock.sln is not above the test assembly");
    }
}
