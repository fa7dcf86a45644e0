namespace MesosMock.Console.Panes;

/// <summary>All key bindings of the console, for the manual and for validating
/// <c>[keys]</c>.</summary>
internal static class KeyTable
{
    /// <summary>Each key binding with the pane or dialog where it works. Do not run their
    /// handlers.</summary>
    public static IEnumerable<(string Place, KeyBinding Binding)> Rows()
    {
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);

        // Use an empty placeholder message to list the message dialog's key bindings, which are the
        // same for any call or event.
        var row = new TrafficRow(new TrafficRecord());
        (string Place, IReadOnlyList<KeyBinding> Bindings)[] places =
        [
            ("everywhere", app.Context.Everywhere),
            .. app.Deck.Panes.Select(pane => (pane.Title, pane.Bindings)),
            ("in a talk", [app.Talk.Key]),
            ("a page", new DescriptionPage("").Bindings),
            ("a message", new MessagePage(row, conversation: [], app.Context).Bindings),
            ("held messages", new HeldMessagePage(app.Context).Bindings),
        ];
        foreach (var (place, bindings) in places)
        {
            foreach (var binding in bindings)
            {
                yield return (place, binding);
            }
        }
    }
}
