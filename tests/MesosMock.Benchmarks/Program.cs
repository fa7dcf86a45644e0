using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Jobs;
using BenchmarkDotNet.Running;
using BenchmarkDotNet.Toolchains.InProcess.Emit;

if (args is ["day"])
{
    SimulatedDay.Run(Console.Out);
    return;
}

if (args is ["stories"])
{
    StoryCost.Run(Console.Out);
    return;
}

if (args is ["judge"])
{
    JudgeCost.Run(Console.Out);
    return;
}

if (args is ["kept"])
{
    KeptBytes.Run(Console.Out);
    return;
}

if (args is ["losses"])
{
    LossMemory.Run(Console.Out);
    return;
}

// Runs in process: a separate build for each benchmark would need the network.
var config = DefaultConfig.Instance.AddJob(
    Job.ShortRun.WithToolchain(InProcessEmitToolchain.Instance).AsDefault());
BenchmarkSwitcher.FromAssembly(typeof(Program).Assembly).Run(args, config);
