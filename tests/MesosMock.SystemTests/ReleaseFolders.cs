namespace MesosMock.SystemTests;

/// <summary>The folders of <c>tests/Released</c>.</summary>
internal static class ReleaseFolders
{
    /// <summary>The release folders that have a subfolder of this name; at least one.</summary>
    public static string[] With(string name)
    {
        var all = Directory.GetDirectories(Path.Combine(Checkout.Root, "tests", "Released"));
        string[] found = [.. all.Where(one => Directory.Exists(Path.Combine(one, name))).Order()];
        Assert.NotEmpty(found);
        return found;
    }
}
