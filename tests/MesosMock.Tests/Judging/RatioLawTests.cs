using System.Globalization;
using System.Text.RegularExpressions;
using MesosMock.Observing.Lint;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Judging;

/// <summary>The law of the framework's line under ratios, with random ids, and after a story has
/// failed: each number and age on the line, in the header and in <c>W</c> is the journal's.
/// </summary>
public sealed class RatioLawTests
{
    private const string Ratio = "ratio set task_failed=0.4 --every 5s";
    private const int Services = 3;

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(1, Ratio)]
    [InlineData(2, "ratio set task_lost=0.3 task_failed=0.3 --every 4s")]
    public void A_correct_framework_has_one_steady_line_with_the_numbers_of_the_journal(
        int seed, string ratio)
    {
        var watch = new Watch(seed, Bug.None);
        watch.Console.Run.Act(ratio, 0);

        var frames = watch.Look(seconds: 60).SkipWhile(frame => frame.Failures == 0).ToList();

        Assert.All(frames, frame =>
        {
            Assert.Matches(
                $"pending: so far {frame.Failures} tasks? hit, {frame.Recovered} ", frame.Board);
            Assert.DoesNotMatch("✖ flawed|pass|unclear|is still on|goes on", frame.Board);
            Assert.Matches($@"◐ pending +{frame.Failures} +{frame.Longest} ", frame.Table);
            Assert.Equal("1 verdict: 1 pending", frame.Results);
        });
        Assert.Contains(frames, frame => frame.Recovered < frame.Failures);
        Assert.InRange(frames[^1].Recovered, 5, int.MaxValue);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_partition_amid_a_ratio_never_takes_a_verdict_back()
    {
        var watch = new Watch(seed: 3, Bug.None) { ComparesFailures = false };
        watch.Console.Run.Act("ratio set task_failed=0.3 --every 9s", 12);
        watch.Console.Run.Act("agents partition agent({agent}) --detect 1s --return-after 20s", 0);

        var counts = watch.Look(seconds: 90).Select(frame => frame.Passes).ToList();

        Assert.Equal(counts.Order(), counts);
        Assert.Equal(1, counts[^1]);
    }

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(Ratio)]
    [InlineData("tasks force task({task}) FAILED")]
    public void A_broken_framework_fails_once_and_has_no_countdown_afterwards(string line)
    {
        var watch = new Watch(seed: 4, Bug.IgnoresFailed);
        watch.Console.Run.Act("expect set timeout=40s", 0);
        watch.Console.Run.Act(line, 0);

        var frames = watch.Look(seconds: 75).ToList();

        var failed = frames.SkipWhile(frame => !frame.Board.Contains("✖ fail")).ToList();
        Assert.NotEmpty(failed);
        Assert.Contains(frames, frame => frame.Board.Contains("fails in"));
        Assert.All(frames, frame => Assert.DoesNotContain("pass", frame.Board));
        Assert.All(failed, frame =>
        {
            Assert.Contains("✖ flawed", frame.Board);
            Assert.DoesNotContain("fails in", frame.Board);
            Assert.Matches(@"✖ fail \(new\) +\d+ +- ", frame.Table);
        });
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_countdown_does_not_run_backwards_while_another_ratio_restarts_the_limit()
    {
        var console = new PlayedConsole(120, 35, traits: new() { ForgottenWork = "work-0" });
        console.Run.Act("ratio set task_lost=0.9 --every 5s", 0);
        console.Run.Act("tasks force task(work-0) FAILED", 0);

        var countdowns = Enumerable.Range(0, 60)
            .SelectMany(_ => Regex.Matches(console.Wait(1).Screen, @"fails in \d:\d\d"))
            .Select(match => match.Value)
            .ToList();

        Assert.Contains("missing", console.Screen);
        Assert.Equal(countdowns.OrderDescending(StringComparer.Ordinal), countdowns);
    }

    [Fact]
    public void A_problem_is_red_and_has_no_countdown_once_the_linter_has_failed_its_story()
    {
        var console = new PlayedConsole(width: 120, traits: new() { IdOf = (work, _) => work });
        console.Run.Act("agents partition agent({agent}) --detect 1s --return-after 10m", 10);

        var screen = console.Wait(0).Screen;

        Assert.Contains("✖ fail", screen);
        Assert.Contains("✖ flawed", screen);
        Assert.DoesNotContain("fails in", screen);
    }

    /// <param name="Board">The screen.</param>
    /// <param name="Table">The screen of <c>W</c>.</param>
    /// <param name="Results">The first line of the summary, if the user quit now.</param>
    private sealed record Frame(string Board, string Table, string Results)
    {
        public int Failures { get; init; }

        public int Recovered { get; init; }

        public string Longest { get; init; } = "";

        public int Passes { get; init; }
    }

    /// <summary>Looks at the screen each second, and checks what holds for any framework.</summary>
    private sealed class Watch
    {
        private readonly JournalGaps _journal;

        public Watch(int seed, Bug bug)
        {
            var random = new Random(seed);
            Dictionary<string, string> workOf = [];
            _journal = new(workOf);
            Console = new(120, 35, traits: new(bug) { IdOf = CreateId, Backoff = _ => 3 });

            string CreateId(string work, int launch)
            {
                var bytes = new byte[16];
                random.NextBytes(bytes);
                var id = $"{new Guid(bytes)}";
                workOf[id] = work;
                return id;
            }
        }

        public PlayedConsole Console { get; }

        /// <summary>False if tasks come back, which the journal's updates do not explain.</summary>
        public bool ComparesFailures { get; init; } = true;

        public IEnumerable<Frame> Look(int seconds)
        {
            for (var second = 0; second < seconds; second++)
            {
                var board = WaitForPoll().Screen;
                var table = Console.Press("W").Screen;
                Console.Press("Esc");
                _journal.Read(Console.Run.Journal.Entries);
                if (ComparesFailures)
                {
                    CheckLine(board);
                }

                var results = new RunResults();
                results.Update(new(Instant.Epoch, Console.Run.Stories, Checks: [], LintView.Off));
                yield return new(board, table, results.Count())
                {
                    Failures = _journal.Failures,
                    Recovered = _journal.Recovered,
                    Longest = _journal.Longest is { } time ? SpanText.Tenths(time) : "-",
                    Passes = CheckHeader(board, table),
                };
            }
        }

        /// <summary>Lets a second pass. The judges see an update only at their next poll.</summary>
        private PlayedConsole WaitForPoll()
        {
            var run = Console.Run;
            run.Wait(1);
            while (run.Cluster.View.Now - LastUpdate() < TimeSpan.FromSeconds(0.2))
            {
                run.Wait(0.25);
            }

            return Console.Wait(0);

            Instant LastUpdate() => run.Journal.Entries.FindLast(one => one.State is not null).Time;
        }

        private static int NumberOf(Group group) =>
            group.Success ? int.Parse(group.Value, CultureInfo.InvariantCulture) : 0;

        /// <returns>The number of passes.</returns>
        private static int CheckHeader(string board, string table)
        {
            var header = board.Split('\n')[0];
            foreach (var word in (string[])["pass", "weak", "fail", "unclear"])
            {
                Assert.Equal(Regex.Count(table, $@"  [✓!✖?] {word}( \(new\))?  "), CountOf(word));
            }

            return CountOf("pass");

            int CountOf(string word) =>
                NumberOf(Regex.Match(header, $@"verdicts:.*?(\d+) {word}").Groups[1]);
        }

        private void CheckLine(string board)
        {
            var line = board.Split('\n').First(row => row.Contains(" flawed  "));
            Assert.Contains($"  {_journal.Running}/{Services} services", line);
            if (Regex.Match(line, @"  (\d+) missing") is { Success: true } missing)
            {
                Assert.Equal(Services - _journal.Running, NumberOf(missing.Groups[1]));
            }

            if (Console.Run.Cluster.View.Now - _journal.OldestGap is { TotalSeconds: >= 1 } age)
            {
                var whole = TimeSpan.FromSeconds(Math.Floor(age.TotalSeconds));
                Assert.Matches($@" for (up to )?{SpanText.Rough(whole)}\b", line);
            }
        }
    }
}
