using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Tests the project's style rules on size limits and vocabulary, as far as they can be
/// automated.</summary>
public sealed partial class TidyTests
{
    private const int ColumnsMax = 100;
    private const int LinesMax = 600;

    // It lies outside src, but is no test.
    private const string SampleFramework = "samples/csharp/Framework.cs";

    /// <summary>The files that may contain Mesos's old terms for agents, in wire strings only: one
    /// file for each layer.</summary>
    private static readonly string[] FilesWithOldWords =
    [
        "src/MesosMock.Simulation/WireNames.cs", "src/MesosMock.Server/Common/WireText.cs",
    ];

    [Fact]
    public void No_source_line_is_longer_than_a_hundred_columns() => Refuse(
        file => file.Lines.Index()
            .Where(line => line.Item.EnumerateRunes().Count() > ColumnsMax)
            .Select(line => $"{file.Path}:{line.Index + 1}"));

    [Fact]
    public void No_source_file_has_more_than_six_hundred_lines() => Refuse(
        file => file.Lines.Count > LinesMax
            ? [$"{file.Path}: {file.Lines.Count} lines"]
            : []);

    /// <summary>A file with several types may be named after their topic.</summary>
    [Fact]
    public void A_file_with_one_type_is_named_after_it() => Refuse(
        file => file.Types is [var only] && only != file.Name
            ? [$"{file.Path}: {only}"]
            : []);

    [Fact]
    public void Source_file_names_follow_the_naming_style_of_types() => Refuse(
        file => TypeName().IsMatch(file.Name) ? [] : [file.Path]);

    [Fact]
    public void Source_files_have_no_to_do_markers_and_no_regions() => Refuse(
        file => file.Path.EndsWith("Conventions/TidyTests.cs", StringComparison.Ordinal)
            ? []
            : Matching(
                file.Lines.Index().Select(line => (line.Index + 1, line.Item)), file, Refused()));

    /// <summary>Editors check this style rule and the next, but a build does not.</summary>
    [Fact]
    public void Using_lines_are_sorted_with_those_of_System_first() => Refuse(file =>
    {
        string[] names =
        [
            .. file.Lines.Select(line => UsingLine().Match(line).Groups[1].Value)
                .Where(name => name.Length > 0),
        ];
        var sorted = names.OrderBy(name => name.Split('.')[0] != "System")
            .ThenBy(name => name, StringComparer.OrdinalIgnoreCase);
        return names.SequenceEqual(sorted) ? [] : [file.Path];
    });

    [Fact]
    public void Source_code_accesses_members_without_the_this_qualifier() => Refuse(
        file => Matching(WithoutComments(file), file, ThisMember()));

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void No_product_code_nests_a_branch_or_assignment_inside_another_expression() => Refuse(
        file => file.IsTest ? [] : DenseStatements.Find(file));

    [Theory]
    [Trait(Tier.Name, Tier.Verdicts)]
    [InlineData("_ = marks > 0 ? line.Add(marks) : line;", true)]
    [InlineData("_ = isNew && seen.Add(id);", true)]
    [InlineData("(_view, _count) = (null, 0);", true)]
    [InlineData("var (low, high) = isWide ? (0, 9) : Range();", true)]
    [InlineData("var sign = x < 0 ? -1 : x > 0 ? 1 : 0;", true)]
    [InlineData("(low, high) = (high, low);", false)]
    [InlineData("var (low, high) = Range();", false)]
    [InlineData("_ = SendAsync(isLast ? end : next);", false)]
    public void The_style_scan_tells_a_statement_with_hidden_logic_from_a_plain_one(
        string statement, bool isDense)
    {
        var found = DenseStatements.Find(new SourceFile("Sample.cs", [statement]));

        Assert.Equal(isDense, found.Any());
    }

    [Fact]
    public void Tests_never_sleep() => Refuse(
        file => file.IsTest && file.Name != nameof(TidyTests) && file.Path != SampleFramework
            ? Matching(file.Code, file, Sleep())
            : []);

    /// <summary>Tests must not measure elapsed time, which is for benchmarks, and must use constant
    /// random seeds.</summary>
    [Fact]
    public void No_test_measures_elapsed_wall_clock_time() => Refuse(
        file => file.Path.Split('/')[1].EndsWith("Tests", StringComparison.Ordinal)
            && file.Name != nameof(TidyTests)
            ? Matching(file.Code, file, Measurement())
            : []);

    [Fact]
    public void The_legacy_term_for_agent_appears_only_in_the_wire_string_files() => Refuse(
        file => file.IsTest || FilesWithOldWords.Contains(file.Path)
            ? []
            : Matching(WithoutComments(file), file, OldWord()));

    [Fact]
    public void The_simulation_uses_no_system_clock_and_no_unseeded_randomness() => Refuse(
        file => file.Path.Split('/')[1]
            is "MesosMock.Simulation" or "MesosMock.Observing" or "MesosMock.Snapshots"
            ? Matching(file.Code, file, AmbientSource())
            : []);

    /// <summary>Users import one namespace for the test library, and so for the public types of the
    /// client, too.</summary>
    [Fact]
    public void A_namespace_consists_of_the_project_name_and_the_top_level_folder() => Refuse(
        file => file.Namespace is not { } declared
            || declared == file.ExpectedNamespace
            || (file.IsTest && declared == file.NamespaceOfPath)
            || (declared == "MesosMock.Testing" && file.HasPublicType)
            ? []
            : [$"{file.Path}: {declared}, not {file.ExpectedNamespace}"]);

    private static void Refuse(Func<SourceFile, IEnumerable<string>> findings)
    {
        Assert.NotEmpty(SourceTree.Files);
        var found = SourceTree.Files.SelectMany(findings).ToArray();
        Assert.True(found.Length == 0, string.Join('\n', found));
    }

    private static IEnumerable<string> Matching(
        IEnumerable<(int Number, string Text)> lines, SourceFile file, Regex pattern) =>
        lines.Where(line => pattern.IsMatch(line.Text))
            .Select(line => $"{file.Path}:{line.Number}: {line.Text.Trim()}");

    private static IEnumerable<(int Number, string Text)> WithoutComments(SourceFile file) =>
        file.Code.Select(line => (line.Number, LineComment().Replace(line.Text, "")));

    [GeneratedRegex("""^[A-Z][A-Za-z0-9]*$""")]
    private static partial Regex TypeName();

    [GeneratedRegex("""\b(TODO|FIXME)\b|^\s*#region""")]
    private static partial Regex Refused();

    [GeneratedRegex("""Thread\.Sleep|Task\.Delay\(\s*(\d|TimeSpan\.From)""")]
    private static partial Regex Sleep();

    [GeneratedRegex("""^using ([\w.]+);$""")]
    private static partial Regex UsingLine();

    [GeneratedRegex("""\bthis\.(_|[A-Z]\w*\b(?![(<]))""")]
    private static partial Regex ThisMember();

    [GeneratedRegex("""Stopwatch|Environment\.TickCount""")]
    private static partial Regex Measurement();

    [GeneratedRegex("slave", RegexOptions.IgnoreCase)]
    private static partial Regex OldWord();

    [GeneratedRegex(
        """DateTime(Offset)?\.(Utc)?Now|Stopwatch|Environment\.Tick|Random\.Shared"""
        + """|new Random\(|Guid\.NewGuid|TimeProvider""")]
    private static partial Regex AmbientSource();

    [GeneratedRegex("""\s//\s.*$""")]
    private static partial Regex LineComment();
}
