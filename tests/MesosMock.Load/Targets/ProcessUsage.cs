using System.Diagnostics;

namespace MesosMock.Load.Targets;

/// <summary>A process's resource usage so far.</summary>
/// <param name="CpuSeconds">Processor time of all the process's threads.</param>
/// <param name="Bytes">The process's resident memory.</param>
/// <param name="PeakBytes">The process's peak resident memory.</param>
internal readonly record struct ProcessUsage(double CpuSeconds, long Bytes, long PeakBytes)
{
    public static ProcessUsage Of(int processId)
    {
        using var process = Process.GetProcessById(processId);
        return new(
            process.TotalProcessorTime.TotalSeconds,
            process.WorkingSet64,
            process.PeakWorkingSet64);
    }
}
