namespace MesosMock.Tests.Configuration;

/// <summary>Saving ratios changes only the values that differ, and nothing else in the
/// file.</summary>
public sealed class RatioFileTests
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

    [Fact]
    public void Saving_ratios_keeps_the_line_endings() => Assert.Equal(
        TextWith("0.5").Replace('\n', '\r'), Save(TextWith("0.3").Replace('\n', '\r'), 0.5));

    [Theory]
    [InlineData("emulation = 1\n")]
    [InlineData($"[{Key}]\n")]
    public void Saving_ratios_fails_if_the_config_file_has_no_place_to_insert_the_setting(
        string text)
    {
        var error = Assert.Throws<IOException>(() => Save(text, 0.5));

        Assert.EndsWith($"there is no place for {Key}; nothing is saved", error.Message);
    }

    private static string TextWith(string value) =>
        $"# mine\n[emulation.task_state]\nratio_task_failed = {value} # often\n";

    private static string Save(string text, double share)
    {
        using var file = new TemporaryFile(text);
        new RatioFile(file.Path).Save([new(
            Key, new RatioValue.Share(share), new RatioValue.Share(0))]);
        return File.ReadAllText(file.Path);
    }
}
