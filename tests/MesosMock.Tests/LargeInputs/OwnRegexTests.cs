using System.Reflection;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.LargeInputs;

/// <summary>The matching cost of each regular expression in src grows linearly with the input's
/// length.</summary>
public sealed class OwnRegexTests
{
    private const int TextsPerPattern = 200;
    private const int StepsMax = 1_000_000;

    // A large stack, since the step-counting regex matcher recurses for each character.
    private const int StackBytes = 64 << 20;

    private const BindingFlags AllMembers = BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Static | BindingFlags.Instance | BindingFlags.DeclaredOnly;

    // Skips the code generator's regexes: it reads only our own schema, during the build.
    private static IEnumerable<string> SourceLines => SourceTree.Files
        .Where(file => Regex.IsMatch(file.Path, @"^src/(?!MesosMock\.Protocol\.Generator/)"))
        .SelectMany(file => file.Lines);

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void Every_regex_in_the_product_is_source_generated_so_that_tests_can_find_it()
    {
        var builtAtRunTime = new Regex(@"new Regex\(|\bRegex\.[A-Z]\w+\(|\bRegex\?? \w+ =>? new");
        var declared = SourceLines.Count(
            line => line.Contains("[GeneratedRegex(", StringComparison.Ordinal));

        Assert.DoesNotContain(SourceLines, line => builtAtRunTime.IsMatch(line));
        Assert.Equal(declared, FindAll().Count());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public Task No_regular_expression_backtracks_without_a_bound() => Growth.AssertNoneAsync(
        from regex in FindAll()
        let text = FindCostlyText(regex.Pattern, regex.Options)
        where text is not null
        select $"{regex.Pattern}: {text}");

    [Theory]
    [Trait(Tier.Name, Tier.Fuzz)]
    [InlineData(@"\A(HTTP/[0-9.]+ .*\n(.*\S.*\n)*\r?\n)+")]
    [InlineData("^(a+)+$")]
    [InlineData("<title[^>]*>")]
    [InlineData(@"[;,\s]\s*[\w-]+\s*=")]
    [InlineData(@"secret\w*\s*[=:]")]
    [InlineData(@"\GSSL_\w+(=|(?<=ENV +\w+) +)")]
    public void The_backtracking_detector_finds_quadratic_and_exponential_regexes(string pattern) =>
        Assert.NotNull(FindCostlyText(pattern, RegexOptions.None));

    [Fact]
    [Trait(Tier.Name, Tier.Fuzz)]
    public void The_counting_matcher_agrees_with_the_real_one() => Assert.All(FindAll(), own =>
    {
        var random = new Random(1);
        var counting = new CountingRegex(own.Pattern, own.Options, random);
        var real = new Regex(own.Pattern, own.Options);
        for (var i = 0; i < 20; i++)
        {
            var text = GrowingText.From(counting.NextExample(), 5, random).Of(random.Next(3));
            Assert.True(real.IsMatch(text) == counting.Search(text, StepsMax).IsMatch, text);
        }
    });

    private static IEnumerable<GeneratedRegexAttribute> FindAll() =>
        from file in Directory.EnumerateFiles(AppContext.BaseDirectory, "*.dll")
        let name = Path.GetFileNameWithoutExtension(file)
        where name == "mesosmock" || Directory.Exists(Path.Combine(Checkout.Root, "src", name))
        from type in Assembly.Load(name).GetTypes()
        from member in type.GetMembers(AllMembers)
        from attribute in member.GetCustomAttributes<GeneratedRegexAttribute>()
        select attribute;

    private static GrowingText? FindCostlyText(string pattern, RegexOptions options)
    {
        var random = new Random(1);
        var regex = new CountingRegex(pattern, options, random);
        var texts = Enumerable.Range(0, TextsPerPattern)
            .Select(_ => GrowingText.From(regex.NextExample(), middleMax: 12, random))
            .Distinct();
        GrowingText? found = null;
        var thread = new Thread(Search, StackBytes);
        thread.Start();
        thread.Join();
        return found;

        // The larger input exceeds regex repetition limits such as {1,255}, below which the
        // matching cost may grow faster than linearly.
        void Search() => found = texts.FirstOrDefault(
            text => GrowsBy(2.3, text, count: 30) && GrowsBy(3, text, count: 400));

        bool GrowsBy(double factor, GrowingText text, int count)
        {
            var small = regex.Search(text.Of(count), StepsMax).Steps;
            var large = regex.Search(text.Of(2 * count), StepsMax).Steps;
            return large >= Math.Min(StepsMax, small * factor);
        }
    }
}
