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

    /// <summary>Names the values of <c>expect set</c>, which a test may have left for the next one.
    /// </summary>
    /// <returns>None without such values.</returns>
    public static string[] DescribeExpectSet(ExpectationChanges changes)
    {
        var values = changes.Values.Where(pair => pair.Value != FrameworkDesign.Unstated)
            .Select(pair => $"{pair.Key}={ActionLexer.Quote(pair.Value)}");
        var line = SafeText.Of(string.Join(' ', values));
        return line is "" ? [] : [$"\"expect set {line}\" still holds; a reset keeps such values"];
    }
}
