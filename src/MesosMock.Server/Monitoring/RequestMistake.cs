using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Server.Monitoring;

/// <summary>The kinds of mistake in a request. The log has each of them once.</summary>
internal enum RequestFlaw
{
    TlsAtPlainPort,
    Handshake,
    Http2,
    OldDriver,
    WrongPath,
    OperatorPath,
    Credentials,
    OtherUser,
    Method,
    NoContentType,
    ContentTypeParameter,
    ContentType,
    Accept,
    StreamId,
    TooLong,
    TooManyItems,
    Unreadable,
    Syntax,
    WrongValue,
    MissingField,
    Invalid,
    Misspelt,
    Unknown,
    NoOperationType,
}

/// <summary>A mistake in a request, with its words. Each text of a client passes
/// <see cref="Clean"/>.</summary>
/// <param name="Kind">The kind of mistake.</param>
/// <param name="Cause">What is wrong.</param>
/// <param name="Remedy">What to do.</param>
internal sealed record RequestMistake(RequestFlaw Kind, string Cause, string Remedy)
{
    private const int WordLengthMax = 40;
    private const int SentenceLengthMax = 120;
    private const int NamesMax = 3;
    private const string MediaTypes = $"{MediaType.Json} or {MediaType.Protobuf}";

    public static RequestMistake TlsAtPlainPort { get; } = new(
        RequestFlaw.TlsAtPlainPort,
        "a client began TLS, but this master speaks plain HTTP",
        "use http://, not https://");

    public static RequestMistake Http2 { get; } =
        new(RequestFlaw.Http2, "a client began HTTP/2, which Mesos does not speak", "use HTTP/1.1");

    public static RequestMistake StreamId { get; } = new(
        RequestFlaw.StreamId,
        "it has a Mesos-Stream-Id",
        "send this header with all calls but SUBSCRIBE");

    public static RequestMistake OtherUser { get; } = new(
        RequestFlaw.OtherUser,
        "only the user who started the mock may launch real tasks",
        "run the framework as that user, or let it authenticate");

    public static RequestMistake TooLong { get; } =
        new(RequestFlaw.TooLong, "its body is too long", "see [master] max_body_bytes");

    public static RequestMistake TooManyItems { get; } =
        new(RequestFlaw.TooManyItems, "its body has too many items", "split it into several calls");

    public static RequestMistake BadGzip { get; } = new(
        RequestFlaw.Unreadable,
        "Content-Encoding is gzip, but the body is not",
        "compress the body, or drop this header");

    /// <summary>Tells mistakes of one kind apart in the log, such as the name of a missing field.
    /// It is never a client's text.</summary>
    public string Topic { get; init; } = "";

    /// <inheritdoc cref="RequestNote.Symptom"/>
    public OfferSymptom Symptom { get; init; }

    /// <summary>What the log has before the cause; it may differ with each try.</summary>
    public string LogPrefix { get; init; } = "";

    /// <summary>Whether the code that has found the mistake logs it, too.</summary>
    public bool HasOwnLog => Kind is RequestFlaw.Handshake or RequestFlaw.Credentials;

    public static RequestMistake OfOldDriver(string message, string peer) => new(
        RequestFlaw.OldDriver,
        "this framework speaks v0 (the old driver)",
        $"use the v1 HTTP API at {ApiPaths.Scheduler}")
    {
        LogPrefix = $"{Clean(message, SentenceLengthMax)} from {peer}: ",
    };

    public static RequestMistake OfHandshake(string cause, string remedy) =>
        new(RequestFlaw.Handshake, $"TLS with a client failed: {cause}", Clean(remedy, 200));

    public static RequestMistake OfCredentials(string why) => new(
        RequestFlaw.Credentials,
        Clean(why, SentenceLengthMax),
        "send a principal and its secret in the header Authorization");

    public static RequestMistake OfMethod(string method) =>
        new(RequestFlaw.Method, $"the method is {Clean(method)}", "send it with POST");

    public static RequestMistake OfPath(string call, string path, bool isOperatorApi) => new(
        isOperatorApi ? RequestFlaw.OperatorPath : RequestFlaw.WrongPath,
        $"{call} went to \"{Clean(path)}\", "
            + (isOperatorApi ? "the operator API" : "not to the scheduler API"),
        $"POST it to {ApiPaths.Scheduler}");

    public static RequestMistake OfAccept(string header) =>
        new(RequestFlaw.Accept, $"Accept is \"{Clean(header)}\"", $"send Accept: {MediaTypes}");

    /// <param name="header">Null if the request has none.</param>
    public static RequestMistake OfContentType(string? header)
    {
        const string Remedy = $"send exactly {MediaTypes}, with no charset";
        if (header is null)
        {
            return new(RequestFlaw.NoContentType, "it has no Content-Type", Remedy);
        }

        var semicolon = header.IndexOf(';', StringComparison.Ordinal);
        if (semicolon < 0 || MediaType.Read(header, isLenient: true) is not { } format)
        {
            return new(RequestFlaw.ContentType, $"Content-Type is \"{Clean(header)}\"", Remedy);
        }

        return new(
            RequestFlaw.ContentTypeParameter,
            $"Content-Type has \"{Clean(header[semicolon..])}\"",
            $"send exactly \"{MediaType.Of(format)}\"; Mesos allows no charset");
    }

    /// <param name="error">Why the body is no call.</param>
    /// <param name="seen">The format that the body seems to have.</param>
    public static RequestMistake OfBody(WireError error, WireFormat seen) => error switch
    {
        { Kind: WireErrorKind.Protobuf } when seen == WireFormat.Json => new(
            RequestFlaw.Unreadable,
            "the body is JSON, not protobuf",
            $"send Content-Type: {MediaType.Json}"),
        { Kind: WireErrorKind.Protobuf } => new(
            RequestFlaw.Unreadable,
            "the body is no valid protobuf",
            "send one scheduler Call with all its required fields"),
        { Missing: [var first, ..] missing } => new(
            RequestFlaw.MissingField,
            $"it lacks {List(missing.Select(path => Clean(path, SentenceLengthMax)))}",
            missing.Count == 1 ? "add this required field" : "add these required fields")
        {
            Topic = first[(first.LastIndexOf('.') + 1)..],
        },
        { InvalidField: { } field } =>
            new(RequestFlaw.WrongValue, Clean(error.Text.Kept, SentenceLengthMax), AdviseOn(field))
            {
                Topic = field.Name,
            },
        _ => new(
            RequestFlaw.Syntax,
            Clean(error.Text.Kept, SentenceLengthMax),
            "send one JSON object, or protobuf with its Content-Type"),
    };

    /// <param name="problem">The master's words for a call that it has read.</param>
    public static RequestMistake OfInvalidCall(string problem) => new(
        RequestFlaw.Invalid, Clean(problem, SentenceLengthMax), "correct this field of the call");

    /// <summary>Names the ignored names that resemble valid ones, or else the first one.</summary>
    /// <returns>Null without ignored names.</returns>
    public static RequestMistake? OfIgnored(IReadOnlyList<IgnoredName> names)
    {
        var misspelt = names.Select(name => (Name: name, Right: FindRightName(name)))
            .Where(pair => pair.Right is not null)
            .OrderByDescending(pair => FindSymptom(pair.Name.Field, pair.Right))
            .Take(NamesMax)
            .ToArray();
        if (misspelt is [var first, ..])
        {
            var given = List(misspelt.Select(pair => Quote(pair.Name)));
            var right = List(misspelt.Select(pair => $"\"{pair.Right}\""));
            return new(RequestFlaw.Misspelt, $"ignored {given}", $"did you mean {right}?")
            {
                Topic = first.Right!, // only those with a right name are left
                Symptom = FindSymptom(first.Name.Field, first.Right),
            };
        }

        if (names is not [var unknown, ..])
        {
            return null;
        }

        var place = unknown.Field is "" ? "a call" : $"\"{unknown.Field}\"";
        var remedy = $"{place} has no such {(unknown.IsValue ? "value" : "field")} in this Mesos";

        // A value that resembles no valid name may be anything, such as a secret.
        var ignored = unknown.IsValue ? $"the value of {place}" : Quote(unknown);
        return new(RequestFlaw.Unknown, $"ignored {ignored}", remedy);
    }

    /// <param name="operation">An operation that the master ignores, since its type is missing or
    /// unknown.</param>
    public static RequestMistake OfUntyped(OfferOperation operation)
    {
        var cause = "without a known \"type\"";
        var remedy = "set its \"type\", such as \"LAUNCH\"";
        string? type = null;
        if (FindMeantType(operation) is { } meant)
        {
            type = EnumNames<OfferOperationType>.Name(meant);
            cause = $"with \"{type.ToLowerInvariant()}\" but no \"type\"";
            remedy = $"set its \"type\" to \"{type}\"";
        }

        return new(RequestFlaw.NoOperationType, $"ignored an operation {cause}", remedy)
        {
            Topic = $"type {type}",
            Symptom = OfferSymptom.Filtered,
        };
    }

    /// <summary>Such as <c>SUBSCRIBE of hello</c>.</summary>
    public static string NameCall(CallType? type, string? framework)
    {
        var call = type is { } known ? EnumNames<CallType>.Name(known) : "a request";
        return string.IsNullOrEmpty(framework) ? call : $"{call} of {Clean(framework, 20)}";
    }

    /// <summary>The same mistake, as the cause of a refusal.</summary>
    public RequestMistake AsRefusal(string call, int status) =>
        this with { Cause = $"{call} refused with {status}: {Cause}" };

    /// <summary>The same mistake, with the name of its call.</summary>
    public RequestMistake In(string call) => this with { Cause = $"{call}: {Cause}" };

    /// <summary>The same mistake, explained by a name that the master has ignored.</summary>
    public RequestMistake Because(RequestMistake ignored) =>
        this with { Remedy = $"{ignored.Cause}; {ignored.Remedy}", Topic = $"?{ignored.Topic}" };

    private static string Clean(string text, int lengthMax = WordLengthMax) =>
        SafeText.Of(TextLengths.Clip(text, lengthMax));

    private static string Quote(IgnoredName name) => name.IsValue
        ? $"\"{name.Field}\": \"{Clean(name.Given)}\""
        : $"\"{Clean(name.Given)}\"";

    private static string List(IEnumerable<string> names) =>
        string.Join(" and ", names.Take(NamesMax));

    private static string? FindRightName(IgnoredName name)
    {
        // The v1 API has renamed all that v0 has with the old word for agents.
        var given = name.Given.Replace(
            WireNames.OldAgentWord, "agent", StringComparison.OrdinalIgnoreCase);
        return NearestName.Find(given, name.Candidates);
    }

    /// <param name="field">The field whose value has the misspelt name.</param>
    /// <param name="right">The name that was meant.</param>
    private static OfferSymptom FindSymptom(string field, string? right) => (field, right) switch
    {
        ("", "accept" or "decline") or ("accept" or "decline", "offer_ids") =>
            OfferSymptom.Unanswered,
        ("accept", "operations") or ("operations", not "id") or ("launch", "task_infos")
            or ("task_group", "tasks") => OfferSymptom.Filtered,
        _ => OfferSymptom.None,
    };

    private static OfferOperationType? FindMeantType(OfferOperation operation) => operation switch
    {
        { Launch: not null } => OfferOperationType.Launch,
        { LaunchGroup: not null } => OfferOperationType.LaunchGroup,
        { Reserve: not null } => OfferOperationType.Reserve,
        { Unreserve: not null } => OfferOperationType.Unreserve,
        { Create: not null } => OfferOperationType.Create,
        { Destroy: not null } => OfferOperationType.Destroy,
        { GrowVolume: not null } => OfferOperationType.GrowVolume,
        { ShrinkVolume: not null } => OfferOperationType.ShrinkVolume,
        { CreateDisk: not null } => OfferOperationType.CreateDisk,
        { DestroyDisk: not null } => OfferOperationType.DestroyDisk,
        _ => null,
    };

    private static string AdviseOn(FieldDescriptor field)
    {
        var value = field.Kind switch
        {
            // The first value of most enums is UNKNOWN.
            _ when field.Enum?.Invoke().Members is [_, var second, ..] =>
                $"a name in quotes, such as \"{second.Name}\"",
            FieldKind.Message => "an object in braces",
            FieldKind.String or FieldKind.Enum => "a text in quotes",
            FieldKind.Bytes => "a text in base64",
            FieldKind.Bool => "true or false",
            _ => "a number",
        };
        return $"send {(field.IsRepeated ? "each item of " : "")}\"{field.Name}\" as {value}";
    }
}
