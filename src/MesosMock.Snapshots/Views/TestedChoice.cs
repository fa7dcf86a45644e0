namespace MesosMock.Snapshots.Views;

/// <summary>Which framework a replay or an export tests, or why it is refused. A scenario has one
/// framework, and only the first one's work and command are known.</summary>
/// <param name="Name">The tested framework; null if none has subscribed.</param>
/// <param name="Others">The names of the frameworks that ran beside it.</param>
internal sealed record TestedChoice(string? Name, IReadOnlyList<string> Others)
{
    public static TestedChoice None { get; } = new(Name: null, Others: []);

    /// <summary>Another framework that the stories are about; null if they can be played.</summary>
    public string? Untested { get; private init; }

    /// <summary>What the user can do to test <see cref="Untested"/>; null without it.</summary>
    public string? Remedy { get; private init; }

    /// <summary>Why there is no replay and no export; null if there is one.</summary>
    public string? Refusal => Untested is null
        ? null
        : $"the failure is about {Untested}, but only {Name} would be tested; {Remedy}";

    /// <inheritdoc cref="PlayedScenario.Framework"/>
    public string? StatedName => Others is [] ? null : Name;

    /// <param name="view">The cluster.</param>
    /// <param name="story">The number of the story to play; null for all.</param>
    public static TestedChoice Of(ObservedView view, long? story)
    {
        var stories = view.Stories.Where(one => story is null || one.Sequence == story).ToList();
        var isOfPlayed = story is { } number && view.Played?.HasMade(number) is true;
        return Of(view, stories, isOfPlayed ? view.Played?.Framework : null);
    }

    /// <param name="view">The cluster.</param>
    /// <param name="stories">The stories to play, the oldest first.</param>
    /// <param name="name">The framework that a scenario has tested in them; null for none.</param>
    public static TestedChoice Of(
        ObservedView view, IReadOnlyList<ActionStory> stories, string? name = null)
    {
        var start = stories is [var first, ..] ? first.FailedAt : view.StartedAt;
        var frameworks = view.Frameworks.Concat(view.UnrecoveredFrameworks)
            .Concat(view.CompletedFrameworks)
            .Where(framework => framework.HasSubscribed)
            .OrderBy(FindArrival)
            .ToLookup(framework => framework.Info.Name);
        if ((name ?? FindName(view, stories, frameworks, start)) is not { } tested)
        {
            return None;
        }

        var blamed = stories.Where(IsNoPass).SelectMany(FindBlamed).Where(IsOther).ToList();
        var hit = stories.SelectMany(story => story.Frameworks, (_, one) => one.Name).ToList();
        var present = frameworks.Where(same => !same.All(one => one.HadLeftBefore(start)));
        var others = present.Select(same => same.Key).Union(hit).Union(blamed).Where(IsOther);
        var choice = new TestedChoice(tested, [.. others]);
        var hasHitOnlyOthers = hit is not [] && hit.TrueForAll(IsOther);
        var untested = blamed.FirstOrDefault() ?? (hasHitOnlyOthers ? hit[0] : null);
        if (untested is null)
        {
            return choice;
        }

        var remedy = view.Scheduler is null
            ? $"start {untested} first, on a fresh cluster"
            : $"start the mock with {untested}'s command after --";
        return choice with { Untested = untested, Remedy = remedy };

        bool IsOther(string other) => other != tested && other != StorySteps.Keep(tested)
            && !IsRenamed(view, frameworks[tested], frameworks[other])
            && !IsRenamed(view, frameworks[other], frameworks[tested]);
    }

    /// <summary>Whether a story's failure has hit only frameworks that are not tested.</summary>
    public bool IsOfOthers(ActionStory story) =>
        story.Frameworks is not [] && story.Frameworks.All(hit => Others.Contains(hit.Name));

    /// <summary>Whether a story has recorded the work and the moment of another framework, as when
    /// the tested one has come back under a new id.</summary>
    public bool HasOtherStart(ActionStory story) =>
        story.Moment?.Framework is { } name && Others.Contains(name);

    private static bool IsNoPass(ActionStory story) => story.ShownVerdict != Verdict.Pass;

    /// <summary>A failure that has hit no framework leaves the blame to the story's problem.
    /// </summary>
    private static IEnumerable<string> FindBlamed(ActionStory story)
    {
        var problem = story.Judgement?.Problem ?? story.Judgement?.Difference;
        return story.Frameworks.Where(hit => hit.IsBlamed).Select(hit => hit.Name)
            .Append(story.Frameworks is [] ? problem?.Framework : null)
            .OfType<string>()
            .Where(name => name is not "");
    }

    /// <summary>The framework whose command the mock has, or else the first one.</summary>
    private static string? FindName(
        ObservedView view,
        IReadOnlyList<ActionStory> stories,
        ILookup<string, FrameworkView> frameworks,
        Instant start)
    {
        var main = stories.LastOrDefault(IsNoPass) ?? stories.ElementAtOrDefault(0);
        var oldest = frameworks.SelectMany(same => same)
            .OrderBy(framework => framework.HadLeftBefore(start))
            .ThenBy(FindArrival)
            .FirstOrDefault();
        var first = main?.Moment?.Framework ?? oldest?.Info.Name;
        if (view.Scheduler?.Framework is not { } own)
        {
            return first;
        }

        var isRenamed = first is not null && IsRenamed(view, frameworks[own], frameworks[first]);
        return isRenamed ? first : own;
    }

    /// <summary>Whether one framework may be the next run of another, since some frameworks take a
    /// new name at each start. A process that has ended has no next run.</summary>
    private static bool IsRenamed(
        ObservedView view, IEnumerable<FrameworkView> earlier, IEnumerable<FrameworkView> later)
    {
        var hasEnded = view.Scheduler is { State: SchedulerState.Exited } process
            && earlier.Any(framework => framework.Info.Name == process.Framework)
            && later.Any(framework => framework.IsConnected);
        return !hasEnded && earlier.Any() && later.FirstOrDefault() is { } next
            && earlier.All(framework => framework.HadLeftBefore(FindArrival(next)));
    }

    /// <summary>A new master does not know when a framework first subscribed, but has its tasks.
    /// </summary>
    private static Instant FindArrival(FrameworkView framework)
    {
        Instant?[] times =
        [
            framework.IsRecovered ? framework.DisconnectedAt : framework.RegisteredAt,
            framework.Tasks is [var oldest, ..] ? oldest.LaunchedAt : null,
        ];
        return times.Min() ?? default;
    }
}
