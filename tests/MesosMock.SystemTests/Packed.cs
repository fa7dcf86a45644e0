namespace MesosMock.SystemTests;

/// <summary>The packages that <c>.ci/run</c> has built with <c>packaging/make</c>.</summary>
internal static class Packed
{
    public static string? Folder => Environment.GetEnvironmentVariable("MESOSMOCK_PACKAGES");

    public static string? Sysroots => Environment.GetEnvironmentVariable("SYSROOTS");
}

/// <summary>A test of the native program's packages, which take minutes to make.</summary>
public sealed class FactAfterPackingAttribute : FactAttribute
{
    public FactAfterPackingAttribute()
    {
        if (Packed.Folder is null || Packed.Sysroots is null || MockProgram.Named is null)
        {
            Skip = "needs MESOSMOCK_PACKAGES, MESOSMOCK_PROGRAM and SYSROOTS, as .ci/run sets them";
        }
    }
}
