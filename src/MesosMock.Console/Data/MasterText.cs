namespace MesosMock.Console.Data;

/// <summary>Says who leads, and who is who among the masters.</summary>
internal static class MasterText
{
    /// <summary>For the header: nothing while a single master leads.</summary>
    public static void WriteLeader(ClusterView view, TextLine line)
    {
        var all = view.Master.All;
        if (all.FirstOrDefault(master => master.State == MasterState.Leading) is not { } leader)
        {
            _ = line.Add(Tone.Failed, "  no master leads");
        }
        else if (all.Any(master => master.State == MasterState.Deposed))
        {
            _ = line.Add(Tone.Failed, "  split brain");
        }
        else if (all.Count > 1)
        {
            _ = line.Add(Tone.Dim, "  leader ").Add(Tone.Running, $":{leader.Info.Port}");
        }
    }

    /// <summary>What a master does, and its id.</summary>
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
        _ = line.Add(tone, words).Add(Tone.Dim, $"  {master.Info.Id.AsSpan(0, 8)}");
    }
}
