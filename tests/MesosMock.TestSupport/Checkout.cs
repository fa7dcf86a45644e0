namespace MesosMock.TestSupport;

/// <summary>Locates the source checkout by searching upwards from the test assembly's
/// folder.</summary>
internal static class Checkout
{
    public static string Root { get; } = FindRoot();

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
