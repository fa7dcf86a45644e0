using System.Reflection;
using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Checks tests/FACTS.md against the tests that name its facts.</summary>
public sealed partial class FactsTests
{
    /// <summary>The number of Mesos facts in each family of tests/FACTS.md: scheduler calls,
    /// operator calls, other endpoints, and agents with containers and executors.</summary>
    private static readonly Dictionary<char, int> FactsMax = new()
    {
        ['S'] = 220,
        ['O'] = 145,
        ['E'] = 110,
        ['P'] = 163,
    };

    /// <summary>The families of facts of which every fact has its row in tests/FACTS.md.</summary>
    private const string Complete = "SOE";

    private static readonly string[] Statuses = ["proven", "differs", "absent", "exempt"];

    [Fact]
    public void Every_documented_Mesos_fact_has_exactly_one_row_in_the_fact_tables()
    {
        var rows = Rows().ToLookup(row => row.Fact);
        var wrong = FactsMax
            .SelectMany(family => Enumerable.Range(1, family.Value)
                .Select(number => $"{family.Key}-{number:000}"))
            .Where(fact => rows[fact].Count() != 1
                && (Complete.Contains(fact[0], StringComparison.Ordinal) || rows[fact].Any()))
            .Select(fact => $"{fact}: {rows[fact].Count()} rows");

        AssertNone(wrong);
    }

    [Fact]
    public void Every_documented_Mesos_fact_has_a_known_status_and_a_description() => AssertNone(
        Rows().Where(row => !Statuses.Contains(row.Status) || row.Sentence.Length == 0)
            .Select(row => $"{row.Fact}: status '{row.Status}', sentence '{row.Sentence}'"));

    [Fact]
    public void Every_Mesos_fact_documented_as_proven_is_cited_by_a_test()
    {
        var named = NamedFacts();

        AssertNone(Rows().Where(row => row.Status == "proven" && !named.Contains(row.Fact))
            .Select(row => $"{row.Fact} has no test: {row.Sentence}"));
    }

    [Fact]
    public void No_test_cites_a_Mesos_fact_that_is_undocumented_or_documented_as_absent()
    {
        var listed = Rows().ToLookup(row => row.Fact, row => row.Status);

        AssertNone(NamedFacts()
            .Where(fact => !listed.Contains(fact) || listed[fact].Contains("absent"))
            .Select(fact => $"{fact}: {string.Join(", ", listed[fact])}"));
    }

    private static void AssertNone(IEnumerable<string> findings)
    {
        var found = findings.ToArray();
        Assert.True(found.Length == 0, $"{found.Length}:\n{string.Join('\n', found)}");
    }

    private static IEnumerable<(string Fact, string Status, string Sentence)> Rows() =>
        File.ReadLines(Path.Combine(Checkout.Root, "tests", "FACTS.md"))
            .Select(line => Row().Match(line))
            .Where(match => match.Success)
            .Select(match => (
                match.Groups["fact"].Value,
                match.Groups["status"].Value.Trim(),
                match.Groups["sentence"].Value.Trim()));

    private static SortedSet<string> NamedFacts() =>
        new(
            FactsByReflection().Concat(FactsInOtherProjects()).Concat(FactsInStories()),
            StringComparer.Ordinal);

    private static IEnumerable<string> FactsByReflection() =>
        typeof(FactsTests).Assembly.GetTypes()
            .SelectMany(type => type
                .GetMembers(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
                    | BindingFlags.Static)
                .Prepend(type))
            .SelectMany(member => member.GetCustomAttributesData())
            .Where(attribute => attribute.AttributeType == typeof(TraitAttribute)
                && attribute.ConstructorArguments[0].Value is "Fact")
            .SelectMany(attribute => FactsIn((string)attribute.ConstructorArguments[1].Value!));

    /// <summary>The Mesos facts that other test projects cite. They are read from the sources,
    /// since this project does not reference those assemblies.</summary>
    private static IEnumerable<string> FactsInOtherProjects() =>
        SourceTree.Files
            .Where(file =>
                file.Path.Split('/')[1] is "MesosMock.EndToEndTests" or "MesosMock.SystemTests")
            .SelectMany(file => file.Lines)
            .SelectMany(line => FactTrait().Matches(line))
            .SelectMany(match => FactsIn(match.Groups["facts"].Value));

    /// <summary>The facts of tests/FACTS.md that transcripts cite, each right before the line that
    /// depends on it.</summary>
    private static IEnumerable<string> FactsInStories() =>
        Directory.GetFiles(
                Path.Combine(Checkout.Root, "tests", "MesosMock.Tests", "Transcripts"), "*.txt")
            .SelectMany(File.ReadLines)
            .Where(line => line.StartsWith("# Shows ", StringComparison.Ordinal))
            .SelectMany(FactsIn);

    /// <summary>Expands the fact ids in a test's trait, which may have lists and ranges: `S-046,
    /// S-060 to S-066`.</summary>
    private static IEnumerable<string> FactsIn(string text) =>
        from match in FactRange().Matches(text)
        let first = int.Parse(match.Groups["first"].Value)
        let last = match.Groups["last"] is { Success: true } end ? int.Parse(end.Value) : first
        from number in Enumerable.Range(first, last - first + 1)
        select $"{match.Groups["family"].Value}-{number:000}";

    [GeneratedRegex(
        """^\|\s*(?<fact>[SOEP]-\d{3})\s*\|(?<status>[^|]*)\|(?<sentence>.*)\|\s*$""")]
    private static partial Regex Row();

    [GeneratedRegex("Trait\\(\"Fact\",\\s*\"(?<facts>[^\"]+)\"\\)")]
    private static partial Regex FactTrait();

    [GeneratedRegex("""(?<family>[SOEP])-(?<first>\d{3})(\s+to\s+\k<family>-(?<last>\d{3}))?""")]
    private static partial Regex FactRange();
}
