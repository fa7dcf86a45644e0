namespace MesosMock.Console.Data;

/// <summary>Data sources of the panes besides the snapshot; empty until the server runs.</summary>
internal sealed class ConsoleSources
{
    public TimeProvider Time { get; init; } = TimeProvider.System;

    public Theme Theme { get; set; } = Theme.Plain;

    /// <summary>Problem with the connection to a remote mock; empty if there is none.</summary>
    public string Problem { get; set; } = "";

    /// <summary>Address of the master; empty until it listens.</summary>
    public string Url { get; set; } = "";

    /// <summary>Null if the mock is in another process.</summary>
    public IDemoControl? Demo { get; set; }

    /// <summary>Types a line at the prompt of the framework's debugger. Null if the mock is in
    /// another process: a debugger runs any code, so no request may reach it.</summary>
    public Action<string>? TypeToDebugger { get; set; }

    /// <summary>Runs the checks of <c>grade</c>; null until the server runs.</summary>
    public ICheckRunner? CheckRunner { get; set; }

    public IClusterTraffic? Traffic { get; set; }

    public IClusterJournal? Journal { get; set; }

    /// <summary>Writes the scenario that a replay would play; null for none.</summary>
    public Func<ScenarioSource, ScenarioText?> PreviewReplay { get; set; } = _ => null;
}
