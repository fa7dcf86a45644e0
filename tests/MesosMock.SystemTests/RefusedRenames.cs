namespace MesosMock.SystemTests;

/// <summary>Runs a program so that every other rename of each thread is refused.</summary>
internal static class RefusedRenames
{
    /// <summary>Is in each line that reports a refusal.</summary>
    public const string Mark = "(INJECTED)";

    public static string[] Command { get; } =
    [
        "strace", "-fqq", "--seccomp-bpf", "--signal=none", "--trace=/^rename",
        "--inject=/^rename:error=EACCES:when=1+2",
    ];
}
