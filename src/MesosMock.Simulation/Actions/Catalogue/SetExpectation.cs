using Value = System.Collections.Generic.KeyValuePair<string, string>;

namespace MesosMock.Simulation.Actions;

/// <summary>Changes what the mock expects of the framework, and how long tasks run. A record has no
/// table <c>[framework]</c>, so no answer depends on that table.</summary>
internal sealed class SetExpectation : ClusterAction
{
    public const string Noun = "expect";
    public const string Name = "expect set";
    public const string SaveName = "expect save";

    private const string AnyAppKey = $"{AppKey.Prefix}NAME.KEY";
    private const string AnyPatternKey = $"{NamedRunTime.Prefix}PATTERN";

    private static readonly string[] Keys = [.. ExpectationKey.All.Select(key => key.Name)];
    private static readonly string Service = TextTypes.WordOf(FrameworkKind.Service);

    public static PlainAction Save { get; } = new(new ActionInfo(
        SaveName,
        "save expectation",
        $"Writes the values of {Name} into the configuration file.")
    {
        Role = ActionRole.File,
        Danger = Danger.None,
        Needs = RunFeature.ConfigurationFile,
    })
    {
        Refuse = context => context.Simulator.Options.HasFile ? null : RatioLines.NoFile,
        Act = context =>
            context.Simulator.AskHost(new Effect.SaveExpectation(context.Simulator.Options.Changes))
            ?? ActionOutcome.Done,
    };

    public override ActionInfo Info { get; } = new(
        Name,
        "set expectation",
        $"Changes {string.Join(", ", Keys)} at once, also for running tasks and a pending story. "
        + $"{AnyAppKey} is a key of one app, and {AnyPatternKey} is the run time of the tasks "
        + $"with such names. Except for run times, {FrameworkDesign.Unstated} takes a value back.")
    {
        Role = ActionRole.Expectation,
        Danger = Danger.None,
        TakesPairs = true,
        Keywords = "time limit, deadline, run time, finish jobs, services, healthy, verdict",
        Example = "timeout=10s",
    };

    /// <summary>The line that makes a statement about an app.</summary>
    public static string LineOf(AppStatement statement) =>
        $"{Name} {string.Join(' ', statement.Pairs)}";

    public override ActionRefusal? WhyNot(ActionContext context) =>
        Read(context.Line, out var values)
        ?? RefuseTooManyNames([.. context.Simulator.Options.Changes.Values, .. values]);

    public override ActionOutcome Run(ActionContext context)
    {
        var simulator = context.Simulator;
        Read(context.Line, out var values);
        var options = simulator.Options;
        var given = values.Select(value => value.Key);
        var implied = Implied(values).ExceptBy(given, value => value.Key).ToList();
        var hasSideEffect = implied.Exists(value =>
            ExpectationKey.Find(value.Key)?.Write(options.Design, value.Value) != options.Design);
        var changes = options.Changes.With([.. values, .. implied], options);
        simulator.Options = changes.ApplyTo(options);
        if (values.Exists(value => value.Key == RunTimes.Key || IsOfPattern(value)))
        {
            Reconfiguration.ApplyRunTimes(simulator);
        }

        simulator.Observers.OnExpectationChanged();

        context.Details.Expected = hasSideEffect ? [.. values, .. implied] : values;
        return ActionOutcome.Done;
    }

    private static ActionRefusal? Read(ParsedAction line, out List<Value> values)
    {
        values = [];
        foreach (var (written, text) in line.Pairs)
        {
            if (FindNameProblem(written) is { } problem)
            {
                return ActionRefusal.Bad(problem);
            }

            if (ExpectationKey.Find(NameOf(written)) is not { } key)
            {
                return AppKey.Parse(written) is { } ofApp
                    ? RefuseUnknown(ofApp)
                    : RefuseUnknown(written);
            }

            if (key.Type.Check(text) is { } error)
            {
                var reason = $": {key.Type.Explain(error, text)}";
                var label = FieldText.LabelOfExpectation(key.Name);
                return ActionRefusal.Invalid(
                    new(key.Name + reason) { FormText = label + reason }, key.Type.Nearest(text));
            }

            if (values.Exists(value => value.Key == key.Name))
            {
                return ActionRefusal.Bad($"{key.Name} is given more than once");
            }

            values.Add(new(key.Name, key.Normalize(text)));
        }

        if (values is [])
        {
            return ActionRefusal.Bad($"{Name} needs KEY=VALUE such as timeout=10s");
        }

        return HasReplicas(values) && HasOtherKind(values)
            ? ActionRefusal.Bad("only a service has replicas")
            : null;
    }

    private static string? FindNameProblem(string written)
    {
        if (NamedRunTime.FindPattern(written) is { } pattern)
        {
            return NamedRunTime.FindProblem(pattern);
        }

        return AppKey.Parse(written)?.App is { } app ? WorkLikeness.FindTitleProblem(app) : null;
    }

    /// <summary>A key may have dashes for its underscores, but an app or a pattern keeps its own.
    /// </summary>
    private static string NameOf(string written)
    {
        if (AppKey.Parse(written) is { } ofApp)
        {
            return (ofApp with { Key = ofApp.Key.Replace('-', '_') }).Path;
        }

        return NamedRunTime.FindPattern(written) is null ? written.Replace('-', '_') : written;
    }

    private static ActionRefusal RefuseUnknown(string written)
    {
        var ofAnyApp = new AppKey("NAME", written.Split('.')[^1]).Path;
        if (ExpectationKey.Find(ofAnyApp) is not null)
        {
            return ActionRefusal.Bad($"\"{written}\" lacks the name of an app; write {ofAnyApp}");
        }

        var allowed = $"; allowed: {string.Join(", ", Keys)}, {AnyAppKey}, {AnyPatternKey}";
        return ActionRefusal.Bad(
            $"\"{written}\" is unknown{allowed}{NearestName.Suggest(written, Keys)}",
            NearestName.FindAll(written, Keys));
    }

    private static ActionRefusal RefuseUnknown(AppKey written)
    {
        var paths = ExpectationKey.AllOf(written.App).Select(key => key.Name);
        string[] keys = [.. paths.Select(path => path.Split('.')[^1])];
        var allowed = $"; allowed: {string.Join(", ", keys)}";
        var nearest = NearestName.FindAll(written.Key, keys);

        return ActionRefusal.Bad(
            $"\"{written.Path}\" is unknown{allowed}{NearestName.Suggest(written.Key, keys)}",
            [.. nearest.Select(key => (written with { Key = key }).Path)]);
    }

    private static ActionRefusal? RefuseTooManyNames(List<Value> values)
    {
        var names = values.Select(
            value => AppKey.Parse(value.Key)?.App ?? NamedRunTime.FindPattern(value.Key));

        return names.OfType<string>().Distinct().Count() > AppDesign.AppsMax
            ? ActionRefusal.Bad($"{Name} keeps at most {AppDesign.AppsMax} apps and patterns; "
                + $"{AppKey.Prefix}{AppDesign.All}.KEY states a key for all apps")
            : null;
    }

    private static bool IsOfPattern(Value value) => NamedRunTime.FindPattern(value.Key) is not null;

    /// <summary>A new statement replaces an earlier one that contradicts it.</summary>
    private static Value[] Implied(List<Value> values)
    {
        if (HasReplicas(values))
        {
            return [new(FrameworkDesign.KindKey, Service)];
        }

        return HasOtherKind(values)
            ? [new(FrameworkDesign.ReplicasKey, FrameworkDesign.Unstated)]
            : [];
    }

    private static bool HasReplicas(List<Value> values) => values.Exists(value =>
        value is { Key: FrameworkDesign.ReplicasKey, Value: not FrameworkDesign.Unstated });

    private static bool HasOtherKind(List<Value> values) => values.Exists(value =>
        value is { Key: FrameworkDesign.KindKey, Value: not FrameworkDesign.Unstated }
        && value.Value != Service);
}
