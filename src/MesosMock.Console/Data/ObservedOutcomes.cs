using MesosMock.Protocol.V1;

namespace MesosMock.Console.Data;

/// <summary>Counts the randomly drawn task outcomes since the ratios last changed. Tasks that a
/// user ended do not count.</summary>
internal sealed class ObservedOutcomes
{
    private ObservedView? _view;
    private IReadOnlyList<KeyValuePair<TaskState, long>> _countsAtRatioChange = [];
    private TaskStateOptions? _ratios;

    public long Total { get; private set; }

    /// <summary>Reads the task outcome counts, and restarts at 0 when the ratios have
    /// changed.</summary>
    public void Watch(ObservedView view)
    {
        if (_ratios != view.Ratios)
        {
            var isFirstSnapshot = _ratios is null;
            _countsAtRatioChange = isFirstSnapshot ? [] : view.DrawnEnds;
            _ratios = view.Ratios;
        }

        _view = view;
        Total = view.DrawnEnds.Sum(end => end.Value - CountOf(end.Key, _countsAtRatioChange));
    }

    public long CountOf(TaskState state) =>
        CountOf(state, _view?.DrawnEnds ?? []) - CountOf(state, _countsAtRatioChange);

    private static long CountOf(
        TaskState state, IReadOnlyList<KeyValuePair<TaskState, long>> counts) =>
        counts.FirstOrDefault(end => end.Key == state).Value;
}
