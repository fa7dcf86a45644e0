namespace MesosMock.Hosting;

/// <summary>The files that are part of the executable.</summary>
internal static class EmbeddedFiles
{
    public static byte[] Read(string name) => TextFile.ReadEmbedded(typeof(EmbeddedFiles), name);
}
