namespace MesosMock.Console.Data;

/// <summary>The usage of one resource of an agent.</summary>
/// <param name="Used">The amount that tasks and executors use, including those of
/// competitors.</param>
/// <param name="Taken">The amount that is temporarily lost, or held by a shortage.</param>
/// <param name="Total">The total amount, including <c>Taken</c>.</param>
internal sealed record AgentLoad(double Used, double Taken, double Total)
{
    public const string TakenSign = "▒";

    /// <summary>The amount that is offered or can be offered.</summary>
    public double Free => Math.Max(0, Total - Used - Taken);

    public double UsedShare => Total > 0 ? Used / Total : 0;

    /// <summary>The used and the total amount, such as <c>1.5/8</c>.</summary>
    public string UseText => $"{TextOf(Used)}/{Total:0.#}";

    public static string TextOf(double amount) => amount < 1 ? $"{amount:0.##}" : $"{amount:0.#}";

    public static AgentLoad OfCpus(AgentView agent, ObservedView? view) =>
        Of(agent, view, resources => resources.Cpus);

    /// <summary>An agent's memory usage, in gigabytes.</summary>
    public static AgentLoad OfMemory(AgentView agent, ObservedView? view) =>
        Of(agent, view, resources => resources.Mem / 1024);

    /// <summary>The resources of an agent that are lost, or held by a shortage.</summary>
    public static ResourcesView TakenOf(AgentView agent, ObservedView? view)
    {
        var lost = agent.Loss?.Resources ?? ResourcesView.Empty;
        if (view?.Shortage is not { } shortage || !agent.IsRegistered)
        {
            return lost;
        }

        return new(lost.Set.Add(shortage.TakenOf(agent.Unallocated.Set, agent.Total.Set)));
    }

    /// <summary>Whether a loss or a shortage has taken any of an agent's resources.</summary>
    public static bool IsShort(AgentView agent, ObservedView view) => !TakenOf(agent, view).IsEmpty;

    /// <summary>Adds the board's bar.</summary>
    public void WriteUse(TextLine line, int width)
    {
        if (Taken > 0)
        {
            WriteBar(line, width);
            return;
        }

        line.AddHeatBar(width, UsedShare);
    }

    /// <summary>Adds a bar showing the used, taken and free amounts. Any amount fills at least one
    /// cell.</summary>
    private void WriteBar(TextLine line, int width)
    {
        var used = Math.Min(CellsOf(Used), width - 2);
        var free = Math.Min(CellsOf(Free), width - used - 1);
        line.In(Tone.Running, RowLook.Normal).Add(new string('■', used));
        line.In(Tone.Lost, RowLook.Normal).Add(new string(TakenSign[0], width - used - free));
        line.In(Tone.Dim, RowLook.Normal).Add(new string('·', free));

        int CellsOf(double amount)
        {
            const double RoundingError = 1e-7;
            var cells = (int)Math.Round(amount / Total * width);
            return amount < RoundingError ? 0 : Math.Max(1, cells);
        }
    }

    private static AgentLoad Of(
        AgentView agent, ObservedView? view, Func<ResourcesView, double> amountOf)
    {
        var lost = amountOf(agent.Loss?.Resources ?? ResourcesView.Empty);
        var taken = amountOf(TakenOf(agent, view));
        return new(amountOf(agent.Used), taken, amountOf(agent.Total) + lost);
    }
}
