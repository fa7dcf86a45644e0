namespace MesosMock.EndToEndTests.Samples;

/// <summary>A folder outside the checkout, with copies of its files; gone after the test.</summary>
internal sealed class ScratchFolder : IDisposable
{
    public ScratchFolder(params string[] files)
    {
        foreach (var file in files)
        {
            File.Copy(
                System.IO.Path.Combine(Pages.Root, file),
                System.IO.Path.Combine(Path, System.IO.Path.GetFileName(file)));
        }
    }

    public string Path { get; } = Directory.CreateTempSubdirectory("mesosmock-sample-").FullName;

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
