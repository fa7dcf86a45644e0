namespace MesosMock.Console.Data;

/// <summary>Active fault rules that target one kind of object.</summary>
internal sealed class ArmedFaults<TRow>(
    TargetKind kind, Func<FaultView, TRow, ObservedView, bool> isFor)
{
    // The array is replaced, never modified, because background threads read it to filter large
    // lists.
    private FaultView[] _faults = [];
    private ObservedView? _view;

    public void Update(ObservedView view)
    {
        _view = view;
        _faults =
        [
            .. view.Faults
                .Where(fault => fault.State is FaultState.Armed or FaultState.Spent)
                .Where(fault => fault.Selector?.Kind == kind),
        ];
    }

    public void WriteMark(TRow row, TextLine line)
    {
        foreach (var fault in _faults)
        {
            if (IsTarget(row, fault))
            {
                line.Add(Tone.Failed, " · fault");
                return;
            }
        }
    }

    public void WriteNames(TRow row, TextLine line)
    {
        var prefix = "  fault ";
        foreach (var fault in _faults)
        {
            if (IsTarget(row, fault))
            {
                line.Add(Tone.Dim, prefix).Add(Tone.Failed, fault.FaultId);
                prefix = ", ";
            }
        }
    }

    // The snapshot is not null here: every stored fault rule came with one, and has a selector.
    private bool IsTarget(TRow row, FaultView fault) => isFor(fault, row, _view!);
}
