using System.Text.Json.Nodes;

namespace MesosMock.CommandLine;

/// <summary>What one line of <c>ctl</c> asks of the control API.</summary>
/// <param name="Path">The route, with its query.</param>
/// <param name="Body">What is posted; null for a GET.</param>
internal sealed record CtlRequest(string Path, JsonObject? Body)
{
    private const string Actions = "actions";

    /// <summary>Why the line cannot be sent; null if it can.</summary>
    public string? Problem { get; init; }

    /// <summary>The mildest finding that makes it fail; null if none does.</summary>
    public Severity? FailOn { get; private init; }

    public bool IsLint => Path.StartsWith(CtlLint.Name, StringComparison.Ordinal);

    public bool IsAction => Path == Actions && Body is not null;

    public bool IsWait => Path == CtlQuery.Wait;

    /// <summary>Reads words that a shell has split; a single one may be a whole action.</summary>
    public static CtlRequest Of(IReadOnlyList<string> words)
    {
        if (IsList(words))
        {
            return Of(["state", "--only", words[0], .. words.Skip(2)]);
        }

        if (words is [CtlLint.Name, CtlLint.Rules])
        {
            return new($"{CtlLint.Name}/{CtlLint.Rules}", null);
        }

        if (CtlQuery.Find(words[0]) is { } query)
        {
            var options = new CtlOptions(query, [.. words.Skip(1)]);
            return options.Problem is { } problem ? Refused(problem)
                : query.Name == CtlQuery.Wait ? new(CtlQuery.Wait, options.WaitBody())
                : new(query.Name + options.Query(), null) { FailOn = options.FailOn };
        }

        return FindMeantQuery(words[0]) is { } meant
            ? Refused($"\"{words[0]}\" is unknown; did you mean \"{meant}\"?")
            : new(Actions, new() { ["action"] = ActionRequest.ToLine(words) });
    }

    /// <summary>Reads a line of a file, and finds what is wrong whatever the cluster's state.
    /// </summary>
    public static CtlRequest Of(string line)
    {
        if (ActionLexer.Split(line) is [var first, ..] words
            && (IsList(words)
                || CtlQuery.Find(first) is not null
                || FindMeantQuery(first) is not null))
        {
            // Quotes inside of a word, as in task("a b"), belong to the expression.
            var request = Of(
                [.. words.Select(word => word[0] == '"' ? ActionLexer.Unquote(word) : word)]);
            return request.IsWait
                && !WaitExpression.TryParse($"{request.Body?["expr"]}", out _, out var error)
                ? Refused(error)
                : request;
        }

        var problem = ActionLineParser.Parse(line, out var parsed)?.Message
            ?? ActionLines.FindPairProblem(line, parsed!.Action.Info); // not refused, so parsed
        return problem is null ? Of([line]) : Refused(problem);
    }

    /// <summary>What users try who know <c>fault list</c>.</summary>
    private static bool IsList(IReadOnlyList<string> words) =>
        words is ["agents" or "frameworks" or "offers" or "tasks", "list", ..];

    private static CtlRequest Refused(string problem) => new("", null) { Problem = problem };

    private static string? FindMeantQuery(string word) =>
        ActionCatalogue.Infos.Any(info => info.Name.Split(' ')[0] == word)
            ? null
            : NearestName.Find(word, CtlQuery.All.Select(query => query.Name));
}
