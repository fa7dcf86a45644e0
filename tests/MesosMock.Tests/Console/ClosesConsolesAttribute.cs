using System.Reflection;
using Xunit.Sdk;

[assembly: ClosesConsoles]

namespace MesosMock.Tests.Console;

/// <summary>
/// Closes the consoles that a test has left open. Each has a thread that polls for input, and would
/// slow all later tests down.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class ClosesConsolesAttribute : BeforeAfterTestAttribute
{
    private static readonly AsyncLocal<List<HeadlessConsole>> Opened = new();

    // The constructor of a test class runs before Before, and may open a console, too.
    public static void Add(HeadlessConsole console) => (Opened.Value ??= []).Add(console);

    public override void Before(MethodInfo methodUnderTest) => Opened.Value ??= [];

    public override void After(MethodInfo methodUnderTest) =>
        Opened.Value?.ForEach(console => console.Dispose());
}
