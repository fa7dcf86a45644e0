using System.Globalization;

namespace MesosMock.Simulation.Actions;

/// <summary>Settings as the pairs of a line, and what is done to all of them.</summary>
internal static class RatioLines
{
    public static readonly PlainAction[] Actions =
    [
        new(new(
            "ratio reset",
            "reset ratios",
            "All ratios, delays and switches are as they were configured, and no temporary one is "
                + "left.")
        {
            Danger = Danger.None,
            Undo = UndoKind.Exact,
        })
        {
            Act = Reset,
        },
        new(new(
            "ratio save",
            "save ratios",
            "Writes the lasting values into the configuration file, and nothing else; temporary "
                + "ones are never saved.")
        {
            Danger = Danger.None,
        })
        {
            Refuse = context => context.Simulator.Options.HasFile
                ? null
                : "there is no configuration file to save to",
            Act = Save,
        },
    ];

    public static string Of(IEnumerable<EmulationSetting> keys, EmulationValues ratios) =>
        string.Join(' ', keys.Select(key => $"{key.Name}={key.Read(ratios)}"));

    private static ActionOutcome Reset(ActionContext context)
    {
        var book = context.Simulator.SettingOverrides;
        var (before, inForce) = (book.Lasting, book.InForce);
        book.Reset();
        var configured = book.Lasting;
        var changed = EmulationSettings.All
            .Where(key => key.Read(before) != key.Read(configured)
                || key.Read(inForce) != key.Read(configured))
            .ToArray();
        return changed.Length == 0
            ? ActionOutcome.Done("all ratios are as configured already")
            : ActionOutcome.Done($"{Of(changed, configured)} as configured") with
            {
                UndoAction = "ratio set " + Of(changed, before),
            };
    }

    private static ActionOutcome Save(ActionContext context)
    {
        var lasting = context.Simulator.SettingOverrides.Lasting;
        var defaults = new EmulationValues(new(), new());
        var refusal = context.Simulator.Write(new Effect.SaveRatios(
            [.. EmulationSettings.All.Select(key => new SavedRatio(
                key.FullKey, key.Read(lasting), key.Read(defaults)))]));
        return refusal ?? ActionOutcome.Done("the lasting ratios are in the configuration file");
    }
}

internal sealed class SetRatios : ClusterAction
{
    private const string For = "for";
    private const string Then = "then";

    public override ActionInfo Info { get; } = new(
        "ratio set",
        "set ratios",
        "Changes ratios, delays and switches of tasks from the next draw on, for good or for a "
            + "time; ratios are fractions from 0 to 1.")
    {
        Parameters =
        [
            new(For, ParameterType.Duration, "until they are as before again"),
            new(Then, ParameterType.Text, "what they are after that time; as before without it"),
        ],
        TakesPairs = true,
        Undo = UndoKind.Exact,
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var changes = new List<(EmulationSetting Key, RatioValue Value)>();
        foreach (var (written, text) in context.Line.Pairs)
        {
            if (Read(written, text, changes) is { } refusal)
            {
                return refusal;
            }
        }

        var book = context.Simulator.SettingOverrides;
        var span = context.Arguments.OptionalDuration(For);
        if ((ReadThen(context, changes, out var then) ?? Check(book, changes, span)) is { } wrong)
        {
            return wrong;
        }

        var before = RatioLines.Of(changes.Select(change => change.Key), book.InForce);
        var former = Former(book.Lasting, changes, then);
        var interrupted = span is null ? FindInterrupted(changes, context.Simulator) : null;
        book.Set(then, null);
        book.Set(changes, span);
        return ActionOutcome.Done(
            string.Join(", ", changes.Select(change =>
                $"{change.Key.Name}={change.Value}"))
            + (span is null ? "" : $" for {context.Arguments.Words(For)}")
            + $"; was {before}") with
        {
            UndoAction = "ratio set "
                + (interrupted ?? RatioLines.Of(changes.Select(change => change.Key), former)),
            IsInEffect = () => changes.Exists(one => one.Key.Read(book.InForce).Equals(one.Value))
                || then.Exists(one => one.Key.Read(book.Lasting).Equals(one.Value)
                    && !one.Key.Read(former).Equals(one.Value)),
        };
    }

    /// <summary>If a line only ends a temporary value, that value with the time that it had left;
    /// else null.</summary>
    private static string? FindInterrupted(
        List<(EmulationSetting Key, RatioValue Value)> changes, Simulator simulator)
    {
        var book = simulator.SettingOverrides;
        return changes is [var (key, value)] && key.Read(book.Lasting).Equals(value)
            && book.Temporaries.Where(one => one.Key == key).Max(one => (Instant?)one.Until)
                - simulator.Now is { } left
            ? $"{RatioLines.Of([key], book.InForce)} for {DurationText.Format(left)}"
            : null;
    }

    /// <summary>
    /// What an undo restores: the permanent values from before. If the line sets a value that is
    /// already permanent, to limit a trial in time, it restores the value after that time.
    /// </summary>
    private static EmulationValues Former(
        EmulationValues lasting,
        List<(EmulationSetting Key, RatioValue Value)> changes,
        List<(EmulationSetting Key, RatioValue Value)> then) => changes.Zip(then)
        .Where(pair => pair.First.Key.Read(lasting).Equals(pair.First.Value))
        .Aggregate(
            lasting, (ratios, pair) => pair.Second.Key.Write(ratios, pair.Second.Value));

    /// <summary>The value to return to; the current one may only be a trial.</summary>
    private static ActionRefusal? ReadThen(
        ActionContext context,
        List<(EmulationSetting Key, RatioValue Value)> changes,
        out List<(EmulationSetting Key, RatioValue Value)> then)
    {
        then = [];
        if (context.Arguments.Text(Then) is not { } text)
        {
            return null;
        }

        if (!context.Arguments.Has(For))
        {
            return ActionRefusal.Bad("then needs a time, as in task_failed=0.5 for 30s then=0");
        }

        foreach (var (key, _) in changes)
        {
            if (Read(key.Name, text, then) is { } refusal)
            {
                return refusal;
            }
        }

        return Check(context.Simulator.SettingOverrides, then, null);
    }

    private static ActionRefusal? Read(
        string written, string text, List<(EmulationSetting Key, RatioValue Value)> changes)
    {
        if (EmulationSettings.Find(written) is not { } key)
        {
            // In a short line the end of a long list of names would be truncated.
            var near = NearestName.FindAll(written, EmulationSettings.Names);
            return ActionRefusal.Bad(
                $"\"{written}\" is not a ratio" + (near.Count > 0
                    ? NearestName.Suggest(written, EmulationSettings.Names)
                    : $"; allowed: {string.Join(", ", EmulationSettings.Names)}"),
                near);
        }

        if (key.Parse(text) is not { } value)
        {
            return ActionRefusal.Bad(
                $"{key.Name}: \"{text}\" is not allowed; allowed: {key.Allowed}");
        }

        if (changes.Any(change => change.Key == key))
        {
            return ActionRefusal.Bad($"{key.Name} is given more than once");
        }

        changes.Add((key, value));
        return null;
    }

    private static ActionRefusal? Check(
        SettingOverrides book,
        List<(EmulationSetting Key, RatioValue Value)> changes,
        TimeSpan? span)
    {
        if (changes.Count == 0)
        {
            return ActionRefusal.Bad("ratio set needs KEY=VALUE such as task_failed=0.2");
        }

        var preview = book.Preview(changes);
        if (preview.IsValid && (span is not null || book.StaysValid(changes)))
        {
            return null;
        }

        var isOfAgents = !EmulationValues.FitsInOne(preview.Agents.RatioSum);
        var sum = isOfAgents ? preview.Agents.RatioSum : preview.Tasks.EndRatioSum;
        var shares = EmulationSettings.All
            .Where(key => key.IsShare && key.IsOfAgents == isOfAgents && key.Share(preview) > 0)
            .Select(key => $"{key.Name} {key.Read(preview)}");
        return ActionRefusal.Bad(string.Create(
            CultureInfo.InvariantCulture,
            $"the sum of {string.Join(" + ", shares)} is {sum:0.######}; allowed: at most 1"));
    }
}
