namespace MesosMock.Tests.Import;

/// <summary>For <c>--flags-from</c>, as for a shell, a substitution is part of one word.</summary>
public sealed class ShellSubstitutionTests
{
    // Each has an @ in the place of the substitution.
    private static readonly string[] Commands =
    [
        "exec mesos-master --ip=@ \\\n  --quorum=2",
        "mesos-master --ip=a@b@c --quorum=2 | logger --tag=a",
        "mesos-master --ip=\"@\" --quorum=2",
        "mesos-master @ --ip=$IP --quorum=2",
        "MESOS_IP=@ mesos-master --quorum=2",
        "ExecStart=/bin/sh -c 'mesos-master --ip=@ --quorum=2'",
        "sh -c \"mesos-master @ --ip=@ --quorum=2\"",
        "docker run --name @ -v \"@/a b\":/c -e MESOS_IP=@ image:@ --quorum=2",
        "id=$(docker run -e MESOS_IP=@ -e MESOS_QUORUM=2 image)",
    ];

    [Theory]
    [InlineData("$(hostname -I | awk '{print $1}')")]
    [InlineData("$(hostname --fqdn)")]
    [InlineData("$(a; b && c || d & e 2>/dev/null <f)")]
    [InlineData("$(a $(b | c) | (d) | e)")]
    [InlineData("$(a | cut -d ')' | tr \" | (\" \\) | b)")]
    [InlineData("$(a \"it's $(b \")\")\" | c)")]
    [InlineData("$(a | awk '\\''{print}'\\'')")]
    [InlineData("$(a |\n b --long)")]
    [InlineData("$(docker inspect a | b)")]
    [InlineData("`a --long | \\\n b`")]
    [InlineData("$((1 | (2 & 3)))")]
    [InlineData("${IP:-a | b}")]
    public void The_flags_after_a_substitution_are_read_and_none_within_it(string substitution) =>
        Assert.All(Commands, command => Assert.Equal(
            "ip=? quorum=2", Read(command.Replace("@", substitution))));

    [Theory]
    [InlineData("mesos-master --acls=<(a | b) --quorum=2", "acls=? quorum=2")]
    [InlineData("$(command -v mesos-master) --quorum=2", "quorum=2")]
    [InlineData("mesos-master --cluster='$(a' --quorum=2 # )", "cluster=$(a quorum=2")]
    [InlineData("mesos-master --cluster=$(a --quorum=2", "cluster=? quorum=2")]
    [InlineData("MESOS_CLUSTER=a`\nMESOS_QUORUM=2\nB=`", "cluster=? quorum=2")]
    public void An_unusual_or_unclosed_substitution_hides_no_flag(string text, string flags) =>
        Assert.Equal(flags, Read(text));

    private static string Read(string text) => string.Join(' ', FlagsText.Read(text)
        .Select(flag => $"{flag.Name}={(flag.Obstacle is null ? flag.Value : "?")}"));
}
