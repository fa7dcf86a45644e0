using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Users copy the bindings from the checkout, too, so the version must stand in their
/// sources. <c>MESOSMOCK_REWRITE=1</c> writes that of <c>Directory.Build.props</c> there.</summary>
public sealed partial class BindingVersionTests
{
    [Theory]
    [InlineData("python/mesosmock/__init__.py")]
    [InlineData("node/index.js")]
    [InlineData("go/mesosmock.go")]
    [InlineData("java/RecoveryTest.java")]
    public void Each_binding_has_the_version_of_the_program(string file)
    {
        var path = Path.Combine(Checkout.Root, "bindings", file);
        Golden.Rewrite(path, OwnVersion().Replace(File.ReadAllText(path), ProgramVersion.Text));

        var version = Assert.Single(OwnVersion().Matches(File.ReadAllText(path))).Value;

        Assert.True(
            version == ProgramVersion.Text,
            $"{file} has the version {version}; {Golden.RewriteVariable}=1 renews it");
    }

    [GeneratedRegex("""(?<=(VERSION|ownVersion) = ")[^"]+""")]
    private static partial Regex OwnVersion();
}
