namespace MesosMock.Console.Commands;

/// <summary>Menus generated from the action catalogue.</summary>
internal static class ChaosMenus
{
    private const string ForceName = "tasks force";

    // Presets for forms whose action has no default.
    private static readonly Dictionary<string, string> FormDefaults = new(StringComparer.Ordinal)
    {
        ["time step"] = "1s",
        ["time speed"] = "10",
    };

    // With more targets, a menu opens without checking what is possible.
    private const int ChecksMax = 100;

    private const char More = '+';

    public static readonly IReadOnlyList<(char Letter, string State)> States =
    [
        ('f', "FAILED"), ('l', "LOST"), ('d', "DROPPED"), ('k', "KILLED"), ('n', "FINISHED"),
        ('g', "GONE"), ('u', "UNREACHABLE"), ('e', "ERROR"), ('o', "GONE_BY_OPERATOR"),
        ('s', "STAGING"), ('t', "STARTING"), ('r', "RUNNING"), ('i', "KILLING"), ('w', "UNKNOWN"),
    ];

    // The states after these are under "more".
    private const int UsualStates = 8;

    // These are under "more": they are rare, or undo and the "In force" menu do the same.
    private static readonly string[] RareActions =
    [
        "agents new-id", "agents deactivate", "agents reactivate", "agents remove",
        "agents reconfigure", "agents oversubscribe", "offers release", "agents black-hole",
        "tasks message", "tasks hold", "tasks flap-health", "frameworks error", "frameworks expire",
        "frameworks throttle",
    ];

    public static string NounOf(TargetKind kind) => kind.ToString().ToLowerInvariant();

    public static ChaosRequest RequestOf(
        string action, string kind, IReadOnlyList<TargetKey> ids, string arguments = "") =>
        new(ActionCatalogue.Infos.Single(info => info.Name == action), kind, ids, arguments);

    public static Menu ForTargets(
        TargetKind kind, IReadOnlyList<TargetKey> ids, ConsoleContext context)
    {
        var noun = NounOf(kind);
        var infos = ActionCatalogue.Infos.Where(info => info.Takes(kind)
            && info.Key is not null)
            .OrderBy(info => RareActions.Contains(info.Name)).ToArray();
        var note = infos.Any(info => info.Danger == Danger.Final)
            ? $"! asks first · else {Note(ids)}"
            : Note(ids);
        MenuEntry[] entries = [.. infos.Select(info => EntryOf(info, noun, ids, context))];
        context.Check(entries);
        var usual = infos.Count(info => !RareActions.Contains(info.Name));
        return Fold($"chaos · {Describe(noun, ids)}", note, entries, usual, 0, context);
    }

    public static Menu ForStates(IReadOnlyList<TargetKey> ids, ConsoleContext context)
    {
        // If the action is missing from the catalogue, the cluster refuses the line with a reason.
        var info = ActionCatalogue.Infos.FirstOrDefault(action => action.Name == ForceName)
            ?? new ActionInfo(ForceName, "force a state", "");
        var last = context.LastRequest is { Action.Name: ForceName } forced
            ? forced.Arguments.Split(' ')[0]
            : "";
        last = States.Any(state => state.State == last) ? last : "FAILED";
        MenuEntry[] entries =
        [
            .. States.Select(state => new MenuEntry(
                state.Letter, state.State, () => context.Act(Force(state.State)))
            {
                Check = ids.Count > ChecksMax ? "" : Force(state.State).Line,
                Edit = () => context.Open(FormOf(info, "task", ids, context, state.State)),
            }),
        ];
        context.Check(entries);
        var first = Array.FindIndex(entries, entry => entry.Title == last);
        return Fold(
            $"force state · {Describe("task", ids)}",
            Note(ids), entries, UsualStates, first, context);

        ChaosRequest Force(string state) => new(info, "task", ids, state);
    }

    /// <summary>Actions without targets whose names begin with the given noun.</summary>
    public static Menu ForNoun(string noun, string title, ConsoleContext context)
    {
        MenuEntry[] entries =
        [
            .. ActionCatalogue.Infos
                .Where(info => info.Name.StartsWith(noun + " ", StringComparison.Ordinal)
                    && info is { Targets: null, Key: not null })
                .Select(info => EntryOf(info, "", [], context)),
        ];
        context.Check(entries);
        return new(title, "Esc closes", entries);
    }

    public static Form FormOf(string name, ConsoleContext context) =>
        FormOf(ActionCatalogue.Infos.Single(info => info.Name == name), "", [], context, "");

    /// <summary>A menu that shows its first entries, and the others on request.</summary>
    private static Menu Fold(
        string title, string note, MenuEntry[] entries, int shown, int first,
        ConsoleContext context)
    {
        var whole = new Menu(title, note, entries) { First = Math.Max(first, shown) };
        if (entries.Length - shown < 2 || first >= shown)
        {
            return new(title, note, entries) { First = first };
        }

        var more = new MenuEntry(More, "more…", () => context.Open(whole))
        {
            Help = string.Join(", ", entries[shown..].Select(row => $"{row.Letter} {row.Title}")),
        };
        return new(title, note, [.. entries[..shown], more])
        {
            Unlisted = entries[shown..],
            First = first,
        };
    }

    private static MenuEntry EntryOf(
        ActionInfo info, string kind, IReadOnlyList<TargetKey> ids, ConsoleContext context)
    {
        void Edit() => context.Open(FormOf(info, kind, ids, context, ""));
        void Run()
        {
            if (kind.Length == 0)
            {
                context.Act(info.Name);
            }
            else
            {
                context.Act(new ChaosRequest(info, kind, ids, ""));
            }
        }

        var isFinal = info.Danger == Danger.Final;
        var isFilledIn = info.AsksFirst || info.Parameters.Any(parameter => parameter.IsRequired);
        var asks = info.Name == ForceName || isFilledIn;
        var title = asks ? info.Title : info.Title.TrimEnd('…');
        return new(info.Key ?? ' ', title + (isFinal ? " !" : ""),
            info.Name == ForceName ? () => context.Open(ForStates(ids, context))
                : isFilledIn ? Edit : Run)
        {
            Help = info.Help,
            Note = string.Join(' ', info.Parameters
                .Where(parameter => parameter.Default is not null
                    && parameter.Type != ParameterType.Mode)
                .Take(2).Select(parameter => $"{parameter.Name} {parameter.Default}")),
            Check = kind.Length == 0 ? info.Name
                : ids.Count > ChecksMax ? "" : new ChaosRequest(info, kind, ids, "").Line,
            Tone = isFinal ? Tone.Danger : Tone.Text,
            Edit = info.Parameters.Count > 0 ? Edit : null,
        };
    }

    private static Form FormOf(
        ActionInfo info,
        string kind,
        IReadOnlyList<TargetKey> ids,
        ConsoleContext context,
        string first)
    {
        FormField[] fields =
        [
            .. info.Parameters.Select((parameter, place) => new FormField(
                parameter.Name.Length > 1 ? parameter.Name : parameter.Help,
                parameter.Range is null ? parameter.Help
                    : $"{parameter.Help}: {parameter.Range.Replace("|", " | ")}",
                place == 0 && first.Length > 0 ? first
                    : parameter.Default ?? FormDefaults.GetValueOrDefault(info.Name, ""))),
        ];
        var title = kind.Length == 0 ? info.Title : $"{info.Title} · {Describe(kind, ids)}";
        return new Form(title, fields, filled =>
        {
            var arguments = ArgumentsOf(info, filled);
            if (kind.Length == 0)
            {
                context.Act($"{info.Name} {arguments}".TrimEnd());
            }
            else
            {
                context.Act(new ChaosRequest(info, kind, ids, arguments));
            }
        });
    }

    private static string ArgumentsOf(ActionInfo info, IReadOnlyList<string> texts)
    {
        List<string> words = [];
        foreach (var (parameter, text) in info.Parameters.Zip(texts))
        {
            if (text.Length == 0 || (text == parameter.Default && !parameter.IsPositional))
            {
                continue;
            }

            var value = parameter.IsRest
                ? QuotedText.Of(text)
                : ChaosRequest.Quote(text);
            words.Add(parameter.IsPositional ? value
                : parameter.Type == ParameterType.Flag ? $"--{parameter.Name}={value}"
                : $"--{parameter.Name} {value}");
        }

        return string.Join(' ', words);
    }

    private static string Describe(string noun, IReadOnlyList<TargetKey> ids) =>
        ids.Count == 1 ? $"{noun} {ShortId.Of(ids[0].Id)}" : $"{ids.Count:N0} {noun}s";

    private static string Note(IReadOnlyList<TargetKey> ids) => ids.Count > 1
        ? "asks once · Shift+letter: form"
        : "acts at once · Shift+letter: form";
}

/// <summary>An action with its targets, fixed when the key was pressed.</summary>
internal sealed record ChaosRequest(
    ActionInfo Action, string Kind, IReadOnlyList<TargetKey> Targets, string Arguments)
{
    private const int NamesMax = 8;

    // Lasting actions on more tasks than this need the same confirmation as final ones.
    private const int LastingMax = 10;

    /// <summary>Title of the confirmation, such as <c>force state: FAILED</c>.</summary>
    public string Title => Arguments.Length == 0
        ? Action.Title
        : $"{Action.Title.TrimEnd('…')}: {Arguments}";

    public string Subject => Targets.Count == 1
        ? $"on {Kind} {ShortId.Of(Targets[0].Id)}"
        : $"on {Targets.Count:N0} {Kind}s: "
            + string.Join(", ", Targets.Take(NamesMax).Select(key => $"{ShortId.Of(key.Id)}"))
            + (Targets.Count > NamesMax ? ", …" : "");

    /// <summary>Whether the damage is permanent, so that Enter alone must not confirm it.</summary>
    public bool IsFinal => Action.Danger == Danger.Final
        || (Action.Danger == Danger.Lasting && Targets.Count > LastingMax);

    public string Line =>
        $"{Action.Name} {SelectorOf(Kind, Targets)} {Arguments}".TrimEnd();

    /// <summary>Selectors of the targets: one, or one per framework if frameworks must be
    /// named.</summary>
    public static string SelectorOf(string kind, IReadOnlyList<TargetKey> targets) =>
        string.Join(' ', targets.GroupBy(target => target.Framework, target => target.Id)
            .Select(group => $"{kind}({MatchesOf(group)})"));

    /// <summary>Quotes text unless it is plain, as IDs usually are.</summary>
    public static string Quote(string text) =>
        text.Length > 0 && text.All(IsPlain) ? text : QuotedText.Of(text);

    private static string MatchesOf(IGrouping<string, string> ids) => ids.Key.Length == 0
        ? string.Join(',', ids.Select(Quote))
        : string.Join(',', ids.Select(id => $"id={Quote(id)}")) + $",framework={Quote(ids.Key)}";

    private static bool IsPlain(char character) =>
        char.IsLetterOrDigit(character) || "-_.:/".Contains(character);
}
