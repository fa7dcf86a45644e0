using MesosMock.Protocol.V1;

namespace MesosMock.Console.Commands;

/// <summary>The checks of <c>grade</c> in the console: for which framework, which one is next, and
/// the verdicts so far.</summary>
internal sealed class CheckSession(ConsoleContext context)
{
    // Older runs lose their place in the stories, but not in the list.
    private const int RunsMax = 200;

    // A look goes through the framework's tasks.
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    private readonly List<CheckRun> _runs = [];
    private readonly Dictionary<(string Framework, string Id), CheckRun> _verdicts = [];
    private FrameworkId? _chosen;
    private (FrameworkId Id, int Tasks, long At)? _looked;

    /// <summary>The plays so far, the oldest first.</summary>
    public IReadOnlyList<CheckRun> Runs => _runs;

    /// <summary>Null while no check plays.</summary>
    public CheckRun? Playing => _runs is [.., { IsOver: false } run] ? run : null;

    /// <summary>The last check, until another action follows it; else null.</summary>
    public CheckRun? Current => _runs is [.., var run]
        && !(context.View?.Stories is [.., var newest] && newest.Sequence > run.LastEntry)
            ? run
            : null;

    /// <summary>The frameworks that a check can judge.</summary>
    public IReadOnlyList<FrameworkView> Candidates =>
        [.. context.View?.Frameworks.Where(one => one is { IsConnected: true, IsPhantom: false })
            ?? []];

    /// <summary>The chosen framework, else the first one; null if none is connected. A check may
    /// disconnect its framework, which stays the chosen one meanwhile.</summary>
    public FrameworkView? Framework =>
        _chosen is { } id && context.View?.FindFramework(id) is { } chosen
        && (chosen.IsConnected || Playing is not null)
            ? chosen
            : Candidates is [var first, ..] ? first : null;

    /// <summary>The checks for that framework; empty until the runner has answered.</summary>
    public IReadOnlyList<CheckEntry> Entries =>
        Runner?.List is { } list && list.Framework == Framework?.Id ? list.Checks : [];

    /// <summary>The first check that applies and has no verdict; null for none.</summary>
    public CheckEntry? Next => Entries.FirstOrDefault(
        check => check.Obstacle is null && FindVerdict(check) is null);

    private ICheckRunner? Runner => context.Sources.CheckRunner;

    private string Key => context.KeyOf(GlobalKeys.Trial, context.Everywhere);

    /// <summary>Follows the runner, after each snapshot.</summary>
    public void Update()
    {
        if (Playing is not null && Runner?.Run is { } run)
        {
            _runs[^1] = run;
            if (run.IsOver)
            {
                Conclude(run);
            }
        }

        if (Runner is not null && Playing is null && Framework is { } framework
            && (_looked is not { } looked || looked.Id != framework.Id
                || (looked.Tasks != framework.RunningTasks
                    && context.Time.GetElapsedTime(looked.At) >= LookInterval)))
        {
            Survey();
        }
    }

    /// <summary>Asks which checks apply now.</summary>
    public void Survey()
    {
        if (Framework is { } framework)
        {
            _looked = (framework.Id, framework.RunningTasks, context.Time.GetTimestamp());
            Runner?.Survey(framework.Id);
        }
    }

    public void ChooseNextFramework()
    {
        if (Playing is null && Candidates is [_, ..] all)
        {
            var place = all.TakeWhile(one => one.Id != Framework?.Id).Count();
            _chosen = all[(place + 1) % all.Count].Id;
            Survey();
        }
    }

    /// <summary>The last verdict of a check on the chosen framework; null for none.</summary>
    public CheckRun? FindVerdict(CheckEntry check) => Framework is { } framework
        ? _verdicts.GetValueOrDefault((framework.Info.Name, check.Id))
        : null;

    /// <summary>The check that has injected the failure of a story; null for none.</summary>
    public CheckRun? FindByStory(long sequence) => _runs.Find(run => run.Story == sequence);

    /// <summary>Plays a check, or says why that is not possible.</summary>
    public void Play(CheckEntry check)
    {
        if (context.RefusesChanges())
        {
            return;
        }

        if (FindRefusal(check) is { } refusal)
        {
            context.Say(refusal, Tone.Lost);
        }
        else if (check.MayEndFramework)
        {
            var detail = $"{check.Description}\nA correct framework may be gone afterwards.";
            context.Open(new Question($"check {check.Id}", detail, () => Begin(check))
            {
                IsFinal = true,
            });
        }
        else
        {
            Begin(check);
        }
    }

    public void Cancel() => Runner?.Cancel();

    /// <summary>What the user can do next; null if the console can play no check.</summary>
    public ToneText? Suggest()
    {
        if (Framework is null && _runs.Count > 0)
        {
            return ToneText.Of(Tone.Dim, "the next check needs a connected framework");
        }

        var (keys, text) =
            Playing is not null ? ($"{Key} Enter", "cancels the check")
            : Entries.Count == 0 || context.IsReadOnly ? ("", "")
            : Next is { } next
                ? ($"{Key} Enter", $"plays the next check, {next.Id}: {next.Description}")
            : (Key, "lists the verdicts; all checks that apply here are played");
        return keys.Length == 0
            ? null
            : new TextLine().Add(Tone.Key, keys).Add(Tone.Dim, $" {text}").Finish();
    }

    /// <summary>The current check in a few words, for the status line; may be empty.</summary>
    public ToneText Summarize() => Current is { } run
        ? ToneText.Of(
            CheckText.ToneOf(run.State),
            $"{CheckText.SignOf(run.State)} {run.Entry.Id}: {CheckText.WordOf(run.State)}")
        : ToneText.Of(Tone.Dim, "");

    private string? FindRefusal(CheckEntry check) =>
        Playing is { } other ? $"check {other.Entry.Id} still plays; {Key} Enter cancels it"
        : check.Obstacle is { } obstacle ? $"check {check.Id} does not apply: {obstacle}"
        : context.View?.Clock.IsPaused == true
            ? $"time is paused; press {context.KeyOf("pause", context.Everywhere)} to resume it, "
                + "then play the check"
        : null;

    private void Begin(CheckEntry check)
    {
        if (Runner is not { } runner || Framework is not { } framework)
        {
            context.Say("the framework is no longer connected", Tone.Lost);
            return;
        }

        _chosen = framework.Id;
        runner.Play(check, framework);
        _runs.Add(new(check, framework.Info.Name));
        _runs.RemoveRange(0, Math.Max(0, _runs.Count - RunsMax));
        context.DropNote();
    }

    private void Conclude(CheckRun run)
    {
        if (run.State != CheckState.Cancelled)
        {
            _verdicts[(run.Framework, run.Entry.Id)] = run;
        }

        var next = Next is { } check ? $" · {Key} Enter plays {check.Id}" : "";
        context.Say(CheckText.TextOf(run) + next, CheckText.ToneOf(run.State));
        Survey();
    }
}
