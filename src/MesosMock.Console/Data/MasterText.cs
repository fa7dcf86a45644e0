namespace MesosMock.Console.Data;

internal static class MasterText
{
    /// <summary>The leader's description for the header; empty while a single master
    /// leads.</summary>
    public static ToneText DescribeLeader(ObservedView view)
    {
        var all = view.Master.All;
        var leader = all.FirstOrDefault(master => master.State == MasterState.Leading);
        if (leader is null)
        {
            return ToneText.Of(Tone.Failed, "no master leads");
        }

        if (all.Any(master => master.State == MasterState.Deposed))
        {
            return ToneText.Of(Tone.Failed, "split brain");
        }

        return ToneText.Of(Tone.Running, all.Count > 1 ? $"leader :{leader.Info.Port}" : "");
    }

    public static void WriteState(MasterStatus master, TextLine line)
    {
        var (tone, words) = master switch
        {
            { State: MasterState.Leading } => (Tone.Running, "leads"),
            { State: MasterState.Recovering } => (Tone.Changing, "recovers"),
            { State: MasterState.Down } => (Tone.Failed, "is down"),
            { State: MasterState.Deposed } => (Tone.Failed, "thinks it leads"),
            { Leader: { } leader } => (Tone.Text, $"follows {leader}"),
            _ => (Tone.Unreachable, "knows no leader"),
        };
        line.Add(tone, words).Add(Tone.Dim, $" :{master.Info.Port}");
    }
}
