namespace MesosMock.Observing.Judging;

/// <summary>All questions that an unclear verdict asks. Each follows a sentence that names the app
/// and its difference.</summary>
internal static class Questions
{
    public static readonly TimeSpan UsualWait = TimeSpan.FromMinutes(5);

    public static Question OfDaemon(string app, int replicas) => Create(
        "Does it run one on each agent?",
        app,
        yes: new() { Replicas = AppReplicas.PerAgent },
        no: new() { Replicas = new(replicas) });

    /// <param name="app">The app.</param>
    /// <param name="before">How many tasks it had.</param>
    /// <param name="now">How many it has; 0 if it cannot want that number.</param>
    public static Question OfScaling(string app, int before, int now = 0)
    {
        var question = Create(
            before == 0 ? "Is that app meant to run?" : "Does it scale by itself?",
            app,
            yes: new() { Replicas = AppReplicas.Any },
            no: new() { Replicas = new(before) });
        AppStatement? number = now > 0 ? new(app, new() { Replicas = new(now) }) : null;
        return question with { WantsNumber = number };
    }

    public static Question OfScaling(string app) =>
        OfScaling(app, before: 1) with { No = new(app, new() { Replicas = AppReplicas.Fixed }) };

    public static Question OfWait(string app, int replicas) => Create(
        "Does it wait for unreachable tasks by design?",
        app,
        yes: new() { UnreachableWait = UsualWait },
        no: new() { Replicas = new(replicas) });

    public static Question OfGivingUp(string app, int replicas) =>
        OfScaling(app, replicas) with { Text = "Does it give up such a task by design?" };

    public static Question OfGang(string app, int size) => Create(
        "Does it restart these tasks whenever one fails?",
        app,
        yes: new() { GangSize = size },
        no: new() { GangSize = 1 });

    public static Question OfRestart(string app) => Create(
        "Does it kill or copy healthy tasks by design?",
        app,
        yes: new() { ReplacesHealthyTasks = true },
        no: new() { ReplacesHealthyTasks = false });

    public static Question OfUpgrade(string app) => Create(
        "Is that an intended upgrade?",
        app,
        yes: new() { Versions = AppVersions.Rolling },
        no: new() { Versions = AppVersions.Fixed });

    public static Question OfMixing(string app, AppVersions otherwise) => Create(
        "May its tasks differ like that?",
        app,
        yes: new() { Versions = AppVersions.Mixed },
        no: new() { Versions = otherwise });

    public static Question OfSpread(string app) =>
        OfMixing(app, AppVersions.Fixed) with { Text = "May its tasks share an agent?" };

    public static Question OfScratch(string app) =>
        OfMixing(app, AppVersions.Fixed) with { Text = "Does each restart begin without data?" };

    public static Question OfSpares(string app) =>
        OfMixing(app, AppVersions.Fixed) with { Text = "Does it keep spare reservations?" };

    public static Question OfMove(string app) => Create(
        "Does it move its data?",
        app,
        yes: new() { MovesData = true },
        no: new() { MovesData = false });

    public static Question OfUnhealthy(string app) => Create(
        "Does it keep unhealthy tasks by design?",
        app,
        yes: new() { KeepsUnhealthyTasks = true },
        no: new() { KeepsUnhealthyTasks = false });

    public static Question OfRetry(string app) => Create(
        "Does it leave failed jobs alone by design?",
        app,
        yes: new() { RetriesJobs = false },
        no: new() { RetriesJobs = true });

    public static Question OfAttempts(string app, int attempts) => Create(
        "Is that its retry limit?",
        app,
        yes: new() { MaxAttempts = attempts },
        no: new() { MaxAttempts = AppDesign.AnyAttempts });

    public static Question OfUnstarted(string app) =>
        OfAttempts(app, attempts: 1) with { Text = "Does it give up such a job by design?" };

    public static Question OfPace(string app) =>
        OfFlow(app) with { Text = "Does its pace vary by design?" };

    public static Question OfRepeat(string app) => Create(
        "May a job run more than once?",
        app,
        yes: new() { RepeatsJobs = true },
        no: new() { RepeatsJobs = false });

    public static Question OfFlow(string app) => Create(
        "Does its queue run low at times?",
        app,
        yes: new() { ConstantFlow = false },
        no: new() { ConstantFlow = true });

    private static Question Create(string text, string app, AppDesign yes, AppDesign no) =>
        new(text, new(app, yes), new(app, no));
}
