using System.Text.Json.Nodes;

namespace MesosMock.CommandLine;

/// <summary>The control API request for one line of <c>ctl</c>.</summary>
/// <param name="Path">The route, with its query.</param>
/// <param name="Body">The POST body; null for a GET.</param>
internal sealed record CtlRequest(string Path, JsonObject? Body)
{
    private const string Actions = "actions";

    /// <summary>Why the ctl action or query cannot be sent; null if it can.</summary>
    public string? Problem { get; init; }

    /// <summary>The lowest severity of a lint finding that makes ctl fail; null if no finding
    /// does.</summary>
    public Severity? FailOn { get; private init; }

    /// <summary>The name of the query; null if the request is not a query.</summary>
    public string? QueryName { get; private init; }

    public bool IsAction => Path == Actions && Body is not null;

    public bool IsWait => Path == CtlQuery.Wait;

    /// <summary>Whether the request is a wait that judges the framework.</summary>
    public bool AwaitsSteady => IsWait
        && WaitExpression.TryParse($"{Body?["expr"]}", out var expression, out _)
        && expression is { Steady: not null };

    /// <summary>Null unless the request is a valid action.</summary>
    public ParsedAction? Action => IsAction ? ActionLines.Parse($"{Body?["action"]}") : null;

    public static CtlRequest Refused(string problem) =>
        new(Path: "", Body: null) { Problem = problem };

    /// <summary>Reads words that a shell has split; a single one may be a whole action.</summary>
    public static CtlRequest FromWords(IReadOnlyList<string> words)
    {
        if (IsList(words))
        {
            // "tasks list OPTIONS" means "state --only tasks OPTIONS".
            var noun = words[0];
            var options = words.Skip(2);
            return FromWords(["state", "--only", noun, .. options]);
        }

        if (words is [CtlLint.Name, CtlLint.Rules])
        {
            return new($"{CtlLint.Name}/{CtlLint.Rules}", Body: null) { QueryName = CtlLint.Name };
        }

        if (CtlQuery.Find(words[0]) is { } query)
        {
            return FromQuery(query, new CtlOptions(query, [.. words.Skip(1)]));
        }

        if (FindMeantQuery(words[0]) is { } meant)
        {
            return Refused($"\"{words[0]}\" is unknown; did you mean \"{meant}\"?");
        }

        return new(Actions, new JsonObject { ["action"] = ActionRequest.ToLine(words) });
    }

    /// <summary>Parses a line of a ctl script, and finds the errors that do not depend on the
    /// cluster's state.</summary>
    public static CtlRequest FromLine(string line)
    {
        var words = ActionLexer.Split(line);
        if (words is [_, ..] && LooksLikeQuery(words))
        {
            return FromQueryLine(words);
        }

        if (ActionLineParser.Parse(line, out var parsed) is { } refusal)
        {
            return Refused(refusal.Message);
        }

        var action = parsed!.Action.Info; // a line that was not refused is parsed
        var problem = ActionLines.FindPairProblem(line, action);
        if (problem is not null)
        {
            return Refused(problem);
        }

        // Passes the script line as a single argument, so that it is sent as it was written.
        string[] wholeLineAsOneWord = [line];
        return FromWords(wholeLineAsOneWord);
    }

    /// <summary>Makes a wait unclear if the last failure has hit nothing.</summary>
    public CtlRequest FailingOnMiss()
    {
        var body = Body?.DeepClone().AsObject();
        body?.Add("fail_on_miss", true);
        return this with { Body = body };
    }

    private static CtlRequest FromQuery(CtlQuery query, CtlOptions options)
    {
        if (options.Problem is { } problem)
        {
            return Refused(problem);
        }

        if (query.Name == CtlQuery.Wait)
        {
            return new(CtlQuery.Wait, options.WaitBody()) { QueryName = query.Name };
        }

        return new(query.Name + options.QueryString(), Body: null)
        {
            QueryName = query.Name,
            FailOn = options.FailOn,
        };
    }

    private static bool LooksLikeQuery(IReadOnlyList<string> words) =>
        IsList(words)
        || CtlQuery.Find(words[0]) is not null
        || FindMeantQuery(words[0]) is not null;

    private static CtlRequest FromQueryLine(IReadOnlyList<string> words)
    {
        // Quotes inside of a word, as in task("a b"), belong to the expression.
        var unquoted = words.Select(word => word[0] == '"' ? ActionLexer.Unquote(word) : word);
        var request = FromWords([.. unquoted]);
        if (!request.IsWait)
        {
            return request;
        }

        var expression = $"{request.Body?["expr"]}";
        return WaitExpression.TryParse(expression, out _, out var error) ? request : Refused(error);
    }

    /// <summary>Whether the words are a query such as "tasks list", which users try by analogy with
    /// <c>fault list</c>.</summary>
    private static bool IsList(IReadOnlyList<string> words) =>
        words is ["agents" or "frameworks" or "offers" or "tasks", "list", ..];

    private static string? FindMeantQuery(string word)
    {
        var isActionNoun = ActionCatalogue.Infos.Any(info => info.Noun == word);
        if (isActionNoun)
        {
            return null;
        }

        return NearestName.Find(word, CtlQuery.All.Select(query => query.Name));
    }
}
