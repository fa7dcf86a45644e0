namespace MesosMock.SystemTests.Page;

/// <summary>Compares what the mock sends to the web page with the page's types.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OverviewTypeTests
{
    [TypeScriptFact]
    public Task A_real_overview_fits_the_types_of_the_web_page() => BrowserTests.RunAsync(
        "typing.mjs", ("MESOSMOCK_PROGRAM", Path.GetFullPath(MockProgram.Path)));
}

/// <summary>A test that needs the TypeScript compiler; see <see cref="FactWithAttribute"/>.
/// </summary>
public sealed class TypeScriptFactAttribute : FactAttribute
{
    public TypeScriptFactAttribute()
    {
        var folder = Path.Combine(Checkout.Root, "bindings");
        var mustRun = Installed.IsRequired || Path.Exists(Path.Combine(folder, "node_modules"));
        Skip = Installed.Missing(["node"])
            ?? (mustRun ? null : $"needs TypeScript: npm ci --prefix {folder}");
    }
}
