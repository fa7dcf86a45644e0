using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace MesosMock.Client.Control;

/// <summary>Reads the JSON of the control API. The types that the executable reads are listed
/// here, because the native program has no reflection.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ActionReport))]
[JsonSerializable(typeof(CheckListing))]
[JsonSerializable(typeof(LineChecks))]
[JsonSerializable(typeof(ListedRun))]
[JsonSerializable(typeof(MockConnection))]
[JsonSerializable(typeof(MockOutput))]
[JsonSerializable(typeof(MockState))]
[JsonSerializable(typeof(ControlError))]
internal sealed partial class ControlJson : JsonSerializerContext
{
    private static readonly Lazy<JsonSerializerOptions> ReadOptions = new(CreateReadOptions);

    public static T Read<T>(string text)
    {
        var typeInfo = (JsonTypeInfo<T>)Describe(typeof(T));
        return JsonSerializer.Deserialize(text, typeInfo)
            ?? throw new JsonException("the control API returned null");
    }

    /// <summary>The JSON names and types by which a record is read.</summary>
    public static JsonTypeInfo Describe(Type type) => ReadOptions.Value.GetTypeInfo(type);

    private static JsonSerializerOptions CreateReadOptions() => new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        TypeInfoResolver = CreateResolver(),
    };

    // Prefers reflection: source-generated JSON code sets a missing list to null, not to the
    // documented empty list.
    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "Behind its switch.")]
    [UnconditionalSuppressMessage("AOT", "IL3050", Justification = "Behind its switch.")]
    private static IJsonTypeInfoResolver CreateResolver() =>
        JsonSerializer.IsReflectionEnabledByDefault ? new DefaultJsonTypeInfoResolver() : Default;
}

/// <summary>An answer of the control API, or of another server at its address.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Text">The body.</param>
/// <param name="Denial">For a 401, its cause and what to do; else null.</param>
internal sealed record ControlResponse(int Status, string Text, string? Denial)
{
    /// <summary>Whether the request was one that changes the cluster.</summary>
    public bool IsToAction { get; init; }

    public bool IsGood => Status == 200;

    /// <summary>Whether a proxy has answered an action that it may have passed on.</summary>
    public bool IsInDoubt => IsToAction && Status >= 500 && Refusal is null;

    /// <summary>Whether the body begins like JSON of the control API, and not like a page.
    /// </summary>
    public bool IsObject => Text.AsSpan().TrimStart().StartsWith('{');

    /// <summary>The control API error in the response body; null if the body is no such
    /// error.</summary>
    public ControlException? Refusal => (Denial, Error) switch
    {
        ({ } denial, _) => new(Status, denial, nearest: []),

        // A proxy's page may be JSON with an error, too, but it lacks this list.
        (_, { Nearest: null }) when Status >= 500 => null,
        (_, { Error: { } message } error) => new(Status, message, error.Nearest ?? [])
        {
            ShownRemedy = error.ShownRemedy,
        },
        _ => null,
    };

    /// <summary>The members of an error; null if the body is no JSON object.</summary>
    public ControlError? Error
    {
        get
        {
            try
            {
                return ControlJson.Read<ControlError>(Text);
            }
            catch (JsonException)
            {
                // The response is not the control API's JSON, so the server at this address is not
                // a mock. The caller reports that.
                return null;
            }
        }
    }
}

/// <summary>The answer of <c>/connect</c>; <c>openapi.json</c> describes it.</summary>
internal sealed record MockConnection(
    string? OwnPath, IReadOnlyList<string>? Warnings, Uri? Url, string? ControlUrl)
{
    /// <summary>The master's URL, without a path of the mock and without a slash at the end.
    /// </summary>
    /// <param name="asked">The URL that has given this answer.</param>
    public string FindMaster(Uri asked)
    {
        var path = (Url ?? asked).GetLeftPart(UriPartial.Path).TrimEnd('/');
        var own = OwnPath?.TrimEnd('/') ?? "";
        return path.EndsWith(own, StringComparison.Ordinal) ? path[..^own.Length] : path;
    }
}

internal sealed record ControlError(
    string? Error,
    IReadOnlyList<string>? Nearest,
    string? ControlUrl,
    string? ShownRemedy);

/// <summary>The answer of <c>/check</c>: one item for each action line.</summary>
/// <param name="Reasons">Why the line would be refused; null if it would not.</param>
/// <param name="Forecasts">What each line would do.</param>
/// <param name="ShownRemedies">What helps after each refusal.</param>
internal sealed record LineChecks(
    IReadOnlyList<string?> Reasons,
    IReadOnlyList<string?> Forecasts,
    IReadOnlyList<string?> ShownRemedies);
