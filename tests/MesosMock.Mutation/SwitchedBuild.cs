using System.Diagnostics;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MesosMock.Mutation;

/// <summary>Builds a copy of the observers in which each condition has a switch, so that one build
/// serves all mutants. The sources of the checkout stay as they are.</summary>
internal static class SwitchedBuild
{
    private const string Output = "bin/Debug/net10.0";
    private const string Library = "MesosMock.Observing.dll";
    private const string Switches =
        "static class Switches { public static Func<int, bool> IsOff = _ => false; }";

    // It lies in the checkout, since the build and the tests look for files in the folders above.
    private static readonly string Scratch = InCheckout("tests/MesosMock.Mutation/obj/switched");

    public static string Sources { get; } = InCheckout("src/MesosMock.Observing");

    /// <summary>Builds the tests and the copy, and loads both into this process.</summary>
    /// <param name="mutants">The conditions that get a switch.</param>
    /// <param name="isOff">Is called with a mutant's id whenever its switch would change the value
    /// of its condition.</param>
    /// <returns>The assembly of the tests; null if a build has failed.</returns>
    public static Assembly? Load(List<Mutant> mutants, Func<int, bool> isOff)
    {
        var tests = InCheckout("tests/MesosMock.Tests");
        var copy = Path.Combine(Scratch, "observing");
        CopySources(copy, mutants.ToLookup(mutant => mutant.FilePath));
        if (!TryBuild(tests) || !TryBuild(copy, "--no-dependencies"))
        {
            return null;
        }

        var binaries = Path.Combine(Scratch, "tests");
        var library = Path.Combine(binaries, Library);
        CopyFolder(Path.Combine(tests, Output), binaries);
        File.Copy(Path.Combine(copy, Output, Library), library, overwrite: true);
        AppContext.SetData("APP_CONTEXT_BASE_DIRECTORY", binaries + Path.DirectorySeparatorChar);

        // CopySources has added the class and its field.
        Assembly.LoadFrom(library).GetType("Switches")!.GetField("IsOff")!.SetValue(null, isOff);
        return Assembly.LoadFrom(Path.Combine(binaries, "MesosMock.Tests.dll"));
    }

    public static string[] ListSourceFiles() =>
    [
        .. ListFiles(Sources).Where(name => Path.GetExtension(name) == ".cs")
            .Select(name => Path.Combine(Sources, name)),
    ];

    private static string InCheckout(string path) => Path.GetFullPath(path, Checkout.Root);

    /// <summary>Writes only the files that differ, so that a second run compiles nothing.</summary>
    private static void CopySources(string copy, ILookup<string, Mutant> mutants)
    {
        var texts = new Dictionary<string, string>
        {
            ["Switches.cs"] = Switches,
            ["Directory.Build.props"] =
                $"""<Project><Import Project="{Sources}/../Directory.Build.props" /></Project>""",
        };
        foreach (var name in ListFiles(Sources))
        {
            var path = Path.Combine(Sources, name);
            texts[name] = mutants.Contains(path)
                ? AddSwitches(mutants[path])
                : File.ReadAllText(path);
        }

        const string Project = "MesosMock.Observing.csproj";
        texts[Project] = texts[Project].Replace("\"../", $"\"{Sources}/../");
        foreach (var (name, text) in texts)
        {
            var path = Prepare(copy, name);
            if (!File.Exists(path) || File.ReadAllText(path) != text)
            {
                File.WriteAllText(path, text);
            }
        }

        foreach (var removed in ListFiles(copy).Except(texts.Keys))
        {
            File.Delete(Path.Combine(copy, removed));
        }
    }

    private static string AddSwitches(IEnumerable<Mutant> ofFile)
    {
        var ids = ofFile.ToDictionary(one => (one.Condition, one.Value), one => one.Id);
        var conditions = ids.Keys.Select(key => key.Condition).Distinct().ToList();
        var root = conditions[0].SyntaxTree.GetRoot();
        var switched = root.ReplaceNodes(conditions, (original, condition) =>
        {
            string IsFixed(bool value) => ids.TryGetValue((original, value), out var id)
                ? $"global::Switches.IsOff({id})"
                : "false";
            var text = $"(({condition}) ? !{IsFixed(false)} : {IsFixed(true)})";
            return SyntaxFactory.ParseExpression(text).WithTriviaFrom(condition);
        });
        return switched.ToFullString();
    }

    private static bool TryBuild(params string[] arguments)
    {
        using var build = Process.Start(
            "dotnet", ["build", "--nologo", "-v:q", "-clp:ErrorsOnly", .. arguments]);
        build.WaitForExit();
        return build.ExitCode == 0;
    }

    private static void CopyFolder(string from, string to)
    {
        foreach (var name in ListFiles(from))
        {
            File.Copy(Path.Combine(from, name), Prepare(to, name), overwrite: true);
        }
    }

    private static IEnumerable<string> ListFiles(string folder) =>
        Directory.GetFiles(folder, "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(folder, path))
            .Where(name => name.Split(Path.DirectorySeparatorChar)[0] is not ("bin" or "obj"));

    /// <returns>The path of a file whose folder now exists.</returns>
    private static string Prepare(string folder, string name)
    {
        var file = new FileInfo(Path.Combine(folder, name));
        file.Directory?.Create();
        return file.FullName;
    }
}
