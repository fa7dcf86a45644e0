namespace MesosMock.Tests.Validation;

/// <summary>The sizes were measured with RE2 2020-07-06, the version in Mesos.</summary>
public sealed class Re2SizeTests
{
    [Theory]
    [InlineData(
        "mesos-agent-0|mesos-agent-1|mesos-agent-2|mesos-agent-3|"
            + "mesos-agent-4|mesos-agent-5|mesos-agent-6",
        17)]
    [InlineData(@"^(db1|db2|web1)\.example\.com$", 23)]
    [InlineData("^rack-a[0-9]+$", 6)]
    [InlineData("a.example.com|b.example.com", 58)]
    [InlineData(@"10\.0\.1\.7|10\.0\.1\.71|10\.0\.2\.8", 17)]
    [InlineData(@"(\d{1,3}\.){3}\d{1,3}", 33)]
    [InlineData("[a-zA-Z0-9_-]{1,8}", 43)]
    [InlineData(@".*\.gpu\..*", 25)]
    [InlineData("[^.]+", 13)]
    [InlineData("(?i)node-[a-c]", 10)]
    [InlineData("x*x*x?x", 6)]
    [InlineData("zürich|züri", 12)]
    public void A_regex_has_the_program_size_that_it_has_in_RE2(string pattern, int size)
    {
        Assert.Null(Re2Pattern.Validate(pattern, sizeMax: size));
        Assert.Contains($"size of {size} ", Re2Pattern.Validate(pattern, sizeMax: size - 1));
    }

    [Theory]
    [InlineData("mesos-agent-#", 40)]
    [InlineData("^mesos-agent-#$", 40)]
    [InlineData("(?i)worker-#", 20)]
    [InlineData(@"ip-10-0-3-#\.ec2\.internal", 5)]
    [InlineData(@"192\.168\.100\.#", 60)]
    [InlineData("[a-z]{4}-production-#", 30)]
    public void A_list_of_hosts_that_a_master_takes_is_valid(string host, int count)
    {
        var hosts = Enumerable.Range(0, count).Select(number => host.Replace("#", $"{number}"));

        Assert.Null(Re2Pattern.Validate(string.Join('|', hosts), sizeMax: 100));
    }

    [Theory]
    [InlineData("[a-z0-9-]{1,63}")]
    [InlineData(".{13}")]
    [InlineData(@"\w{33}")]
    [InlineData("a{1,50}")]
    public void A_regex_that_is_too_large_for_a_master_is_refused(string pattern) =>
        Assert.Contains("is too complex", Re2Pattern.Validate(pattern, sizeMax: 100));

    [Fact]
    public void A_short_regex_with_thousands_of_branches_is_refused()
    {
        var nested = Enumerable.Range(0, 98).Aggregate("a", (inner, _) => $"(?:{inner}|)*");

        Assert.Contains("is too complex", Re2Pattern.Validate($"(?:{nested}b){{9}}", sizeMax: 100));
    }

    [Theory]
    [InlineData("n1|n10|n2|n|m1", "n n1 n10 n2 m1", "n0 n20 m 1")]
    [InlineData("(?i:a)x|ay|[éè]x|[^é]y", "Ax ay èx èy", "éy bx")]
    [InlineData("a?a{2}a*b(?:c+)?(?:d?){2}", "aab aaaabccdd", "ab aabddd")]
    public void A_regex_that_was_made_smaller_matches_the_same_texts(
        string pattern, string matches, string others)
    {
        var compiled = new Re2Pattern(pattern);

        Assert.All(matches.Split(' '), text => Assert.True(compiled.IsMatch(text)));
        Assert.All(others.Split(' '), text => Assert.False(compiled.IsMatch(text)));
    }
}
