using MesosMock.Protocol.V1;
using MesosMock.Server.Control;

namespace MesosMock.Hosting;

/// <summary>The scenario or <c>grade</c> check that <c>--console</c> plays, as often as the user
/// asks.</summary>
internal interface IPlayable
{
    CheckEntry Entry { get; }

    /// <summary>The scenario that decided the last verdict; null if none did.</summary>
    ScenarioResult? Played { get; }

    /// <summary>Reloads the file of the test that <c>--console</c> plays.</summary>
    /// <returns>Why the test cannot be played; null if it can.</returns>
    string? Reload();

    Task<PlayOutcome> PlayAsync(TestPlayer player, CancellationToken cancellationToken);
}

/// <summary>A scenario file as the test that <c>--console</c> plays.</summary>
/// <param name="first">The file as it was at the start.</param>
/// <param name="load">Reloads the file.</param>
internal sealed class PlayableScenario(Scenario first, Func<LoadedScenario> load) : IPlayable
{
    private Scenario _scenario = first;

    public CheckEntry Entry => new(CheckEntry.ScenarioId, _scenario.Name);

    public ScenarioResult? Played { get; private set; }

    public string? Reload()
    {
        // A scenario from a pipe is not reloaded, since a pipe can be read only once.
        if (StreamPaths.IsStream(_scenario.File))
        {
            return null;
        }

        var loaded = load();
        _scenario = loaded.Scenario ?? _scenario;
        return loaded.Scenario is null ? string.Join("; ", loaded.Problems) : null;
    }

    public async Task<PlayOutcome> PlayAsync(TestPlayer player, CancellationToken cancellationToken)
    {
        Played = await AttemptLoop.RunAsync(
            _scenario, PlayOnceAsync, onMiss: null, cancellationToken);
        return LiveReplay.Conclude(Played);

        async Task<ScenarioResult> PlayOnceAsync(Scenario attempt)
        {
            await using var runner = await player.StartAsync(attempt.Server, cancellationToken);
            var result = await runner.PlayAsync(attempt, cancellationToken);

            // A user who has paused or changed the cluster wants to keep it.
            var keepsCluster = result.NextAttempt is not null && await player.HasUserActedAsync();
            return keepsCluster ? result.AsLastAttempt() : result;
        }
    }
}

/// <summary>One check of <c>grade</c>. The first run is a full grade of that check; later runs use
/// what the first learned about the framework.</summary>
internal sealed class PlayableCheck(GradePlan plan) : IPlayable
{
    private FrameworkFacts? _facts;

    public CheckEntry Entry => new(Check.Id, Check.Description);

    public ScenarioResult? Played { get; private set; }

    private Check Check => plan.Checks[0];

    public string? Reload() => null;

    public async Task<PlayOutcome> PlayAsync(TestPlayer player, CancellationToken cancellationToken)
    {
        var own = plan with { Jobs = 1, HasStatePerMock = player.HasStatePerMock };
        var listener = new Listener(Check, player);
        MockStarter start = (options, _, token) => player.StartAsync(options, token);
        using var fresh = new FreshPlayer(own, start, listener, cancellationToken);

        var result = _facts is null ? null : await fresh.PlayAsync(Check, _facts);
        if (result is null || SubscribesDifferently(result))
        {
            listener.OnBegin(CheckCatalogue.Baseline);
            var grade = await new Grader(own, start, listener, cancellationToken).RunAsync();
            cancellationToken.ThrowIfCancellationRequested();
            result = grade.Checks[0];
        }

        var ofSecondRun = "";

        // Plays the check again for the console to show, since a grade may end with a control run
        // without the fault.
        if (result is { Facts: { } facts, Played: { } played } && !player.Shows(played.Scenario))
        {
            var shown = await fresh.PlayAsync(Check, facts);
            if (shown.Verdict == result.Verdict && shown.IsAsked == result.IsAsked)
            {
                result = shown;
            }
            else
            {
                ofSecondRun = $"; this second run: {shown.Word}";
            }
        }

        _facts = result.Facts;
        var sentence = result.Sentence.Length > 0 ? result.Sentence : CheckSentences.NoFinding;
        Played = result.Played;
        return new PlayOutcome(
            Check.Id, result.Judgement, result.WithQuestion(sentence + ofSecondRun))
        {
            OwnSummary = result.Summary + ofSecondRun,
        };
    }

    /// <summary>Whether the framework now subscribes differently, as it may after a bug fix. Its
    /// subscription decides the steps of a <c>grade</c> check.</summary>
    private static bool SubscribesDifferently(CheckResult result)
    {
        if (result.Facts?.Seen.Info is not { } old || result.Played?.Framework.Info is not { } info)
        {
            return false;
        }

        return (old.Checkpoint, old.FailoverTimeout) != (info.Checkpoint, info.FailoverTimeout)
            || !CapabilitiesOf(old).SetEquals(CapabilitiesOf(info));

        static HashSet<int?> CapabilitiesOf(FrameworkInfo framework) =>
            [.. framework.Capabilities.Select(capability => (int?)capability.Type)];
    }

    /// <summary>Tells the console's user why <c>grade</c> is playing something other than the
    /// requested check.</summary>
    private sealed class Listener(Check wanted, TestPlayer player) : IGradeListener
    {
        public void OnBegin(Check check)
        {
            var note = check == CheckCatalogue.Baseline
                ? GradeText.Observing
                : $"it needs the check {check.Id} first";
            player.Note = check.Id == wanted.Id ? null : note;
        }

        public void OnNote(string text) => player.Note = text;

        public void OnObserving(string activity, TimeSpan jobTime) => player.Note = activity;

        public void OnLearned(FrameworkFacts facts)
        {
        }

        public void OnEnd(Check check)
        {
        }

        public void OnResult(CheckResult result)
        {
        }

        public void OnConflict(string why)
        {
        }
    }
}
