using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using MesosMock.Scenarios.Reports;

namespace MesosMock.Testing;

/// <summary>Finds out which test runs, without depending on any test runner.</summary>
internal static class TestRun
{
    /// <summary>The environment variable that replaces the seed of every cluster.</summary>
    public const string SeedVariable = "MESOSMOCK_SEED";

    // The test attributes of xunit, NUnit and MSTest. Other test attributes derive from these.
    private static readonly string[] TestAttributes =
    [
        "FactAttribute", "TheoryAttribute", "TestAttribute", "TestCaseAttribute",
        "TestCaseSourceAttribute", "TestMethodAttribute",
    ];

    /// <summary>The nearest folder with a project file above the tests; null without one.</summary>
    public static string? ProjectFolder => field ??= FindProjectFolder();

    /// <summary>The seed given in <see cref="SeedVariable"/>; null if that variable is not
    /// set.</summary>
    public static ulong? Seed => ReadSeed(Environment.GetEnvironmentVariable(SeedVariable));

    /// <summary>Resolves a path against the folder of the test project.</summary>
    public static string PathOf(string path) =>
        Path.GetFullPath(path, ProjectFolder ?? Environment.CurrentDirectory);

    /// <summary>Parses a value of <see cref="SeedVariable"/> as a seed; null for none.</summary>
    /// <exception cref="ArgumentException">The text is not a valid seed.</exception>
    public static ulong? ReadSeed(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return null;
        }

        if (!ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
        {
            throw new ArgumentException($"{SeedVariable} must be a number from 0, not \"{text}\"");
        }

        return seed;
    }

    /// <summary>The full name of the calling test; null if no test is on the stack.</summary>
    public static string? FindName() =>
        new StackTrace().GetFrames().Select(TestAt).FirstOrDefault(name => name is not null);

    /// <summary>The command that runs a test again.</summary>
    /// <param name="test">The test's name; null for all tests.</param>
    /// <param name="seed">The seed; null if the test does not choose it.</param>
    public static string CommandFor(string? test, ulong? seed)
    {
        List<string> words = ["dotnet", "test"];
        if (ProjectFolder is not null)
        {
            words.Add(ProjectFolder);
        }

        if (test is not null)
        {
            words.AddRange(["--filter", $"FullyQualifiedName~{test}"]);
        }

        if (seed is not null)
        {
            words.AddRange(["-e", $"{SeedVariable}={seed}"]);
        }

        return Shell.Current.LineOf(words);
    }

    /// <summary>The full name of a stack frame's method; null if it is not a test.</summary>
    private static string? TestAt(StackFrame frame)
    {
        try
        {
            // The stubs that reflection makes have no class, and throw when asked for attributes.
            var method = FindSourceMethod(frame.GetMethod());
            if (method?.DeclaringType is not { } type)
            {
                return null;
            }

            if (!method.CustomAttributes.Any(attribute => IsTestAttribute(attribute.AttributeType)))
            {
                return null;
            }

            // Omit an abstract or generic class from the test's name, since an inherited test runs
            // under the name of the derived class.
            return type is { IsAbstract: false, IsGenericType: false }
                ? $"{type.FullName}.{method.Name}"
                : $".{method.Name}";
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // Any code may be on the stack, such as a method with an attribute whose assembly is
            // missing. The test name only narrows the rerun command, so looking it up must never
            // fail a test.
            return null;
        }
    }

    /// <summary>Maps a compiler-generated async state machine on the call stack back to its source
    /// method.</summary>
    private static MethodBase? FindSourceMethod(MethodBase? method)
    {
        var type = method?.DeclaringType;
        if (type?.DeclaringType is null || !type.IsAssignableTo(typeof(IAsyncStateMachine)))
        {
            return method;
        }

        return type.DeclaringType.GetMethods().FirstOrDefault(candidate =>
            candidate.GetCustomAttribute<AsyncStateMachineAttribute>()?.StateMachineType == type);
    }

    private static bool IsTestAttribute(Type? attribute) => attribute is not null
        && (TestAttributes.Contains(attribute.Name) || IsTestAttribute(attribute.BaseType));

    private static string? FindProjectFolder()
    {
        var folder = new DirectoryInfo(Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory));
        var options = new EnumerationOptions { IgnoreInaccessible = true };
        while (folder is not null && !HasProjectFile(folder))
        {
            folder = folder.Parent;
        }

        return folder?.FullName;

        // The pattern matches .csproj, .fsproj and .vbproj.
        bool HasProjectFile(DirectoryInfo candidate) =>
            candidate.EnumerateFiles("*.??proj", options).Any();
    }
}
