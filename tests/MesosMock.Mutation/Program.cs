using System.CommandLine;
using System.Runtime.ExceptionServices;
using MesosMock.Mutation;

var places = new Argument<string[]>("places")
{
    Description = "Take all conditions of Judge.cs, Judge.cs:40 or Judge.cs:40-60, not a sample. "
        + "Any file of Observing will do",
};
var seed = new Option<int>("--seed")
{
    Description = "Chooses the sample of Observing/Judging",
    DefaultValueFactory = _ => 1,
};
var sample = new Option<ushort>("--sample")
{
    Description = "How many conditions the sample has",
    DefaultValueFactory = _ => 100,
};
var names = new Option<string[]>("--tests")
{
    Description = "Run the tests of any tier with this in their names, not the quick ones; "
        + "may be repeated",
};
var lastTier = new Option<string>("--up-to")
{
    Description = "Run the tiers up to this one, each with the survivors of those before it",
    DefaultValueFactory = _ => Tier.Fast,
}.AcceptOnlyFromAmong(TestCases.Tiers);
var command = new RootCommand("Switches conditions off, and lists those that no test needs.")
{
    places, seed, sample, names, lastTier,
};
command.SetAction(Run);
return command.Parse(args).Invoke();

int Run(ParseResult line)
{
    var folder = SwitchedBuild.Sources;
    var all = Mutant.FindAll(SwitchedBuild.ListSourceFiles());
    var named = line.GetValue(places) ?? [];
    if (Array.Find(named, place => !all.Exists(Place.Parse(place).Has)) is { } empty)
    {
        return Refuse($"{empty} has no condition that can be switched off, or is not in {folder}");
    }

    var drawn = all
        .Where(mutant => Path.GetDirectoryName(mutant.FilePath) == Path.Combine(folder, "Judging"))
        .OrderBy(mutant => mutant.Rank(line.GetValue(seed)), StringComparer.Ordinal)
        .Take(line.GetValue(sample));
    var chosen = named is [] ? drawn : named.SelectMany(place => all.Where(Place.Parse(place).Has));
    var mutants = chosen.Distinct().OrderBy(mutant => mutant.Id).ToList();

    // A mutant that throws on a background thread must not end the run.
    ExceptionHandling.SetUnhandledExceptionHandler(_ => true);
    if (SwitchedBuild.Load(all, Trial.IsOff) is not { } assembly)
    {
        return Refuse("the build has failed");
    }

    var tests = TestCases.Find(
        assembly, line.GetValue(names) ?? [], line.GetRequiredValue(lastTier));
    if (tests is [])
    {
        return Refuse("no test of MesosMock.Tests has such a name");
    }

    var output = Console.Out;
    var survived = new MutantSearch(mutants, output).Run(tests);
    output.WriteLine($"{mutants.Count - survived} killed, {survived} survived");
    return survived == 0 ? 0 : 1;
}

static int Refuse(string reason)
{
    Console.Error.WriteLine(reason);
    return 2;
}
