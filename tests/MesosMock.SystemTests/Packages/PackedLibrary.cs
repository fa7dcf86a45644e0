using MesosMock.Snapshots.Transfer;

namespace MesosMock.SystemTests.Packages;

/// <summary>The test library, packed once from the build output for all tests that need
/// it.</summary>
public sealed class PackedLibrary : IAsyncLifetime, IDisposable
{
    /// <summary>The collection of the tests that use the packed library.</summary>
    public const string Users = "packed library";

    /// <summary>A unique version that is not a prerelease, which NuGet would skip.</summary>
    public static readonly string Version = $"{ProgramVersion.Text}.{Environment.ProcessId}";

    private readonly PackageFolder _folder = new();

    /// <summary>The path of the test library's NuGet package.</summary>
    public string File => Path.Combine(_folder.Path, $"MesosMock.Testing.{Version}.nupkg");

    public Task InitializeAsync() => _folder.RunAsync(
        "dotnet", "pack", Path.Combine(Checkout.Root, "src", "MesosMock.Testing"), "--no-build",
        "-c", PackageFolder.Configuration, "-o", _folder.Path, $"-p:PackageVersion={Version}");

    public void CopyTo(string feed) => System.IO.File.Copy(
        File, Path.Combine(Directory.CreateDirectory(feed).FullName, Path.GetFileName(File)));

    public Task DisposeAsync() => Task.CompletedTask;

    /// <summary>Also removes the package from the machine's cache, where restores have put
    /// it.</summary>
    public void Dispose()
    {
        _folder.Dispose();
        var restored = Path.Combine(PackageFolder.MachineCache, "mesosmock.testing", Version);
        if (Directory.Exists(restored))
        {
            Directory.Delete(restored, recursive: true);
        }
    }
}

[CollectionDefinition(PackedLibrary.Users)]
public sealed class PackedLibraryUsers : ICollectionFixture<PackedLibrary>;
