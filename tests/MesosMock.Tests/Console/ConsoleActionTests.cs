using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Console;

/// <summary>Every action of the catalogue can be reached by console keys; a new action is tested
/// automatically.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ConsoleActionTests
{
    public static TheoryData<string> NamesInMenus => [.. ActionCatalogue.Infos
        .Where(info => info is { Targets: not null, Key: not null, IsInMenu: true })
        .Select(info => info.Name)];

    public static TheoryData<string> NamesWithoutTargets => [.. ActionCatalogue.Infos
        .Where(info => info.Targets is null).Select(info => info.Name)];

    public static TheoryData<char> Letters => [.. ChaosMenus.States.Select(one => one.Letter)];

    [Fact]
    public void The_command_palette_of_the_console_lists_every_action()
    {
        using var console = new DrivenConsole().Press(":");

        Assert.All(ActionCatalogue.Infos, info => Assert.Contains(
            console.Press("Ctrl-U").Type(info.Name).DialogRows(),
            row => row.StartsWith($"{info.Name}  ", StringComparison.Ordinal)));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Actions_on_the_same_kind_of_target_have_distinct_menu_letters()
    {
        var letters = ActionCatalogue.Infos.Where(info => info.Targets is not null)
            .GroupBy(info => info.Targets);

        Assert.All(letters, group =>
        {
            Assert.DoesNotContain(group, info => info.Key is null);
            Assert.Equal(group.Count(), group.Select(info => info.Key).Distinct().Count());
        });
    }

    [Theory]
    [MemberData(nameof(NamesInMenus))]
    public void A_menu_letter_runs_the_action_that_it_is_labelled_with(string name)
    {
        var info = InfoOf(name);
        using var console = DrivenConsole.ReadyFor(name).Press(PaneOf(info.Targets), "x");
        IsListed(console, $"{info.Key}  {info.Title.TrimEnd('…')}", "x");

        console.Press($"{info.Key}");
        FillForm(console, info);
        if (info.Danger == Danger.Final)
        {
            // With one target or many, the action runs only after the user confirms it with y.
            console.Press("Enter");
            Assert.Empty(console.Answers);
            Assert.Contains(" y confirm ", console.Screen(), StringComparison.Ordinal);
            console.Press("y");
        }

        ItSucceeded(console, name);
    }

    [Theory]
    [MemberData(nameof(NamesWithoutTargets))]
    public void A_palette_entry_runs_the_action_that_it_names(string name)
    {
        var info = InfoOf(name);
        var words = info.Parameters.Where(one => one.IsRequired).Select(SampleOf);
        var pairs = name switch
        {
            "ratio set" => "task_failed=0.5",
            "expect set" => "timeout=10s",
            _ => "",
        };
        var line = string.Join(' ', [name, .. words, pairs]).TrimEnd();

        using var console = DrivenConsole.ReadyFor(name);
        console.Press(":").Type(line).Press("Enter");

        ItSucceeded(console, name);
    }

    [Fact]
    public void The_console_shows_why_an_action_chosen_from_a_menu_was_refused()
    {
        using var console = new DrivenConsole();

        console.Press("3", "x", $"{InfoOf("agents heal").Key}");

        var reply = Assert.Single(console.Answers).Reply;
        Assert.Equal((409, "agent S0 has no failure to undo"), (reply.Status, reply.Body));
        Assert.Equal(Tone.Failed, console.App.Context.Status.Current?.Tone);
        Assert.Matches("✖.*agent S0 has no failure to undo", console.Screen());
        var action = console.Journal.Last(entry => entry.Kind == JournalKind.Action);
        Assert.StartsWith("agents heal", action.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Letters))]
    public void Pressing_f_and_the_letter_of_a_state_forces_the_selected_task_into_it(char letter)
    {
        var state = ChaosMenus.States.Single(one => one.Letter == letter).State;
        using var console = new DrivenConsole();
        var record = console.Framework.Record;
        record.Update(record.Info with
        {
            Capabilities =
            [
                new() { Type = FrameworkInfoCapabilityType.PartitionAware },
                new() { Type = FrameworkInfoCapabilityType.TaskKillingState },
            ],
        });
        console.Press("4", "f");
        IsListed(console, $"{letter}  {state}", "f");

        var before = console.Framework.Updates.Count();
        console.Press($"{letter}");
        console.Cluster.Advance(0.1);

        var (line, reply) = Assert.Single(console.Answers);
        Assert.Equal($"tasks force task(web-1) {state}", line);
        Assert.True(reply.IsSuccess, reply.Body);
        Assert.Contains(
            Enum.Parse<TaskState>(state.Replace("_", "", StringComparison.Ordinal), true),
            console.Framework.Updates.Skip(before).Select(update => update.State));
        TheJournalHasIt(console, "tasks force", reply);
        Assert.Contains(console.Journal, entry => entry is
        {
            Kind: JournalKind.Event, Type: "UPDATE", Task: "web-1"
        } && entry.State == $"TASK_{state}");
    }

    [Fact]
    public void If_two_frameworks_share_a_task_id_the_console_fails_only_the_selected_task()
    {
        using var console = new DrivenConsole();
        var other = console.Cluster.Subscribe("other");
        other.Acknowledges = true;
        console.Cluster.Advance(1);
        other.Launch(other.Offers.First(), "web-1");
        console.Refresh();

        console.Press("4", "Down", "f", "f");
        console.Cluster.Advance(0.1);

        Assert.Equal(TaskState.Failed, other.Updates.Last().State);
        Assert.DoesNotContain(console.Framework.Updates, one => one.State == TaskState.Failed);
        Assert.DoesNotMatch("(on|✓) 2 tasks", console.Screen());
    }

    [Fact]
    public void The_console_fails_both_marked_tasks_if_two_frameworks_share_a_task_id()
    {
        using var console = new DrivenConsole();
        var other = console.Cluster.Subscribe("other");
        other.Acknowledges = true;
        console.Cluster.Advance(1);
        other.Launch(other.Offers.First(), "web-1");
        console.Refresh();

        console.Press("4", "*", "f", "f", "Enter");

        Assert.Contains("2 tasks forced to TASK_FAILED", console.Screen());
    }

    [Fact]
    public void A_console_menu_explains_that_an_exclamation_mark_means_a_confirmation()
    {
        var screen = new DrivenConsole(80, 24).Press("3", "x").Screen();

        Assert.Matches("k  kill agent +asks first", screen);
        Assert.Contains("Press a key to act", screen);
        Assert.Contains("Esc close", screen);
    }

    [Theory]
    [InlineData("agents gone", "cannot be undone")]
    [InlineData("agents kill", "A killed agent stays down until you press u to undo this.")]
    [InlineData("agents maintenance", "Press u to end the window; lost tasks stay lost.")]
    public void A_typed_irreversible_action_also_asks_for_confirmation(string name, string expected)
    {
        using var console = new DrivenConsole().Press(":").Type($"{name} agent:S0").Press("Enter");

        Assert.Empty(console.Answers);
        Assert.Contains(expected, console.Screen());
        Assert.Equal($"{name} agent:S0", Assert.Single(console.Press("y").Answers).Line);
    }

    [Fact]
    public void The_Offers_pane_can_stop_offers_from_the_agent_of_the_selected_offer()
    {
        using var console = new DrivenConsole().Press("5", "x", "w");

        var (line, reply) = Assert.Single(console.Answers);
        Assert.StartsWith("offers withhold offer(", line);
        Assert.True(reply.IsSuccess, reply.Body);
        Assert.Contains(console.Cluster.Simulator.AgentTable.All, agent => agent.IsWithheld);
    }

    [Fact]
    public void After_rescinding_an_offer_the_console_can_rescind_the_next_one_right_away()
    {
        using var console = new DrivenConsole().Press("5", "x", "r");
        console.Cluster.Advance(2);
        console.Refresh();

        console.Press("x", "r");

        Assert.All(console.Answers, answer => Assert.True(answer.Reply.IsSuccess));
        Assert.Equal(2, console.Answers.Count);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Escape_cancels_an_irreversible_action()
    {
        using var console = new DrivenConsole().Press("3", "x", "g", "Escape");

        Assert.Empty(console.Answers);
        Assert.Null(console.App.Context.Dialog);
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(11, false)]
    public void Forcing_more_than_ten_tasks_is_confirmed_by_y_but_not_by_Enter(
        int count, bool isEnterEnough)
    {
        using var console = new DrivenConsole();
        console.LaunchMany(count - 1);

        console.Press("4", "*", "f", "f", "Enter");

        Assert.Equal(isEnterEnough, console.Answers.Count == 1);
        console.Press("y");
        Assert.Single(console.Answers);
    }

    [Theory]
    [InlineData("f", "f")]
    [InlineData("x", "k")]
    [InlineData("x", "u")]
    public void A_console_action_targets_the_selected_task_even_if_that_task_just_ended(
        string key, string letter)
    {
        using var console = new DrivenConsole();
        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        console.Refresh();
        console.Press("4");
        End(console, "web-1");

        Assert.Contains("task(web-1)", Assert.Single(console.Press(key, letter).Answers).Line);
        Assert.Contains("task(web-2)", console.Press("Down", key, letter).Answers[^1].Line);
    }

    [Fact]
    public void Returning_to_a_pane_selects_a_live_task_for_the_next_action()
    {
        using var console = new DrivenConsole();
        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        console.Refresh();
        console.Press("4", "3");
        End(console, "web-1");

        console.Press("4", "f", "f");

        Assert.Contains("task(web-2)", Assert.Single(console.Answers).Line);
    }

    [Fact]
    public void The_repeat_key_does_nothing_without_a_selected_task()
    {
        using var console = new DrivenConsole().Press("4", "f", "f", "/").Type("none");
        console.App.Context.Facts = new() { HasClassicKeys = true };

        Assert.Contains("no task selected", console.Press("Enter", ".").Screen());
        Assert.Single(console.Answers);
    }

    [Fact]
    public void A_paused_Tasks_pane_still_shows_ended_tasks_on_request()
    {
        using var console = new DrivenConsole();
        End(console, "web-1");
        console.Press("4", "p");
        Assert.DoesNotContain("▸ web-1", console.Screen());

        Assert.Contains("▸ web-1", console.Press("a").Screen());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_status_line_counts_unreachable_agents_separately()
    {
        using var console = new DrivenConsole(width: 120);
        console.Cluster.Act("agents partition agent:S0");
        console.Cluster.Advance(5);
        console.Refresh();

        Assert.Contains("1/2 ag", console.Screen().Split('\n')[0]);
        Assert.Contains("unreachable for 00:0", console.Press("3").Screen());
    }

    /// <summary>Asserts that a console menu lists an entry, under "more" if it is rarely used.
    /// Leaves the menu on its first level, where every shortcut letter works.</summary>
    private static void IsListed(DrivenConsole console, string entry, string menuKey)
    {
        bool IsEntry(string row) => row.Contains(entry, StringComparison.Ordinal);
        if (!console.DialogRows().Any(IsEntry))
        {
            Assert.Contains(console.Press("+").DialogRows(), IsEntry);
            console.Press("Esc", menuKey);
        }
    }

    private static void End(DrivenConsole console, string task)
    {
        console.Cluster.Act($"tasks force task({task}) FINISHED");
        console.Cluster.Advance(11);
        console.Refresh();
    }

    private static void ItSucceeded(DrivenConsole console, string name)
    {
        var (line, reply) = Assert.Single(console.Answers);
        Assert.StartsWith(name, line, StringComparison.Ordinal);
        Assert.True(reply.IsSuccess, reply.Body);
        // The action got a reply, so there is a last action.
        Assert.StartsWith("✓", console.App.Context.Status.Current?.Text);
        Assert.Contains("✓", console.Screen(), StringComparison.Ordinal);
        TheJournalHasIt(console, name, reply);
    }

    /// <summary>Asserts that the action's request is a journal entry, and that its effects have
    /// that entry as their cause.</summary>
    private static void TheJournalHasIt(DrivenConsole console, string name, CallReply reply)
    {
        var action = console.Journal.Last(entry => entry.Kind == JournalKind.Action);
        Assert.StartsWith(name, action.Detail, StringComparison.Ordinal);
        var result = Assert.IsType<ReplyContent.Action>(reply.Content).Result;
        Assert.Equal((result.Sequence, result.Line), (action.Sequence, action.Detail));
        var note = $"{result.Line}: {result.Effect}";
        var done = console.Journal.Single(entry => entry.Sequence > action.Sequence
            && entry.Kind == JournalKind.Note && entry.Detail == note);
        Assert.Contains(action.Sequence, CausesOf(done, console.Journal));
    }

    /// <summary>The chain of journal entries that caused a given entry.</summary>
    private static IEnumerable<long> CausesOf(
        JournalEntry entry, IReadOnlyList<JournalEntry> journal)
    {
        for (var cause = entry.Cause; cause != 0;
            cause = journal.Single(one => one.Sequence == cause).Cause)
        {
            yield return cause;
        }
    }

    private static void FillForm(DrivenConsole console, ActionInfo info)
    {
        if (info.Name == "tasks force")
        {
            console.Press("f");
        }
        else if (info.Parameters.FirstOrDefault(one => one.IsRequired) is { } first)
        {
            console.Type(SampleOf(first)).Press("Enter");
        }
    }

    private static string SampleOf(ActionParameter parameter) => parameter.Type switch
    {
        ParameterType.State => "FAILED",
        ParameterType.Duration => "5s",
        ParameterType.Factor or ParameterType.Integer => "1",
        _ when parameter.Name == "revocable" => "cpus:2",
        _ when parameter.Name == "expr" => "call(KILL)",
        _ => "update.duplicate",
    };

    private static ActionInfo InfoOf(string name) =>
        ActionCatalogue.Infos.Single(info => info.Name == name);

    private static string PaneOf(TargetKind? kind) => kind switch
    {
        TargetKind.Agent => "3",
        TargetKind.Task => "4",
        TargetKind.Offer => "5",
        _ => "2",
    };
}
