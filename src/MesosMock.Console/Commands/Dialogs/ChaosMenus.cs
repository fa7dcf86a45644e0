namespace MesosMock.Console.Commands;

/// <summary>Menus generated from the action catalogue.</summary>
internal static class ChaosMenus
{
    private const string ForceName = "tasks force";

    // Field labels for parameters whose names are clear only within an action line.
    private static readonly Dictionary<string, string> FieldNames = new(StringComparer.Ordinal)
    {
        ["for"] = "duration",
        ["in"] = "starts in",
        ["after"] = "expires after",
        ["max"] = "hits at most",
        ["to"] = "next leader",
        ["gap"] = "time without a master",
        ["down"] = "downtime",
        ["detect"] = "detection time",
        ["agents-back"] = "agents back after",
        ["grace"] = "grace period",
        ["next"] = "message to lose",
        ["seq"] = "story number",
        ["rate"] = "updates per second",
        ["illegal"] = "also ended tasks",
        ["silent"] = "without RESCIND",
        ["revocable"] = "revocable resources",
        ["error"] = "error text",
        ["share"] = "share taken",
    };

    // The defaults that a menu's entry tells, with the words before each value.
    private static readonly Dictionary<string, string> DefaultWords = new(StringComparer.Ordinal)
    {
        ["return-after"] = "for",
        ["down"] = "down for",
        ["gap"] = "no master for",
        ["in"] = "starts in",
        ["for"] = "for",
        ["share"] = "takes",
        ["next"] = "its next",
    };

    // With more targets than this, a menu opens without checking which actions are possible.
    private const int ChecksMax = 100;

    private const char More = '+';

    // The menus of tasks and of agents have another action under m.
    private const char FailoverLetter = '#';
    private const string FailoverName = "master failover";
    private const string ActNote = "Press a key to act, or the right arrow for options.";

    // The target kind of an action that takes no targets.
    private const string NoTargets = "";

    public static readonly IReadOnlyList<(char Letter, string State)> States =
    [
        ('f', "FAILED"), ('l', "LOST"), ('d', "DROPPED"), ('k', "KILLED"), ('n', "FINISHED"),
        ('g', "GONE"), ('u', "UNREACHABLE"), ('e', "ERROR"), ('o', "GONE_BY_OPERATOR"),
        ('s', "STAGING"), ('t', "STARTING"), ('r', "RUNNING"), ('i', "KILLING"), ('w', "UNKNOWN"),
    ];

    // Task states beyond this count are listed under the menu entry "more".
    private const int UsualStates = 8;

    public static string NounOf(TargetKind kind) => kind.ToString().ToLowerInvariant();

    /// <summary>Names one target or a group, and counts others.</summary>
    public static string Describe(
        string noun, IReadOnlyList<TargetKey> ids, ConsoleContext context) => ids switch
        {
            TargetGroup { Group.Name: var name } => GroupNames.WithCount(name, ids.Count, noun),
            [var only] when noun == NounOf(TargetKind.Task) =>
                $"{noun} {context.LabelsOf([only.Id])[0].Text}",
            [var only] => $"{noun} {ShortNames.Of(only.Id)}",
            _ => $"{ids.Count:N0} {noun}s",
        };

    public static ChaosRequest RequestOf(
        string action, string kind, IReadOnlyList<TargetKey> ids, string arguments = "") =>
        new(ActionCatalogue.Infos.Single(info => info.Name == action), kind, ids, arguments);

    public static Menu ForTargets(
        TargetKind kind,
        IReadOnlyList<TargetKey> ids,
        ConsoleContext context,
        params MenuEntry[] others)
    {
        var noun = NounOf(kind);
        var byIsListed = ActionCatalogue.Infos
            .Where(info => info.Takes(kind) && info.Key is not null && info.IsInMenu)
            .ToLookup(info => info.Needs.IsIn(context.View));
        var usual = byIsListed[true].Where(info => !info.IsRare);
        var rare = byIsListed[true].Where(info => info.IsRare);
        var infos = usual.Concat(rare).ToArray();
        MenuEntry[] entries = [.. infos.Select(info => EntryOf(info, noun, ids, context))];
        var title = $"actions on {Describe(noun, ids, context)}";
        var usualCount = usual.Count();
        others = [FailoverEntryOf(context), .. others];
        MenuEntry[] all = [.. entries[..usualCount], .. others, .. entries[usualCount..]];
        context.Check(all);

        // Pressing the letter of an action that the menu does not list still shows what the action
        // needs.
        var whole = new Menu(title, ActNote, all)
        {
            Unlisted = [.. byIsListed[false].Select(info => EntryOf(info, noun, ids, context))],
        };
        return Fold(whole, shown: usualCount + others.Length, context);
    }

    /// <summary>The shortage entry is listed even with infinite capacity, to explain what to
    /// change.</summary>
    public static MenuEntry ShortageEntryOf(ConsoleContext context)
    {
        var info = ActionCatalogue.Infos.Single(action => action.Name == ShortageAction.Name);
        return EntryOf(info, NoTargets, [], context);
    }

    public static MenuEntry FailoverEntryOf(ConsoleContext context)
    {
        var info = ActionCatalogue.Infos.Single(action => action.Name == FailoverName);
        return EntryOf(info with { Key = FailoverLetter }, NoTargets, [], context);
    }

    /// <summary>The board's menu while no target is under the cursor.</summary>
    public static Menu ForCluster(ConsoleContext context)
    {
        MenuEntry[] entries = [FailoverEntryOf(context), ShortageEntryOf(context)];
        context.Check(entries);
        return new("actions on the cluster", ActNote, entries);
    }

    public static Menu ForStates(IReadOnlyList<TargetKey> ids, ConsoleContext context)
    {
        // If the action is missing from the catalogue, the cluster refuses the line with a reason.
        var info = ActionCatalogue.Infos.FirstOrDefault(action => action.Name == ForceName)
            ?? new ActionInfo(ForceName, "force a state", "");
        var lastState = context.LastRequest is { Action.Name: ForceName } forced
            ? forced.Arguments.Split(' ')[0]
            : "";
        if (!States.Any(state => state.State == lastState))
        {
            lastState = "FAILED";
        }

        MenuEntry[] entries = [.. States.Select(state => CreateEntry(state.Letter, state.State))];
        context.Check(entries);
        var selected = Array.FindIndex(entries, entry => entry.Title == lastState);
        var title = $"fail or drop {Describe("task", ids, context)}";
        return Fold(new(title, ActNote, entries) { First = selected }, UsualStates, context);

        MenuEntry CreateEntry(char letter, string state)
        {
            var request = new ChaosRequest(info, "task", ids, state);
            return new MenuEntry(letter, state, () => context.Act(request))
            {
                Check = CheckLineOf(request),
                Edit = () => context.Open(FormOf(info, "task", ids, context, state)),
            };
        }
    }

    /// <summary>A menu of the actions that take no targets and whose names begin with the given
    /// noun.</summary>
    public static Menu ForNoun(string noun, ConsoleContext context)
    {
        MenuEntry[] entries =
        [
            .. ActionCatalogue.Infos
                .Where(info => info.Name.StartsWith(noun + " ", StringComparison.Ordinal)
                    && info is { Targets: null, Key: not null })
                .Select(info => EntryOf(info, NoTargets, [], context)),
        ];
        context.Check(entries);
        return new(noun, ActNote, entries);
    }

    /// <summary>The actions on the framework's process. They are folded below the demo's bugs.
    /// </summary>
    public static Menu ForProcess(MenuEntry[] bugs, ConsoleContext context)
    {
        var actions = ForNoun(SchedulerActions.Noun, context).Entries;
        var process = new Menu("the framework's process", ActNote, actions) { Unlisted = bugs };
        if (bugs is [])
        {
            return process;
        }

        var more = new MenuEntry(More, "restart, kill or pause it…", () => context.Open(process));
        return new("plant a bug in the demo framework", "Press a digit.", [.. bugs, more])
        {
            Unlisted = actions,
        };
    }

    public static Form FormOf(string name, ConsoleContext context)
    {
        var info = ActionCatalogue.Infos.Single(action => action.Name == name);
        return FormOf(info, NoTargets, ids: [], context, firstValue: "");
    }

    /// <summary>A menu that shows its first entries, and the others on request.</summary>
    private static Menu Fold(Menu menu, int shown, ConsoleContext context)
    {
        MenuEntry[] entries = [.. menu.Entries];
        var foldedCount = entries.Length - shown;
        var wouldHideSelection = menu.Selected >= shown;
        if (foldedCount < 2 || wouldHideSelection)
        {
            return menu;
        }

        var whole = new Menu(menu.Title, menu.Note, entries)
        {
            Unlisted = menu.Unlisted,
            First = shown,
        };
        var more = new MenuEntry(More, "more…", () => context.Open(whole))
        {
            Help = string.Join(", ", entries[shown..].Select(row => $"{row.Letter} {row.Title}")),
        };
        return new(menu.Title, menu.Note, [.. entries[..shown], more])
        {
            Unlisted = [.. entries[shown..], .. menu.Unlisted],
            First = menu.Selected,
        };
    }

    private static MenuEntry EntryOf(
        ActionInfo info, string kind, IReadOnlyList<TargetKey> ids, ConsoleContext context)
    {
        var request = new ChaosRequest(info, kind, ids, Arguments: "");
        var needsForm = info.AsksFirst || info.Parameters.Any(parameter => parameter.IsRequired);

        void OpenForm() => context.Open(FormOf(info, kind, ids, context, firstValue: ""));
        void Run()
        {
            if (info.Name == ForceName)
            {
                context.Open(ForStates(ids, context));
            }
            else if (needsForm)
            {
                OpenForm();
            }
            else if (kind == NoTargets)
            {
                context.Act(info.Name);
            }
            else
            {
                context.Act(request);
            }
        }

        var isFinal = info.Danger == Danger.Final;
        var opensDialog = info.Name == ForceName || needsForm;
        var title = opensDialog ? info.Title : info.Title.TrimEnd('…');
        return new MenuEntry(info.Key ?? ' ', title, Run)
        {
            Help = info.Help,
            Note = isFinal ? "asks first" : DescribeDefaults(info),
            Check = kind == NoTargets ? info.Name : CheckLineOf(request),
            Tone = isFinal ? Tone.Danger : Tone.Text,
            Edit = info.Parameters.Count > 0 ? OpenForm : null,
        };
    }

    /// <summary>Such as <c>no master for 5s</c>; may be empty.</summary>
    private static string DescribeDefaults(ActionInfo info)
    {
        var defaults =
            from parameter in info.Parameters
            where parameter.Default is not null && DefaultWords.ContainsKey(parameter.Name)
            select $"{DefaultWords[parameter.Name]} {parameter.Default}";

        // The downtime of the old master matters only among several.
        return string.Join(' ', defaults.Take(info.Name == FailoverName ? 1 : 2));
    }

    private static Form FormOf(
        ActionInfo info,
        string kind,
        IReadOnlyList<TargetKey> ids,
        ConsoleContext context,
        string firstValue)
    {
        var parameters = info.Parameters.Where(one => one.Needs.IsIn(context.View)).ToArray();
        FormField[] fields = [.. parameters.Select(parameter => FieldOf(info, parameter))];
        if (firstValue.Length > 0 && fields.Length > 0)
        {
            fields[0] = fields[0] with { Preset = firstValue };
        }

        var deed = info.Title.TrimEnd('…');
        var title = kind == NoTargets ? deed : $"{deed} · {Describe(kind, ids, context)}";
        return new Form(title, fields, filled =>
        {
            var arguments = ArgumentsOf(parameters, filled);
            if (kind == NoTargets)
            {
                context.Act($"{info.Name} {arguments}".TrimEnd());
            }
            else
            {
                context.Act(new ChaosRequest(info, kind, ids, arguments));
            }
        });
    }

    private static FormField FieldOf(ActionInfo info, ActionParameter parameter)
    {
        var hasReadableName = parameter.Name.Length > 1;
        var name = hasReadableName
            ? FieldNames.GetValueOrDefault(parameter.Name, parameter.Name.Replace('-', ' '))
            : parameter.Help;
        var help = parameter.Help;
        if (parameter.Range is { } range)
        {
            help += $": {range.Replace("|", " | ")}";
        }

        var preset = parameter.Default ?? parameter.Preset;

        // Keep blanks only in message fields. The text parameters of actions without targets are
        // IDs, selectors and file names.
        var isMessage = info.Targets is not null
            && parameter is { Type: ParameterType.Text, Meaning: null };
        return new FormField(name, help, preset) { KeepsBlanks = isMessage };
    }

    private static string CheckLineOf(ChaosRequest request) =>
        request.Targets.Count > ChecksMax ? "" : request.Line;

    private static string ArgumentsOf(ActionParameter[] parameters, IReadOnlyList<string> texts)
    {
        List<string> words = [];
        foreach (var (parameter, text) in parameters.Zip(texts))
        {
            var isDefaultOption = text == parameter.Default && !parameter.IsPositional;
            if (text.Length == 0 || isDefaultOption)
            {
                continue;
            }

            var value = parameter.IsRest
                ? QuotedText.Of(text)
                : ChaosRequest.Quote(text);
            words.Add(parameter switch
            {
                { IsPositional: true } => value,
                { Type: ParameterType.Flag } => $"--{parameter.Name}={value}",
                _ => $"--{parameter.Name} {value}",
            });
        }

        return string.Join(' ', words);
    }
}

/// <summary>An action with its targets, fixed when the key was pressed.</summary>
internal sealed record ChaosRequest(
    ActionInfo Action, string Kind, IReadOnlyList<TargetKey> Targets, string Arguments)
{
    private const int NamesMax = 8;

    // A lasting action on more tasks than this needs the same confirmation as an irreversible one.
    private const int LastingMax = 10;

    /// <summary>Title of the confirmation, such as <c>fail or drop task: FAILED</c>.</summary>
    public string Title => Arguments.Length == 0
        ? Action.Title
        : $"{Action.Title.TrimEnd('…')}: {Arguments}";

    /// <summary>Whether the damage is permanent, so that Enter alone must not confirm it.</summary>
    public bool IsFinal => Action.Danger == Danger.Final
        || (Action.Danger == Danger.Lasting && Targets.Count > LastingMax);

    public string SubjectIn(ConsoleContext context)
    {
        if (Targets is TargetGroup or { Count: 1 })
        {
            return $"on {ChaosMenus.Describe(Kind, Targets, context)}";
        }

        if (Kind == ChaosMenus.NounOf(TargetKind.Task))
        {
            var tasks = context.LabelsOf([.. Targets.Select(key => key.Id)]);
            return $"on {Targets.Count:N0} tasks: {TaskLabel.List(tasks, NamesMax)}";
        }

        var names = Targets.Take(NamesMax).Select(key => ShortNames.Of(key.Id));
        var more = Targets.Count > NamesMax ? ", …" : "";
        return $"on {Targets.Count:N0} {Kind}s: {string.Join(", ", names)}{more}";
    }

    public string Line =>
        $"{Action.Name} {SelectorOf(Kind, Targets)} {Arguments}".TrimEnd();

    /// <summary>Selectors of the targets: one, or one per framework if frameworks must be
    /// named.</summary>
    public static string SelectorOf(string kind, IReadOnlyList<TargetKey> targets)
    {
        if (targets is TargetGroup { Group.Condition: { } condition })
        {
            return $"{kind}({condition})";
        }

        var idsByFramework = targets.GroupBy(target => target.Framework, target => target.Id);
        var selectors = idsByFramework.Select(ids => $"{kind}({MatchesOf(ids.Key, ids)})");
        return string.Join(' ', selectors);
    }

    /// <summary>Quotes text unless it is plain, as IDs usually are.</summary>
    public static string Quote(string text) =>
        text.Length > 0 && text.All(IsPlain) ? text : QuotedText.Of(text);

    private static string MatchesOf(string framework, IEnumerable<string> ids)
    {
        if (framework.Length == 0)
        {
            return string.Join(',', ids.Select(Quote));
        }

        var idMatches = string.Join(',', ids.Select(id => $"id={Quote(id)}"));
        return $"{idMatches},framework={Quote(framework)}";
    }

    private static bool IsPlain(char character) =>
        char.IsLetterOrDigit(character) || "-_.:/".Contains(character);
}
