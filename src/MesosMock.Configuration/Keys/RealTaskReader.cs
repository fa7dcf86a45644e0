namespace MesosMock.Configuration.Keys;

/// <summary>Reads <c>[run_tasks]</c>. Each default is the most permissive value, so a file can only
/// restrict.</summary>
internal static class RealTaskReader
{
    private static readonly RealTaskOptions Widest = new();

    private static readonly OptionType<string> Match = OptionTypes.Text(
        "a selector of tasks such as \"task(framework=toil)\"",
        text => Selector.TryParse(text, out _, out var error) ? null : error);

    private static readonly OptionType<bool> Containers =
        OptionTypes.Choice(("simulate", false), ("refuse", true));

    public static RealTaskOptions Read(SectionReader section) => new()
    {
        Match = section.Read("match", Widest.Match, Match),
        RefusesContainers = section.Read("containers", Widest.RefusesContainers, Containers),
        ProcessesMax = section.Read(
            "max_processes", Widest.ProcessesMax, OptionTypes.Integer(1, Widest.ProcessesMax)),
        OutputBytesMax = section.Read(
            "max_output_bytes",
            Widest.OutputBytesMax,
            OptionTypes.Integer(0, Widest.OutputBytesMax)),
    };
}
