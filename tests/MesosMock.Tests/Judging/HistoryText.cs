using System.Globalization;

namespace MesosMock.Tests.Judging;

/// <summary>Reads polls and writes verdicts in the words of the files in <c>Histories</c>.
/// </summary>
internal static class HistoryText
{
    private static readonly Problem Missing = new(ProblemKind.WorkMissing, "a");
    private static readonly FailureState Hit =
        new() { First = 1, Newest = 1, NewestHit = 1, NewestNoticed = 1 };

    public static RecoveryQuestion QuestionOf(string asker)
    {
        var policy = asker switch
        {
            "whole" => VerdictPolicy.WholeFailure,
            "wait" => VerdictPolicy.Wait,
            "moment" => VerdictPolicy.Moment,
            _ => throw new FormatException($"unknown question: {asker}"),
        };
        var limits = new Limits(Seconds("20"), Seconds("40")) { Grace = Seconds("10") };
        return new(TimeSpan.Zero, limits, policy) { FailuresAfter = 0, LintAfter = 0 };
    }

    /// <param name="line">The poll's second, and words for what the judge has seen.</param>
    public static Poll ReadPoll(string line)
    {
        var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var plain = new Poll(Seconds(words[0])) { CalmNeeded = Seconds("5"), Failures = Hit };
        return words.Skip(1).Aggregate(plain, Apply);
    }

    public static string Describe(Decision decision)
    {
        var (verdict, problem, doubt) = decision.Judgement;
        var isShown = verdict == Verdict.Fail || problem?.Kind == ProblemKind.FailureNotOver;
        var ofProblem = isShown && decision.LintError is null ? problem?.Kind : null;
        string?[] words =
        [
            $"{verdict}",
            doubt?.Kind.ToString() ?? ofProblem?.ToString(),
            decision.Judgement.Unverified is [] ? null : "unverified",
            decision.IsFinal ? "final" : null,
        ];
        return string.Join(' ', words.OfType<string>());
    }

    private static Poll Apply(Poll poll, string word) => word.Split('=') switch
    {
        ["healthy"] => poll,
        ["missing"] => poll with { Problem = Missing },
        ["unreachable"] =>
            poll with { Problem = Missing with { Guess = Guess.ReplacesUnreachable } },
        ["twice"] => poll with { Problem = new(ProblemKind.WorkTwice, "a") },
        ["unanswered"] => poll with { Problem = new(ProblemKind.Unanswered, "a") },
        ["new-id"] => poll with { Problem = new(ProblemKind.NewId, "a") { IsFinal = true } },
        ["no-room"] => poll with { Doubt = new(DoubtKind.NoRoom) },
        ["may-wait"] => poll with { Doubt = new(DoubtKind.MayWait) },
        ["changed"] => poll with { HasChanged = true },
        ["lint"] => poll with { LintError = new(2, "RULE", "a mistake") },
        ["lost", var seconds] => poll with { Lost = Seconds(seconds) },
        ["stall", var seconds] => poll with { Stall = Seconds(seconds) },
        ["missed"] => poll with { Failures = new() { First = 1, Newest = 1 } },
        ["shortened"] => poll with { Failures = Hit with { NewestShortened = 1 } },
        ["returns", var second] => WithReturn(poll, isDefault: false) with
        {
            StepDueAt = Seconds(second),
        },
        ["by-default"] => WithReturn(poll, isDefault: true),
        _ => throw new FormatException($"unknown word: {word}"),
    };

    private static Poll WithReturn(Poll poll, bool isDefault)
    {
        var step = new PlannedStep("S0 has yet to return", Instant.Epoch)
        {
            ReturningAgents = 1,
            IsDefaultReturn = isDefault,
        };
        return poll with { Failures = poll.Failures with { Planned = step } };
    }

    private static TimeSpan Seconds(string text) =>
        TimeSpan.FromSeconds(double.Parse(text, CultureInfo.InvariantCulture));
}
