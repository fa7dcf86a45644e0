using System.IO.Compression;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace MesosMock.Tests.Released;

/// <summary>The public types of the newest released package, which has those of all earlier
/// ones. Their names must stay.</summary>
internal static class ReleasedTypes
{
    private static readonly HashSet<string> Names = Read();

    public static bool Contains(string ns, string name) => Names.Contains($"{ns}.{name}");

    private static HashSet<string> Read()
    {
        using var package = ZipFile.OpenRead(ReleasedFiles.PackageOf(ReleasedFiles.Cumulative));

        return package.Entries
            .Where(entry => entry.Name.EndsWith(".dll", StringComparison.Ordinal))
            .SelectMany(PublicTypes)
            .ToHashSet(StringComparer.Ordinal);
    }

    private static string[] PublicTypes(ZipArchiveEntry entry)
    {
        // Copies the assembly to memory, since its reader must seek, which a compressed stream
        // cannot.
        using var content = new MemoryStream();
        using (var compressed = entry.Open())
        {
            compressed.CopyTo(content);
        }

        content.Position = 0;
        using var assembly = new PEReader(content);
        var metadata = assembly.GetMetadataReader();

        return
        [
            .. metadata.TypeDefinitions.Select(metadata.GetTypeDefinition)
                .Where(type => (type.Attributes & TypeAttributes.VisibilityMask)
                    == TypeAttributes.Public)
                .Select(type => $"{metadata.GetString(type.Namespace)}."
                    + metadata.GetString(type.Name).Split('`')[0]),
        ];
    }
}
