using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>Lets a test notice that somebody else has reset its cluster. A client gets the
/// cluster's id in a header, and sends it back with each request.</summary>
internal static class SharedCluster
{
    public const string Header = "MesosMock-Cluster";
    public const string OneAtATime = "tests that share a mock must run one at a time";

    public static bool IsNamedIn(HttpContext context) =>
        context.Request.Headers.ContainsKey(Header);

    public static bool NamesOther(HttpContext context, EndpointServices services) =>
        IsNamedIn(context) && context.Request.Headers[Header] != services.ClusterId;

    /// <returns>Null if the request names no cluster, or this one before its end.</returns>
    public static ControlAnswer? RefuseIfReplaced(HttpContext context, EndpointServices services) =>
        NamesOther(context, services) || (IsNamedIn(context) && services.End.Reason is not null)
            ? ControlAnswer.Refuse(
                StatusCodes.Status409Conflict,
                $"somebody else has reset the cluster, or restarted the mock; {OneAtATime}")
            : null;

    /// <summary>Names what an earlier test or the console may have left for a test.</summary>
    /// <param name="changes">The values of <c>expect set</c>.</param>
    /// <param name="breakpoints">The expressions of the breakpoints.</param>
    /// <returns>A line for each of the two kinds that is present.</returns>
    public static string[] DescribeKept(
        ExpectationChanges changes, IEnumerable<string> breakpoints) =>
        [.. DescribeExpectSet(changes), .. DescribeBreakpoints([.. breakpoints])];

    private static string[] DescribeBreakpoints(string[] expressions)
    {
        var lines = expressions.Select(expression => $"\"{BreakActions.Noun} {expression}\"");
        var list = SafeText.Of(string.Join(", ", lines));
        var verb = expressions is [_] ? "is" : "are";
        return expressions is []
            ? []
            : [$"{list} {verb} still set; \"break clear\" or a reset removes breakpoints"];
    }

    private static string[] DescribeExpectSet(ExpectationChanges changes)
    {
        var values = changes.Values.Where(pair => pair.Value != FrameworkDesign.Unstated)
            .Select(pair => $"{pair.Key}={ActionLexer.Quote(pair.Value)}");
        var line = SafeText.Of(string.Join(' ', values));
        return line is "" ? [] : [$"\"expect set {line}\" still holds; a reset ends such values"];
    }
}
