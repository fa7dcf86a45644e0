using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Grading;

/// <summary>Notices a framework whose state has outlived an earlier mock.</summary>
internal static partial class StaleState
{
    public const string Advice = "it subscribed with the id from an earlier mock, so it has old "
        + "state. Let it keep its state in {state_dir}, or delete that with --reset CMD";

    public static bool IsShownBy(SeenFramework framework) =>
        framework.FirstId is { } id && IdOfMaster().IsMatch(id);

    // An id that the framework has chosen itself is no state.
    [GeneratedRegex(@"^[0-9a-f]{8}(-[0-9a-f]{4,12}){4}-[0-9]{4,}\z")]
    private static partial Regex IdOfMaster();
}
