namespace MesosMock.CommandLine;

/// <summary>Identifies this build, for bug reports.</summary>
internal static class ProgramBuild
{
    private const int CommitDigits = 7;

    /// <summary>The program, its version, and the commit if the build knew it.</summary>
    public static string Text => Describe(ReadCommit());

    /// <summary>Describes the build for a given commit; null stands for sources without a
    /// history.</summary>
    public static string Describe(string? commit)
    {
        var version = $"{CommandLineProgram.Name} {ProgramVersion.Text}";
        if (commit is null)
        {
            return version;
        }

        return $"{version} ({commit[..Math.Min(commit.Length, CommitDigits)]})";
    }

    private static string? ReadCommit()
    {
        using var resource = typeof(ProgramBuild).Assembly.GetManifestResourceStream("commit");
        if (resource is null)
        {
            return null;
        }

        using var reader = new StreamReader(resource);
        return reader.ReadLine();
    }
}
