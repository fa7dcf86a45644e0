namespace MesosMock.Console.Commands;

/// <summary>The menu of active outages, faults and ratios. Pressing an entry's letter ends it; a
/// digit opens a fault's other actions.</summary>
internal static class ActiveChangeMenu
{
    // The letters j and k move.
    private const string Letters = "abcdefghilmnopqrstuvwxyz";
    private const string Digits = "123456789";
    private const char WriteFailuresDigit = '0';

    private static readonly (char Letter, string Verb)[] Verbs =
        [('h', "heal"), ('f', "fire"), ('a', "arm"), ('d', "disarm")];

    public static void Open(ConsoleContext context)
    {
        var view = context.View;
        var changes = view?.ActiveChanges ?? [];
        var allFaults = view?.Faults ?? [];
        var faults = allFaults
            .Where(fault => fault.State is not (FaultState.Healed or FaultState.Expired))
            .Where(fault => !fault.HasRunOut || fault.State == FaultState.Disarmed)
            .TakeLast(Digits.Length)
            .ToArray();
        if (changes.Count + faults.Length == 0)
        {
            ShowNothingActive(context);
            return;
        }

        List<MenuEntry> armed = [];
        List<MenuEntry> disarmed = [];
        foreach (var (fault, digit) in faults.Zip(Digits))
        {
            var entry = new MenuEntry(digit, fault.Name, () => OpenFault(fault, context));
            if (changes.Any(item => item.Rule == fault.Number))
            {
                armed.Add(entry);
            }
            else
            {
                disarmed.Add(entry with { Note = "disarmed" });
            }
        }

        MenuEntry[] ends =
            [.. changes.Zip(Letters, (item, letter) => EntryOf(item, letter, faults, context))];
        var isCut = changes.Count > ends.Length;
        var more = isCut ? $" These are {ends.Length} of {changes.Count}." : "";
        MenuEntry[] entries = [.. ends, .. disarmed, .. ListWriteFailures(context)];
        context.Open(new Menu("active faults", $"Press a letter to undo one.{more}", entries)
        {
            Unlisted = armed,
        });
    }

    private static void ShowNothingActive(ConsoleContext context)
    {
        if (context.WriteFailures is [])
        {
            context.Notify("nothing is active: no outage, no fault and no ratio");
            return;
        }

        WriteFailureNotice.Open(context);
    }

    private static IEnumerable<MenuEntry> ListWriteFailures(ConsoleContext context)
    {
        if (context.WriteFailures is [_, ..] failures)
        {
            var title = WriteFailureNotice.Summarize(failures);
            yield return new(WriteFailuresDigit, title, () => WriteFailureNotice.Open(context))
            {
                Tone = Tone.Failed,
                Note = "shows the cause",
            };
        }
    }

    private static MenuEntry EntryOf(
        ActiveChange item, char letter, FaultView[] faults, ConsoleContext context)
    {
        var entry = new MenuEntry(
            letter, ActiveChangeText.TitleOf(item), () => context.Act(item.KeyLine))
        {
            Tone = ActiveChangeText.ToneOf(item),
            LiveNote = () => NoteOf(item, context.View),
        };
        var place = Array.FindIndex(faults, fault => fault.Number == item.Rule);
        if (place < 0)
        {
            return entry;
        }

        var parameters = faults[place].Parameters.Select(pair => $"{pair.Key}: {pair.Value}. ");
        return entry with
        {
            Help = $"{string.Concat(parameters)}Press Enter to fire, arm or disarm it.",
            Enter = () => OpenFault(faults[place], context),
        };
    }

    private static string NoteOf(ActiveChange item, ObservedView? view)
    {
        var isActive =
            view is not null && view.ActiveChanges.Any(other => other.KeyLine == item.KeyLine);
        return isActive ? ActiveChangeText.NoteOf(item, view) : "has ended or changed";
    }

    private static void OpenFault(FaultView fault, ConsoleContext context)
    {
        List<MenuEntry> entries = [];
        foreach (var (letter, verb) in Verbs)
        {
            var info = ActionCatalogue.Infos.First(action => action.Name == $"fault {verb}");
            var line = $"{info.Name} {fault.Number}";
            entries.Add(new MenuEntry(letter, info.Title, () => context.Act(line))
            {
                Help = info.Help,
                Check = line,
            });
        }

        context.Check(entries);
        context.Open(new Menu(fault.Name, Menu.ChooseNote, entries));
    }
}
