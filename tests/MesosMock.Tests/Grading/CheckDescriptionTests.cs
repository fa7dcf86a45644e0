using System.Text.RegularExpressions;

namespace MesosMock.Tests.Grading;

/// <summary>The description of a check is true for each kind of framework.</summary>
public sealed class CheckDescriptionTests
{
    // No step has these times: the time to get steady, and Mesos's heartbeats and retries.
    private static readonly string[] Implied = ["baseline 30", "stream-quiet 15", "update-lost 10"];

    private static readonly FrameworkFacts Service = FrameworkFacts.Typical;
    private static readonly FrameworkFacts Batch = Service with { Kind = FrameworkKind.Batch };

    [Fact]
    public void Each_time_in_a_description_is_used_and_each_kind_of_framework_has_its_time()
    {
        List<string> untrue = [];
        foreach (var check in CheckCatalogue.All)
        {
            var times = Regex.Matches(check.Description, @"(\d+) s\b")
                .Select(match => match.Groups[1].Value)
                .Where(time => !Implied.Contains($"{check.Id} {time}"))
                .ToList();
            var unused = times.Where(
                time => !Uses(check, Service, time) && !Uses(check, Batch, time));
            untrue.AddRange(unused.Select(time => $"{check.Id}: {time} s"));
            if (times is not [] && TakesJobs(check) && !times.Any(time => Uses(check, Batch, time)))
            {
                untrue.Add($"{check.Id}: a batch framework has other times");
            }
        }

        Assert.Empty(untrue);
    }

    [Fact]
    public void A_description_says_so_if_only_a_service_gets_the_failure_twice()
    {
        var repeated = CheckCatalogue.All
            .Where(check => TakesJobs(check) && Regex.IsMatch(check.Description, "Twice|twice,"))
            .Where(check => StepsOf(check, Service).Count() > StepsOf(check, Batch).Count());

        Assert.NotEmpty(repeated);
        Assert.All(repeated, check => Assert.Contains("a service", check.Description));
    }

    private static bool TakesJobs(Check check) => !check.Needs.HasFlag(Needs.Service);

    private static IEnumerable<string> StepsOf(Check check, FrameworkFacts facts) =>
        check.Steps.Where(step => step.Fits(facts)).Select(CheckStepWriter.Write);

    private static bool Uses(Check check, FrameworkFacts facts, string seconds) =>
        $"{check.Lasts.TotalSeconds}" == seconds
        || StepsOf(check, facts).Any(step => Regex.IsMatch(step, $@"\b{seconds}s\b"));
}
