using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>The form of what a screen says about an action that was not typed.</summary>
internal static partial class ScreenWords
{
    public static void AssertPlain(string text)
    {
        var found = SyntaxOfLines().Match(text);
        Assert.False(found.Success, $"\"{found.Value}\" in: {text}");
    }

    // An option, a pair, a selector, the number of a rule, a key with an underscore, a fraction
    // without its unit, and a command. The flags that start a mock are no options of an action.
    [GeneratedRegex(@"--(?!like-mesos|run-tasks)[a-z]|\w=\w|\b(agent|task|offer|framework)[:(]\w"
        + @"|\bfault \d|\b[a-z]+_[a-z]+\b|(?<![\w.+-])0\.\d+(?![\d%x]| ?(s|cpu|m))|usage:"
        + @"|\b(agents|tasks|frameworks|offers) (heal|force|kill|partition|rescind)\b")]
    private static partial Regex SyntaxOfLines();
}
