namespace MesosMock.Simulation.Configuration;

/// <summary>How many colours a terminal shows. Flag <c>--color</c>.</summary>
internal enum ColorDepth
{
    Mono,
    Ansi16,
    Indexed256,
    TrueColor,
}
