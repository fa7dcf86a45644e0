namespace MesosMock.CommandLine;

/// <summary>Identifies this build, for bug reports.</summary>
internal static class ProgramBuild
{
    /// <summary>The program, its version, and the commit if the build knew it.</summary>
    public static string Text => Describe(SourceCommit.Text);

    /// <summary>Describes the build for a given commit; null stands for sources without a
    /// history.</summary>
    public static string Describe(string? commit)
    {
        var version = $"{CommandLineProgram.Name} {ProgramVersion.Text}";
        return commit is null ? version : $"{version} ({commit})";
    }
}
