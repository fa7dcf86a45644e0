using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace MesosMock.Testing;

/// <summary>Finds out which test runs, without depending on any test runner.</summary>
internal static class TestRun
{
    /// <summary>The environment variable that replaces the seed of every cluster.</summary>
    public const string SeedVariable = "MESOSMOCK_SEED";

    // Of xunit, NUnit and MSTest. Other attributes of tests derive from these.
    private static readonly string[] TestAttributes =
    [
        "FactAttribute", "TheoryAttribute", "TestAttribute", "TestCaseAttribute",
        "TestCaseSourceAttribute", "TestMethodAttribute",
    ];

    /// <summary>The nearest folder with a project file above the tests; null without one.</summary>
    public static string? ProjectFolder { get; } = FindProjectFolder();

    /// <summary>The seed that a text of <see cref="SeedVariable"/> gives; null for none.</summary>
    /// <exception cref="ArgumentException">The text is no seed.</exception>
    public static ulong? ReadSeed(string? text) =>
        string.IsNullOrEmpty(text) ? null
        : ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed
        : throw new ArgumentException($"{SeedVariable} must be a number from 0, not \"{text}\"");

    /// <summary>The full name of the test that calls; null if none is on the stack.</summary>
    public static string? FindName()
    {
        var test = new StackTrace().GetFrames()
            .Select(frame => AsWritten(frame.GetMethod()))
            .FirstOrDefault(method => method?.CustomAttributes
                .Any(attribute => MarksTests(attribute.AttributeType)) == true);

        // An inherited test runs under the name of the class that inherits it.
        return test is null ? null
            : test.DeclaringType is { IsAbstract: false, IsGenericType: false } type
                ? $"{type.FullName}.{test.Name}"
                : $".{test.Name}";
    }

    /// <summary>The command that runs a test again. It suits bash, PowerShell and cmd.</summary>
    /// <param name="test">The test's name; null for all tests.</param>
    /// <param name="seed">The seed; null if the test does not choose it.</param>
    public static string CommandFor(string? test, ulong? seed) =>
        "dotnet test"
        + (ProjectFolder is null ? "" : $" \"{ProjectFolder}\"")
        + (test is null ? "" : $" --filter \"FullyQualifiedName~{test}\"")
        + (seed is null ? "" : $" -e {SeedVariable}={seed}");

    /// <summary>The stack shows an async method as a class that the compiler made.</summary>
    private static MethodBase? AsWritten(MethodBase? method) =>
        method?.DeclaringType is { DeclaringType: { } outer } inner
        && inner.IsAssignableTo(typeof(IAsyncStateMachine))
            ? outer.GetMethods().FirstOrDefault(candidate =>
                candidate.GetCustomAttribute<AsyncStateMachineAttribute>()?.StateMachineType
                    == inner)
            : method;

    private static bool MarksTests(Type? attribute) => attribute is not null
        && (TestAttributes.Contains(attribute.Name) || MarksTests(attribute.BaseType));

    private static string? FindProjectFolder()
    {
        var folder = new DirectoryInfo(Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory));
        var options = new EnumerationOptions { IgnoreInaccessible = true };
        while (folder is not null && !folder.EnumerateFiles("*.??proj", options).Any())
        {
            folder = folder.Parent;
        }

        return folder?.FullName;
    }
}
