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
    public static string? ProjectFolder => field ??= FindProjectFolder();

    /// <summary>The seed of <see cref="SeedVariable"/>; null without it.</summary>
    public static ulong? Seed => ReadSeed(Environment.GetEnvironmentVariable(SeedVariable));

    /// <summary>Resolves a path against the folder of the test project.</summary>
    public static string PathOf(string path) =>
        Path.GetFullPath(path, ProjectFolder ?? Environment.CurrentDirectory);

    /// <summary>The seed that a text of <see cref="SeedVariable"/> gives; null for none.</summary>
    /// <exception cref="ArgumentException">The text is no seed.</exception>
    public static ulong? ReadSeed(string? text) =>
        string.IsNullOrEmpty(text) ? null
        : ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed
        : throw new ArgumentException($"{SeedVariable} must be a number from 0, not \"{text}\"");

    /// <summary>The full name of the test that calls; null if none is on the stack.</summary>
    public static string? FindName() =>
        new StackTrace().GetFrames().Select(TestAt).FirstOrDefault(name => name is not null);

    /// <summary>The command that runs a test again.</summary>
    /// <param name="test">The test's name; null for all tests.</param>
    /// <param name="seed">The seed; null if the test does not choose it.</param>
    public static string CommandFor(string? test, ulong? seed) =>
        "dotnet test"
        + (ProjectFolder is null ? "" : $" {Quote(ProjectFolder)}")
        + (test is null ? "" : $" --filter {Quote($"FullyQualifiedName~{test}")}")
        + (seed is null ? "" : $" -e {SeedVariable}={seed}");

    /// <summary>
    /// Double quotes suit bash, PowerShell and cmd. A text that a shell would expand in them gets
    /// single quotes: those of PowerShell on Windows, else those of bash.
    /// </summary>
    public static string Quote(string text)
    {
        var (special, apostrophe) =
            OperatingSystem.IsWindows() ? ("$`\"", "''") : ("$`\"\\!", @"'\''");
        return text.AsSpan().ContainsAny(special)
            ? $"'{text.Replace("'", apostrophe, StringComparison.Ordinal)}'"
            : $"\"{text}\"";
    }

    /// <summary>The full name of a frame's method; null if it is no test.</summary>
    private static string? TestAt(StackFrame frame)
    {
        try
        {
            // The stubs that reflection makes have no class, and throw when asked for attributes.
            if (AsWritten(frame.GetMethod()) is not { DeclaringType: { } type } method
                || !method.CustomAttributes.Any(attribute => MarksTests(attribute.AttributeType)))
            {
                return null;
            }

            // An inherited test runs under the name of the class that inherits it.
            return type is { IsAbstract: false, IsGenericType: false }
                ? $"{type.FullName}.{method.Name}"
                : $".{method.Name}";
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // Anybody's code is on the stack, such as a method with an attribute whose assembly is
            // missing. The name only narrows the command, so no test may fail for it.
            return null;
        }
    }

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
