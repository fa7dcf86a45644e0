namespace MesosMock.Console.Commands;

/// <summary>The menu of outages, faults and ratios. A letter ends an entry; a digit opens the other
/// actions of a fault.</summary>
internal static class InForceMenu
{
    private const string Letters = "abcdefghijklmnopqrstuvwxyz";
    private const string Digits = "123456789";

    private static readonly (char Letter, string Verb)[] Verbs =
        [('h', "heal"), ('f', "fire"), ('a', "arm"), ('d', "disarm")];

    public static void Open(ConsoleContext context)
    {
        var view = context.View;
        var all = view?.InForce ?? [];
        FaultView[] faults =
        [
            .. (view?.Faults ?? [])
                .Where(fault => fault.State is not (FaultState.Healed or FaultState.Expired))
                .TakeLast(Digits.Length),
        ];
        if (all.Count + faults.Length == 0)
        {
            context.Say("nothing is in force: no agent is away, no fault or ratio is set");
            return;
        }

        var numbered = faults.Zip(Digits, (fault, digit) => (
            Fault: fault,
            Entry: new MenuEntry(
                digit, $"fault {fault.Number} {fault.FaultId}", () => OpenFault(fault, context))
            {
                Note = "disarmed",
            }))
            .ToLookup(pair => all.Any(item => item.Rule == pair.Fault.Number), pair => pair.Entry);
        MenuEntry[] ends =
            [.. all.Zip(Letters, (item, letter) => EntryOf(item, letter, faults, context))];
        var more = all.Count > ends.Length ? $"the first {ends.Length} of {all.Count} · " : "";
        context.Open(new Menu(
            "in force", $"{more}a letter ends it · Esc closes", [.. ends, .. numbered[false]])
        {
            Unlisted = [.. numbered[true]],
        });
    }

    private static MenuEntry EntryOf(
        InForce item, char letter, FaultView[] faults, ConsoleContext context)
    {
        var place = Array.FindIndex(faults, fault => fault.Number == item.Rule);
        var fault = place < 0 ? null : faults[place];
        var parameters = fault?.Parameters.Select(pair => $"{pair.Key}={pair.Value} ") ?? [];
        return new(letter, InForceText.TitleOf(item), () => context.Act(item.EndLine))
        {
            Tone = InForceText.ToneOf(item),
            LiveNote = () => context.View?.InForce.Any(now => now.EndLine == item.EndLine) == true
                ? InForceText.NoteOf(item, context.View)
                : "has ended or changed",
            Help = fault is null
                ? ShortId.Words(item.EndLine)
                : $"{string.Concat(parameters)}Enter or {Digits[place]}: fire, arm or disarm it",
            Enter = fault is null ? null : () => OpenFault(fault, context),
        };
    }

    private static void OpenFault(FaultView fault, ConsoleContext context)
    {
        MenuEntry[] entries =
        [
            .. Verbs.Select(verb =>
            {
                var info = ActionCatalogue.Infos.First(info => info.Name == $"fault {verb.Verb}");
                var line = $"{info.Name} {fault.Number}";
                return new MenuEntry(verb.Letter, info.Title, () => context.Act(line))
                {
                    Help = info.Help,
                    Check = line,
                };
            }),
        ];
        context.Check(entries);
        context.Open(new Menu(
            $"fault {fault.Number} {fault.FaultId}", "acts at once · Esc closes", entries));
    }
}
