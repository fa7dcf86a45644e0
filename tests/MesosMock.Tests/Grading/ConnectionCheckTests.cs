using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>The checks of <c>grade</c> for redirects, refused connections and cut RecordIO records,
/// at their first and second occurrence.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ConnectionCheckTests
{
    [Theory]
    [InlineData(Mishap.Redirect, "master-redirects")]
    [InlineData(Mishap.RefusedSubscribe, "master-down")]
    [InlineData(Mishap.RefusedCall, "refused-connection")]
    [InlineData(Mishap.CutRecord, "stream-flaps")]
    [InlineData(Mishap.CutRecord, "away-record")]
    [InlineData(Mishap.Silence, "stream-silent")]
    public async Task To_pass_grading_a_service_must_survive_the_same_connection_failure_twice(
        Mishap mishap, string id)
    {
        var words = new List<string>();
        for (var time = 1; time <= 3; time++)
        {
            var grade = await RunAsync(new() { DiesAt = (mishap, time) }, Only(id));
            words.Add(grade.Checks[0].Word);
        }

        Assert.Equal(["dead", "dead", "pass"], words);
    }

    [Theory]
    [InlineData(Bug.None, "pass")]
    [InlineData(Bug.TruncatesIdBeforeSubscribing, "lost")]
    public async Task The_crash_on_SUBSCRIBE_check_waits_for_a_framework_that_reconnects_slowly(
        Bug bug, string word)
    {
        var grade = await RunAsync(new(bug) { ReconnectPause = 60 }, Only("crash-subscribe"));

        Assert.Equal(word, grade.Checks[0].Word);
    }

    [Theory]
    [InlineData(false, "n/a")]
    [InlineData(true, "pass")]
    public async Task On_a_shared_mock_the_redirect_grading_check_needs_follower_masters(
        bool hasThem, string word)
    {
        var plan = Only("master-redirects");

        var grade = await RunAsync(
            new() { IsByHand = true }, hasThem ? plan.For(plan.Checks[0]) : plan);

        Assert.Equal(word, grade.Checks[0].Word);
    }
}
