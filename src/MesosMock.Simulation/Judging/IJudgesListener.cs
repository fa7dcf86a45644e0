namespace MesosMock.Simulation.Judging;

/// <summary>Shares one of the <see cref="Judges"/>, and may keep it longer than they do.</summary>
internal interface IJudgesListener
{
    /// <summary>The shared judge, which takes part in every look; null for none.</summary>
    Judge? Awaited { get; }

    /// <summary>Whether a judge must keep the baseline that it has learned.</summary>
    bool IsPinned(Judge judge);

    /// <summary>An action has run.</summary>
    void OnAction();

    /// <summary>Judges may have been added, replaced or removed.</summary>
    void OnJudgesChanged();

    /// <summary>A look has found that a framework has failed.</summary>
    void OnFailure(Judge judge, Problem problem);

    /// <summary>The judge of a framework that has failed is about to be dropped.</summary>
    void OnDroppingFailed(Judge judge);
}
