namespace MesosMock.Simulation.Actions;

/// <summary>The words in which an action's answer differs between the record and the screen. Code
/// that uses them words its sentence once with each set.</summary>
internal sealed class ActionWords(bool isShown)
{
    /// <summary>Do not reword these: they are part of responses, and so of the digests in record
    /// files of earlier releases.</summary>
    public static ActionWords Recorded { get; } = new(isShown: false);

    /// <summary>The words of the console and the web page.</summary>
    public static ActionWords Shown { get; } = new(isShown: true);

    public string IsDead => isShown ? "is killed already" : "is dead already";

    public string IsAway => isShown ? "cannot be reached" : "is away";

    public string StateIsSent => isShown ? "the update was sent" : "the state is told";

    public string Dropped => isShown ? "lost" : "dropped";

    public string NoFile => isShown
        ? "saving needs a start with -c FILE, which may be empty"
        : "there is no configuration file to save to";

    public string NameOf(ClusterTask task) => isShown ? task.Label.Text : task.Id.Value;

    public string NameOf(HeldMessageView held) => isShown ? held.Title : $"{held.Text} {held.Way}";

    public string? WhyNoUndo(ActionInfo info) => isShown ? info.ShownWhyNoUndo : info.WhyNoUndo;

    public string? MessageOf(ActionRefusal? refusal) =>
        isShown ? refusal?.ShownMessage : refusal?.Message;
}
