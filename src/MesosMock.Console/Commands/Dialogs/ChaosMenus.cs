namespace MesosMock.Console.Commands;

/// <summary>Menus generated from the action catalogue.</summary>
internal static class ChaosMenus
{
    private const string ForceName = "tasks force";

    // The defaults that a menu's entry tells, with the words before each value.
    private static readonly Dictionary<string, string> DefaultWords = new(StringComparer.Ordinal)
    {
        ["return-after"] = "for",
        ["down"] = "down for",
        ["gap"] = "no master for",
        ["in"] = "starts in",
        ["for"] = "for",
        ["share"] = "takes",
        ["next"] = "loses the",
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
    public static TargetNames NamesOf(
        string noun, IReadOnlyList<TargetKey> ids, ConsoleContext context)
    {
        var kind = Enum.Parse<TargetKind>(noun, ignoreCase: true);
        return ids switch
        {
            TargetGroup { Group.Name: var name } => TargetNames.OfGroup(kind, name, ids.Count),
            [var only] => TargetNames.OfOne(kind, NameOf(kind, only, context)),
            _ => TargetNames.OfSeveral(kind, ids.Count),
        };
    }

    public static string NameOf(TargetKind kind, TargetKey key, ConsoleContext context) =>
        kind switch
        {
            TargetKind.Task => context.NameOfTask(key),
            TargetKind.Framework when FindFramework(key.Id, context.View) is { } framework =>
                ShortNames.Of(framework.Info.Name),
            TargetKind.Offer => ShortNames.Of($"{ShortId.Of(key.Id)}"),
            _ => ShortNames.Of(key.Id),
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
        var title = $"actions on {NamesOf(noun, ids, context).Long}";
        var usualCount = usual.Count();
        var ofJobs = kind == TargetKind.Task ? JobPatternForm.EntriesOf(ids, context) : [];
        others = [.. ofJobs, FailoverEntryOf(context), .. others];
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
        var title = $"fail or drop {NamesOf("task", ids, context).Long}";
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

    /// <returns>Null if the name would not tell the framework from another.</returns>
    private static FrameworkView? FindFramework(string id, ObservedView? view)
    {
        var found = view?.Frameworks.Concat(view.CompletedFrameworks)
            .Concat(view.UnrecoveredFrameworks)
            .FirstOrDefault(framework => framework.Id.Value == id);
        var hasTwin = view?.Frameworks.Any(
            other => other.Info.Name == found?.Info.Name && other.Id.Value != id);
        return hasTwin is false ? found : null;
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
        var title = kind == NoTargets ? deed : $"{deed} · {NamesOf(kind, ids, context).Long}";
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
        var name = hasReadableName ? FieldText.LabelOf(parameter.Name) : parameter.Help;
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
