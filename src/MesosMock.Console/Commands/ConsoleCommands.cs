namespace MesosMock.Console.Commands;

/// <summary>Runs typed lines: commands of the console, and actions for the cluster.</summary>
internal sealed class ConsoleCommands(
    ConsoleContext context, PaneDeck deck, Action<Pane> show)
{
    private const int TargetsMax = 8;

    private readonly List<string> _history = [];

    public void OpenPalette() => context.Open(new Palette(
        CreatePaletteEntries(), FindTargets, EntryOf, _history, line => Run(Prepare(line))));

    public void Run(string line)
    {
        var words = line.Split(' ', 2, StringSplitOptions.TrimEntries);
        var rest = words.Length > 1 ? words[1] : "";
        switch (words[0])
        {
            case "quit" or "q":
                AskToQuit();
                break;
            case "log":
                context.Open(new LogPage(context));
                break;
            case "demo":
                StartDemo();
                break;
            case "theme":
                UseTheme(rest);
                break;
            case "readonly" when context.Facts.IsReadOnly:
                context.Notify("--read-only applies until the console is restarted", Tone.Lost);
                break;
            case "readonly":
                context.IsReadOnly = rest != "off";
                context.Notify(context.IsReadOnly ? "actions are disabled" : "actions are enabled");
                break;
            case "scenario":
                var marked = deck.Panes.SelectMany(pane => pane.MarkedEntries).ToHashSet();
                ScenarioExport.Run(rest, marked, context);
                break;
            case BreakActions.Noun when rest.Length == 0:
                BreakKeys.Open(context);
                break;
            case "pane":
                ShowPane(rest);
                break;
            default:
                ShowPaneOrAct(words[0], rest, line);
                break;
        }
    }

    /// <summary>Opens a pane with a search text; Esc returns to the previous pane.</summary>
    public void GoInto(string line)
    {
        var before = deck.Focused;
        ShowPane(line);
        if (deck.Focused != before)
        {
            deck.BeginDrillDown();
        }
    }

    public void AskToQuit()
    {
        var connected = context.View?.Frameworks.Count(framework => framework.IsConnected) ?? 0;
        if (context.Facts.IsRemote || connected == 0)
        {
            context.Send(new Intent.Quit());
            return;
        }

        var detail = connected == 1
            ? "1 connected framework loses its master"
            : $"{connected} connected frameworks lose their master";
        ConfirmQuit(detail);
    }

    public void ConfirmQuit(string detail) =>
        context.Open(new Question("quit", detail, () => context.Send(new Intent.Quit()))
        {
            ConfirmKeys = [KeyOf("quit"), "Ctrl-C"],
            IsAboutQuitting = true,
        });

    /// <summary>Replaces the words <c>selected</c> and <c>marked</c> by selectors.</summary>
    public string Prepare(string line) => FillSelectors(line, word => word switch
    {
        "selected" => deck.Focused.SelectedSelector,
        "marked" => deck.Focused.MarkedSelector,
        _ => null,
    });

    /// <summary>Replaces the words of an action line that stand for selectors, except in a text
    /// argument.</summary>
    /// <param name="line">The typed line.</param>
    /// <param name="selectorOf">The selector that a word stands for; null for none.</param>
    public static string FillSelectors(string line, Func<string, string?> selectorOf)
    {
        var filled = "";
        Index restStart = 0;
        foreach (var word in ActionLexer.Read(line) ?? [])
        {
            if (selectorOf(word.Text) is not { } selector)
            {
                continue;
            }

            filled += line[restStart..word.Place.Start];
            restStart = word.Place.End;
            filled += IsText(filled, word.Text) ? word.Text : selector;
        }

        return filled + line[restStart..];
    }

    private static bool IsText(string before, string word)
    {
        var words = ActionLexer.Split(before) ?? [];
        ActionNames.Parse(words, out var action, out _);
        if (action?.Info is not { Targets: not null } info)
        {
            return false;
        }

        var followsTextOption = info.Parameters.Any(parameter =>
            parameter.Type == ParameterType.Text && words[^1] == $"--{parameter.Name}");

        // Do not expand "selected" or "marked" to targets if the action line is already valid with
        // that word as plain text.
        return followsTextOption || ActionCatalogue.Read(before + word, out _) is not null;
    }

    private void ShowPaneOrAct(string first, string rest, string line)
    {
        var isPane = deck.Panes.Any(pane => pane.IsCalled(first));
        if (isPane && (rest.Length == 0 || rest[0] == '/'))
        {
            ShowPane(line);
        }
        else
        {
            context.Act(line, isTyped: true);
        }
    }

    private void ShowPane(string text)
    {
        var words = text.Split('/', 2, StringSplitOptions.TrimEntries);
        if (deck.Panes.FirstOrDefault(pane => pane.IsCalled(words[0])) is not { } found)
        {
            var names = deck.Panes.Select(pane => pane.Title.ToLowerInvariant());
            context.Notify($"unknown pane {words[0]}{NearestName.Suggest(words[0], names)}",
                Tone.Failed);
            return;
        }

        show(found);
        if (words.Length > 1)
        {
            found.UseFilter(words[1]);
        }
    }

    private void StartDemo()
    {
        if (context.Sources.Demo is not { } demo)
        {
            context.Notify("only the mock's own console can start the demo framework", Tone.Lost);
        }
        else if (!context.RefusesChanges())
        {
            context.Notify(demo.TryStart(isAlone: context.View is { HasFramework: false })
                ? "the demo framework runs; its tasks appear on the board"
                : "the demo framework was started already");
        }
    }

    private void UseTheme(string name)
    {
        if (name.Length > 0)
        {
            context.Send(new Intent.UseTheme(name));
        }
        else
        {
            context.Notify($"themes: {string.Join(", ", context.Facts.Themes)}, or a file");
        }
    }

    private PaletteEntry[] CreatePaletteEntries()
    {
        var panes = deck.Panes.Select(pane => new PaletteEntry(
            pane.Title.ToLowerInvariant(),
            "opens this pane",
            pane.FindOwnKey() ?? ""));
        var selector = deck.Focused.SelectedSelector;
        PaletteEntry[] actions =
            [.. ActionCatalogue.Infos.SelectMany(info => EntriesOf(info, selector))];
        context.Check(actions);
        List<PaletteEntry> entries =
        [
            .. panes, .. actions, .. FaultCatalogue.All.Select(EntryOf),
            .. context.Facts.Themes.Select(name =>
                new PaletteEntry($"theme {name}", "use this theme")),
            new("theme", "selects a theme by name or file") { NeedsMore = true },
            new("demo", "starts the demo framework", KeyOf(GlobalKeys.Demo))
            {
                IsHidden = context.Facts.IsRemote,
            },
            new(ScenarioExport.Command, "exports a test or a talk", KeyOf(GlobalKeys.Export))
            {
                Keywords = "save, regression test",
            },
            new("log", "shows the log of the process"),
        ];
        if (!context.Facts.IsReadOnly)
        {
            entries.Add(new PaletteEntry("readonly on", "disables actions"));
            entries.Add(new PaletteEntry("readonly off", "enables actions"));
        }

        entries.Add(new PaletteEntry("quit", "ends the run", KeyOf("quit")));
        return [.. entries];
    }

    private string KeyOf(string name) => context.KeyOf(name, context.Everywhere);

    /// <summary>The palette entry for an action, plus one for each named failure that it can
    /// cause.</summary>
    private IEnumerable<PaletteEntry> EntriesOf(ActionInfo info, string? selector)
    {
        var keys = info is { Key: { } key, Targets: not null, IsInMenu: true }
            && context.FindKey("chaos", context.PaneBindings()) is { } menu
                ? $"{menu} {key}"
                : "";
        if (info.Name == ClusterActions.Reset)
        {
            keys = KeyOf(ResetKeys.Name);
        }

        var appliesToPane = info.Targets is not null && info.Targets == deck.Focused.Targets;
        var selected = appliesToPane ? selector : null;
        var targets = selected ?? "all";
        var start = $"{info.Name} {ProposeTargets(info, selected is not null)}".TrimEnd();
        var needsArguments = info.Parameters.Any(parameter => parameter.IsRequired);
        var needsMore = info.Targets is not null || info.TakesPairs || needsArguments;
        var isWhole = needsMore && (!needsArguments || info.Example.Length > 0);
        var line = $"{start} {info.Example}".TrimEnd();
        yield return new PaletteEntry(info.Name, info.Help, keys)
        {
            Keywords = $"{info.Keywords}, {info.Title.TrimEnd('…')}",
            IsHidden = !info.Needs.IsIn(context.View),
            NeedsMore = needsMore,
            Proposal = isWhole ? line : null,
            Tail = selected is null ? "" : "selected ",
            Check = info.Targets is null ? info.Name : $"{info.Name} {targets}",
        };
        foreach (var (arguments, keywords) in info.Cases)
        {
            yield return new PaletteEntry($"{info.Name} {arguments}", keywords)
            {
                Keywords = keywords,
                IsHidden = true,
                Proposal = $"{start} {arguments}",
            };
        }
    }

    /// <summary>Proposes the selection, the agent of the selected task, or else a random
    /// target.</summary>
    private string ProposeTargets(ActionInfo info, bool takesSelection) => info.Targets switch
    {
        null => "",
        _ when takesSelection => "selected",
        TargetKind.Agent when deck.Focused.SelectedTask is { } task =>
            $"agent:{ShortId.Of(task.AgentId.Value)}",
        _ => "all --mode one",
    };

    private PaletteEntry EntryOf(StatusSearch status)
    {
        var info = ActionCatalogue.Infos.First(action => action.Name == status.Action);
        var hasSelection = deck.Focused is { Targets: TargetKind.Task, SelectedSelector: not null };
        return new PaletteEntry($"{info.Name}{status.Arguments}", info.Help)
        {
            Proposal = $"{info.Name} {ProposeTargets(info, hasSelection)}{status.Arguments}",
        };
    }

    private PaletteEntry EntryOf(FaultDefinition fault)
    {
        var line = $"{PaletteEntry.AddFault} {fault.Id}";
        var missing = context.View is { } view ? fault.FindMissingRequirement(view.Options) : null;
        return new PaletteEntry(line, $"{fault.Title}. {fault.Does}")
        {
            Keywords = $"{fault.Keywords}, {fault.Title}",
            IsHidden = true,
            Proposal = $"{line} ",
            Reason = missing ?? "",
        };
    }

    private IEnumerable<PaletteEntry> FindTargets(string typed)
    {
        if (context.View is not { } view)
        {
            return [];
        }

        if (typed.Contains(' '))
        {
            var called = TaskRows.AllOf(view).Where(task => task.Label.IsCalled(typed));
            return called.Take(TargetsMax).Select(TaskEntryOf);
        }

        bool Matches(string text) => text.Contains(typed, StringComparison.OrdinalIgnoreCase);
        var frameworks = view.Frameworks.Where(framework => Matches(framework.Info.Name));
        var agents = view.AllAgents
            .Where(agent => Matches($"{ShortId.Of(agent.Id.Value)}") || Matches(agent.Hostname));
        var matchesId = ShortNames.CreateSearch(typed);
        var tasks = view.Frameworks.SelectMany(framework => framework.Tasks)
            .Where(task => Matches(task.Info.Name) || matchesId(task.Id.Value));
        return
        [
            .. frameworks.Take(TargetsMax).Select(FrameworkEntryOf),
            .. agents.Take(TargetsMax).Select(AgentEntryOf),
            .. tasks.Take(TargetsMax).Select(TaskEntryOf),
        ];
    }

    private PaletteEntry FrameworkEntryOf(FrameworkView framework)
    {
        var name = framework.Info.Name;
        var key = new TargetKey(framework.Id.Value);
        return TargetEntryOf(TargetKind.Framework, name, key, $"frameworks /{name}");
    }

    private PaletteEntry AgentEntryOf(AgentView agent)
    {
        var id = ShortId.Of(agent.Id.Value);
        var key = new TargetKey(agent.Id.Value);
        return TargetEntryOf(TargetKind.Agent, $"{id} {agent.Hostname}", key, $"agents /id:={id}");
    }

    private PaletteEntry TaskEntryOf(TaskView task) => TargetEntryOf(
        TargetKind.Task,
        task.Label.Text,
        TaskRows.KeyOf(task),
        $"tasks /{task.Id.Value}");

    /// <summary>The palette entry for an agent, framework or task: Enter shows its row and its
    /// menu.</summary>
    private PaletteEntry TargetEntryOf(TargetKind kind, string name, TargetKey key, string line)
    {
        var help = $"{ChaosMenus.NounOf(kind)}: menu of its actions";
        return new PaletteEntry(name, help) { Open = ShowRowAndMenu };

        void ShowRowAndMenu()
        {
            GoInto(line);
            context.Open(ChaosMenus.ForTargets(kind, [key], context));
        }
    }
}
