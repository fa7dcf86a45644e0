using System.Reflection;
using System.Text.RegularExpressions;

namespace MesosMock.TestSupport;

/// <summary>The xunit trait that puts a test or its class into a tier of <c>.ci/run</c>. A test may
/// have several. docs/contributing/TIERS.md describes the tiers.</summary>
internal static class Tier
{
    public const string Name = nameof(Tier);

    /// <summary>The tier of a plain <c>dotnet test</c>. A test without a trait is in it, unless it
    /// is a system test. In a class of a slower tier, this trait marks the quick cases.</summary>
    public const string Fast = "fast";

    /// <summary>The tier for the slow cases of MesosMock.Tests, most of which test verdicts.
    /// </summary>
    public const string Verdicts = "verdicts";

    /// <summary>The tier for all seeds and combinations of the laws, of which
    /// <see cref="Verdicts"/> plays a sample. It runs only if it is named.</summary>
    public const string Sweeps = "sweeps";

    /// <summary>The tier for tests of a real framework process in real time that need only the
    /// SDK.</summary>
    public const string Races = "races";

    /// <summary>The tier for long runs, and for tests of many seeds or generated inputs.</summary>
    public const string Fuzz = "fuzz";

    /// <summary>The tier for tests of the native program's commands.</summary>
    public const string Native = "native";

    /// <summary>The tier for tests that need other programs, such as tmux or a browser.</summary>
    public const string System = "system";

    /// <summary>The tier for tests that install the .NET packages.</summary>
    public const string Packages = "packages";

    /// <summary>The tier for tests that also run with the program for arm64.</summary>
    public const string Arm64 = "arm64";

    // A test with a parameter of an internal type is internal itself.
    private const BindingFlags Members =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    /// <summary>Finds the tests of a project that <c>.ci/run</c> would leave out of a tier, or
    /// would not run at all.</summary>
    /// <param name="project">The assembly of the tests.</param>
    /// <param name="isFastByDefault">Whether a plain <c>dotnet test</c> runs the project.</param>
    public static IEnumerable<string> FindMisplaced(Assembly project, bool isFastByDefault)
    {
        var script = File.ReadAllText(Path.Combine(Checkout.Root, ".ci", "run"));
        var call = $@"\btier_tests (\w+) {Regex.Escape($"{project.GetName().Name}")}\b";
        var known = Regex.Matches(script, call).Select(match => match.Groups[1].Value).ToList();
        if (isFastByDefault)
        {
            known.Add(Fast);
        }

        var tests = project.GetExportedTypes()
            .Where(type => !type.IsAbstract)
            .SelectMany(type => type.GetMethods(Members))
            .Where(method => method.IsDefined(typeof(FactAttribute)))
            .ToList();
        Assert.NotEmpty(tests);
        return
            from test in tests
            from tier in Of(test).DefaultIfEmpty(isFastByDefault ? Fast : "none")
            where !known.Contains(tier)
            select $"{test.ReflectedType?.Name}.{test.Name}: .ci/run has no tier {tier} for it";
    }

    // TraitAttribute does not keep its arguments, so they are read from the metadata.
    private static IEnumerable<string> Of(MethodInfo test) =>
        from trait in test.CustomAttributes.Concat(test.ReflectedType?.CustomAttributes ?? [])
        where trait.AttributeType == typeof(TraitAttribute)
            && trait.ConstructorArguments[0].Value is Name
        select $"{trait.ConstructorArguments[1].Value}";
}
