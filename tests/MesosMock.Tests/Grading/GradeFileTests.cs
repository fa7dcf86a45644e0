namespace MesosMock.Tests.Grading;

/// <summary>What <c>grade</c> keeps of a baseline file and of its output folder.</summary>
public sealed class GradeFileTests : IDisposable
{
    private static readonly Baseline Known = new(new Dictionary<string, KnownFailure>
    {
        ["agent-gone"] = new("lost", "ticket 7"),
    });

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(
        "# a\n[agent-gone] # b\nverdict  = 'twice' # c\nbecause = 'ticket 7'\n# d\n",
        "# a\n[agent-gone] # b\nverdict  = \"lost\" # c\nbecause = 'ticket 7'\n# d\n")]
    [InlineData(
        "agent-gone.verdict = 'lost'\n# a\n[peace] # b\n  verdict = 'weak'\nbecause = '#' # c",
        "agent-gone.verdict = 'lost'\n# a\n# b\n# c")]
    [InlineData(
        "takeover = { verdict = 'weak' } # a\r\nagent-gone.verdict = 'lost'\r\n",
        "# a\r\nagent-gone.verdict = 'lost'\r\n")]
    [InlineData(
        "takeover.verdict = 'weak'\r\nagent-gone.verdict = 'lost'\r\ntakeover.because = ''\r\n",
        "agent-gone.verdict = 'lost'\r\n")]
    public void Writing_a_baseline_changes_only_its_entries(string before, string after) =>
        Assert.Equal(after, Known.WriteInto(before));

    [Fact]
    public void An_entry_that_is_added_and_removed_leaves_the_file_as_it_was()
    {
        const string Comments = "# Ask Ann before you add a failure.\n";

        var added = Known.WriteInto(Comments);

        Assert.StartsWith(Comments, added);
        Assert.Contains("[agent-gone]\nverdict = \"lost\"\n", added);
        Assert.Equal(Comments, Baseline.None.WriteInto(added));
    }

    [Fact]
    public void A_text_that_replaces_a_file_without_line_ends_gets_usual_ones() =>
        Assert.Equal("a\nb\n"u8.ToArray(), TextFile.Encode("a\nb\n", before: []));

    [Fact]
    public void A_file_that_appears_under_the_name_of_a_log_is_kept()
    {
        using var errors = new StringWriter();
        var logs = new FrameworkLogs(_folder.Path, errors);
        File.WriteAllText(_folder.PathOf("task-lost.log"), "mine");

        logs.Open("task-lost")("output");

        Assert.Equal("mine", File.ReadAllText(_folder.PathOf("task-lost.log")));
        Assert.Contains("the output is not kept", errors.ToString());
    }

    [Fact]
    public void Stored_logs_without_a_head_are_replaced_also_after_a_run_of_other_checks()
    {
        string[] names = ["baseline.log", "peace.log", "task-lost.log", "notes.log"];
        Array.ForEach(names, name => File.WriteAllText(_folder.PathOf(name), "old"));

        Run("baseline");
        Run("task-lost");

        Assert.All(names[..3], name => Assert.Equal(
            $"{OutputKind.FrameworkLogHead}new", File.ReadAllText(_folder.PathOf(name))));
        Assert.Equal("old", File.ReadAllText(_folder.PathOf("notes.log")));

        void Run(string check)
        {
            var logs = new FrameworkLogs(_folder.Path, TextWriter.Null);
            Assert.Empty(logs.FindProblems());
            logs.Open(check)("new");
        }
    }
}
