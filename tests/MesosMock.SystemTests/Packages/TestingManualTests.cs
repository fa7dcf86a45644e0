using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Packages;

/// <summary>Follows docs/guides/DOTNET.md as a new user would, by copying its code blocks into an
/// empty folder.</summary>
[Collection(PackedLibrary.Users)]
[Trait(Tier.Name, Tier.Packages)]
public sealed partial class TestingManualTests(PackedLibrary library)
{
    private static readonly CodeBlock[] Commands =
        ReaderFolder.BlocksOf(nameof(TestingManualTests), "sh");

    private static readonly CodeBlock[] Code =
        ReaderFolder.BlocksOf(nameof(TestingManualTests), "csharp");

    [Theory]
    [InlineData("xunit", "[Fact]", "")]
    [InlineData("nunit", "[Test]", "")]
    [InlineData("mstest", "[TestMethod]", "[TestClass]")]
    public async Task The_tests_of_the_page_pass_and_a_failure_is_repeated_by_its_line(
        string template, string attribute, string ofClass)
    {
        using var reader = new ReaderFolder { Library = library };
        await reader.TypeAsync(
            Commands[0].Text.Replace("new xunit", $"new {template}", StringComparison.Ordinal));
        var blocks = template == "xunit" ? Code : Code[..1];
        foreach (var block in blocks)
        {
            var code = WithAttributes(block.Text, attribute, ofClass);
            reader.Save($"Line{block.Line}.cs", WithPatience(code));
        }

        File.Copy(
            Path.Combine(Checkout.Root, "samples", "python", "framework.py"),
            Path.Combine(reader.Current, "framework.py"));
        var scenario = ReaderFolder.BlocksOf(nameof(TestingManualTests), "toml")[0].Text;
        reader.Save("agent-gone.toml", scenario);
        reader.Save("Failing.cs", FailingTest(attribute, ofClass));
        var isLeftOut = template == "xunit" && Installed.Missing(["python3"]) is not null;
        var broken = new BrokenFrameworks(reader);
        if (template == "xunit" && !isLeftOut)
        {
            broken.AddTestsOfManual([.. Code.Select(block => WithPatience(block.Text))], scenario);
            broken.AddTestsOfKeepAlive();
        }

        // The tests mostly wait, so all run at once.
        var filter = isLeftOut ? "--filter FullyQualifiedName!~OwnFramework" : "";
        var (_, all) = await reader.TryAsync(
            $"dotnet test {filter} -- xUnit.MaxParallelThreads=12");
        Assert.True(Repeat().IsMatch(all), all);
        await reader.TypeAsync("cd ..");
        var repeat = Repeat().Match(all).Groups[1].Value;
        var (_, again) = await reader.TryAsync($"{repeat} --no-build");

        // The project template has a test of its own, too.
        Assert.NotEmpty(blocks);
        broken.AssertEachFailed(all);
        AssertCounts(all, failed: 1 + broken.Count, passed: blocks.Length + (isLeftOut ? 0 : 1));
        AssertCounts(again, failed: 1, passed: 0);
        Assert.Equal(Seed().Match(all).Value, Seed().Match(again).Value);
        Assert.Matches(Seed(), again);
    }

    private static void AssertCounts(string output, int failed, int passed) => Assert.True(
        Regex.IsMatch(output, $@"Failed: +{failed}, Passed: +{passed},"), output);

    /// <summary>Adapts xunit test code to NUnit or MSTest, as the manual describes.</summary>
    private static string WithAttributes(string code, string attribute, string ofClass) => code
        .Replace("[Fact]", attribute, StringComparison.Ordinal)
        .Replace("public class", $"{ofClass}public class", StringComparison.Ordinal);

    /// <summary>Lengthens the timeouts in the code, since the computer may be busy with many other
    /// tests.</summary>
    private static string WithPatience(string code) => code.Replace(
        "LikeMesos = true",
        "LikeMesos = true, Timeout = TimeSpan.FromMinutes(2)",
        StringComparison.Ordinal);

    private static string FailingTest(string attribute, string ofClass) => $$"""
        using MesosMock.Testing;

        namespace Of.A.Reader;

        {{ofClass}}
        public class Failing
        {
            {{attribute}}
            public async Task With_a_random_seed()
            {
                await using var cluster = await MockCluster.StartAsync(
                    new() { Seed = (ulong)Random.Shared.NextInt64(), JournalFolder = "." });
                await cluster.ExpectCallAsync("SUBSCRIBE", within: TimeSpan.FromMilliseconds(1));
            }
        }
        """;

    [GeneratedRegex(@"repeat: +(dotnet test [^\r\n]*With_a_random_seed[^\r\n]*)")]
    private static partial Regex Repeat();

    // Matches the random seed in the output; the other tests have fixed seeds of one digit.
    [GeneratedRegex(@"seed \d\d+\)")]
    private static partial Regex Seed();
}
