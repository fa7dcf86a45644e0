using System.Text;

namespace MesosMock.Tests.Configuration;

/// <summary>Saving ratios changes only the values that differ, and nothing else in the
/// file.</summary>
public sealed class SavedSettingsTests
{
    private const string Key = "emulation.task_state.ratio_task_failed";

    [Theory]
    [InlineData("\"30%\"", 0.3, "\"30%\"")]
    [InlineData("\"30%\"", 0.5, "0.5")]
    [InlineData("0.30", 0.3, "0.30")]
    public void Saving_ratios_compares_a_ratio_in_the_file_by_value_and_not_by_spelling(
        string before, double share, string after) =>
        Assert.Equal(TextWith(after), Save(TextWith(before), share));

    [Fact]
    public void A_new_key_stands_below_the_comment_that_explains_it() => Assert.Equal(
        "[emulation.task_state]\nratio_task_lost = 0.1\n# Share.\n#ratio_task_failed = 0.0\n"
            + "ratio_task_failed = 0.5\n\n# Other.\n#ratio_task_gone = 0.0\n[log]\n",
        Save(
            "[emulation.task_state]\nratio_task_lost = 0.1\n# Share.\n#ratio_task_failed = 0.0\n\n"
                + "# Other.\n#ratio_task_gone = 0.0\n[log]\n",
            0.5));

    [Theory]
    [InlineData("utf-8", "\n")]
    [InlineData("utf-16", "\r\n")]
    [InlineData("utf-16BE", "\n")]
    public void Saving_ratios_keeps_the_encoding_its_mark_and_the_line_ends(
        string name, string lineEnd)
    {
        var encoding = Encoding.GetEncoding(name);
        using var file = new TemporaryFile();
        File.WriteAllBytes(file.Path, BytesOf("0.3"));

        SaveShare(file.Path, 0.5);

        Assert.Equal(BytesOf("0.5"), File.ReadAllBytes(file.Path));

        byte[] BytesOf(string value) =>
        [
            .. encoding.Preamble,
            .. encoding.GetBytes($"{TextWith(value)}# ü\n".ReplaceLineEndings(lineEnd)),
        ];
    }

    [Theory]
    [InlineData("2320 FC 0A", "not UTF-8")]
    [InlineData("EFBBBF 2320 FC 0A", "not UTF-8")]
    [InlineData("EFBBBF EFBBBF 230A", "second byte order mark")]
    [InlineData("2300 0A00", "null character; save the file as UTF-8")]
    [InlineData("2320 0D 2320 0D", "CR alone")]
    public void Saving_leaves_a_file_alone_that_it_cannot_decode(string hex, string cause)
    {
        var bytes = Convert.FromHexString(hex.Replace(" ", ""));
        using var file = new TemporaryFile();
        File.WriteAllBytes(file.Path, bytes);

        var ofRatio = Assert.Throws<IOException>(() => SaveShare(file.Path, 0.5));
        var ofDesign = Assert.Throws<IOException>(() => SaveExpectation(file.Path, "replicas=3"));

        Assert.Contains(cause, ofRatio.Message);
        Assert.Contains(cause, ofDesign.Message);
        Assert.Equal(bytes, File.ReadAllBytes(file.Path));
    }

    [Theory]
    [InlineData("emulation = 1\n")]
    [InlineData($"[{Key}]\n")]
    public void Saving_ratios_fails_if_the_config_file_has_no_place_for_the_setting(string text)
    {
        var error = Assert.Throws<IOException>(() => Save(text, 0.5));

        Assert.Matches("emulation.*; allowed: .*; nothing is saved$", error.Message);
    }

    [Fact]
    public void A_saved_expectation_is_read_again_and_leaves_the_rest_of_the_file()
    {
        using var file = new TemporaryFile("# mine\n[framework]\nreplicas = 3 # web\n");

        SaveExpectation(
            file.Path, "run_for=5s kind=queue retries_jobs=true repeats_jobs=false timeout=10s");

        var cluster = ConfigurationLoader.Load(file.Path, []).Settings!.Cluster;
        var expected = new FrameworkDesign
        {
            Kind = FrameworkKind.Queue,
            RetriesJobs = true,
            RepeatsJobs = false,
            Timeout = TimeSpan.FromSeconds(10),
        };
        Assert.Equal(expected, cluster.Design);
        Assert.Equal("5s", RunTimes.Format(RunTimes.Find(cluster.TaskRules)!));
        Assert.Matches("(?s)# mine.*# web", File.ReadAllText(file.Path));
    }

    [Fact]
    public void Each_key_of_the_expectation_is_saved_and_can_be_taken_back()
    {
        const string Values = "healthy='count(task(\"a b\")) >= 2' replaces_healthy_tasks=yes "
            + "unreachable_wait=5m gang_size=2 calm_time=1s timeout=never";
        var keys = ExpectationKey.All.Where(key => key.Name != RunTimes.Key);
        using var file = new TemporaryFile("");

        SaveExpectation(file.Path, Values);
        var stated = ConfigurationLoader.Load(file.Path, []).Settings!.Cluster.Design;
        SaveExpectation(file.Path, string.Join(' ', keys.Select(key => $"{key.Name}=auto")));
        var unstated = ConfigurationLoader.Load(file.Path, []).Settings!.Cluster.Design;

        var expected = new FrameworkDesign
        {
            Healthy = "count(task(\"a b\")) >= 2",
            ReplacesHealthyTasks = true,
            UnreachableWait = TimeSpan.FromMinutes(5),
            GangSize = 2,
            CalmTime = TimeSpan.FromSeconds(1),
            HasNoTimeLimit = true,
        };
        Assert.Equal((expected, new FrameworkDesign()), (stated, unstated));
    }

    [Fact]
    public void A_run_time_is_not_saved_if_a_rule_of_the_file_would_override_it()
    {
        const string Text = "[[task_rule]]\nmatch = 'task(*)'\nrun_for = '1s'\n";
        using var file = new TemporaryFile(Text);

        var error =
            Assert.Throws<IOException>(() => SaveExpectation(file.Path, "run_for=5s timeout=9s"));

        Assert.Contains("change that rule", error.Message);
        Assert.Equal(Text, File.ReadAllText(file.Path));
    }

    [Theory]
    [InlineData("task(name=b-*)", true)]
    [InlineData("task(name=a-1*)", false)]
    [InlineData("framework(web)", false)]
    public void A_run_time_is_not_saved_behind_a_rule_that_may_take_its_tasks(
        string earlier, bool isSaved)
    {
        var text = $"[[task_rule]]\nmatch = '{earlier}'\nrun_for = '1s'\n"
            + "[[task_rule]]\nmatch = 'task(name=a-*)'\nrun_for = '2s'\n";
        using var file = new TemporaryFile(text);

        var error = Record.Exception(() => SaveExpectation(file.Path, "run_for.a-*=5s"));

        Assert.Equal((isSaved, isSaved), (error is null, File.ReadAllText(file.Path) != text));
    }

    private static void SaveExpectation(string path, string values)
    {
        var cluster = new TestCluster();
        cluster.Act($"expect set {values}");
        new SavedSettings(path).SaveExpectation(cluster.Simulator.Options.Changes);
    }

    private static string TextWith(string value) =>
        $"# mine\n[emulation.task_state]\nratio_task_failed = {value} # often\n";

    private static string Save(string text, double share)
    {
        using var file = new TemporaryFile(text);
        SaveShare(file.Path, share);
        return File.ReadAllText(file.Path);
    }

    private static void SaveShare(string path, double share) => new SavedSettings(path).Save(
        [new(Key, new RatioValue.Share(share), Interval: null)]);
}
