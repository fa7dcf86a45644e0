using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Security;

/// <summary>
/// Finds out who sent a request (3rdparty/libprocess/src/authenticator_manager.cpp, and
/// src/authentication/http/combined_authenticator.cpp for several schemes).
/// </summary>
internal sealed class Authenticator(AuthenticationOptions options, TimeProvider time)
{
    private const string Unauthorized = "401 Unauthorized.";

    // src/master/http.cpp, Master::Http::scheduler and the other handlers with a principal.
    private const string NoPrincipalValue =
        "The request's authenticated principal contains claims, but no value string. The master "
        + "currently requires that principals have a value";

    // src/authentication/http/basic_authenticator_factory.cpp: if a principal is listed twice, its
    // last secret wins.
    private readonly Dictionary<string, string> _secrets = options.Credentials
        .GroupBy(credential => credential.Key)
        .ToDictionary(group => group.Key, group => group.Last().Value);

    public bool HasCredentials => _secrets.Count > 0;

    /// <summary>Whether a credential or a token signing key is configured, so that authentication
    /// can succeed.</summary>
    public bool HasSecrets => HasCredentials || !options.JwtSecretKey.IsEmpty;

    /// <summary>Whether a request has any valid credential or token, expired or not.</summary>
    public bool Knows(HttpContext context)
    {
        if (HeaderOf(context) is not { } header)
        {
            return false;
        }

        return CheckBasic(header, expired: []).Principal is not null
            || CheckJwt(header, expired: []).Principal is not null;
    }

    /// <summary>Sets the <see cref="Principal"/> of a request, or refuses it.</summary>
    /// <param name="context">The request.</param>
    /// <param name="realm">The realm of the request's endpoint.</param>
    /// <param name="expired">The credentials that a fault has let expire.</param>
    /// <returns>The refusal; null if the request may pass.</returns>
    public AuthenticationFailure? Authenticate(
        HttpContext context, Realm realm, IReadOnlyList<ExpiredCredential> expired)
    {
        var schemes = realm.SchemesIn(options);
        if (schemes.Count == 0)
        {
            return null;
        }

        var header = HeaderOf(context);
        var attempts = new List<Attempt>(schemes.Count);
        foreach (var scheme in schemes)
        {
            var attempt = scheme == AuthenticationScheme.Basic
                ? CheckBasic(header, expired)
                : CheckJwt(header, expired);
            if (attempt.HasFailed)
            {
                attempts.Add(attempt);
                continue;
            }

            if (attempt.Principal is not { } principal)
            {
                return new AuthenticationFailure(
                    CallReply.Forbidden(NoPrincipalValue),
                    Challenge: null,
                    "the token has no sub or uid");
            }

            context.Features.Set(new Principal(principal));
            return null;
        }

        return Combine(attempts, realm);
    }

    private static string? HeaderOf(HttpContext context) =>
        context.Request.Headers.Authorization is { Count: > 0 } header ? header.ToString() : null;

    private static AuthenticationFailure Combine(List<Attempt> attempts, Realm realm)
    {
        var challenges = attempts.Select(attempt => FormatChallenge(attempt, realm));
        var labelledBodies = attempts.Select(
            attempt => $"\"{attempt.Scheme}\" authenticator returned:\n{Unauthorized}");
        var body = attempts.Count == 1 ? Unauthorized : string.Join("\n\n", labelledBodies);
        return new AuthenticationFailure(
            new CallReply(StatusCodes.Status401Unauthorized, body),
            string.Join(',', challenges),
            string.Join("; ", attempts.Select(attempt => attempt.Why).Distinct()));
    }

    private static string FormatChallenge(Attempt attempt, Realm realm)
    {
        var challenge = $"{attempt.Scheme} realm=\"{realm.Name}\"";
        if (attempt.Description is null)
        {
            return challenge;
        }

        // The error description is sanitized: it quotes parts of the client's token, which may
        // contain line breaks.
        var description = string.Concat(attempt.Description.Select(ToPrintableAscii));
        return $"{challenge}, error=\"invalid_token\", error_description=\"{description}\"";
    }

    private static char ToPrintableAscii(char character) =>
        character is >= ' ' and <= '~' ? character : '?';

    private Attempt CheckBasic(string? header, IReadOnlyList<ExpiredCredential> expired)
    {
        var attempt = new Attempt("Basic");
        if (BasicCredential.Read(header) is not { } given)
        {
            return attempt with
            {
                Why = header is null
                    ? Attempt.NoHeader
                    : "the header is not Basic with one blank, and one colon in its credential",
            };
        }

        // The log omits the principal, since a client may have sent its secret in that place.
        if (!_secrets.TryGetValue(given.Principal, out var secret))
        {
            return attempt with { Why = "the principal is not in [master] credentials" };
        }

        var expiry = ExpiredCredential.Find(expired, given.Principal);
        if (expiry is null)
        {
            return given.HasSecret(secret)
                ? attempt with { Principal = given.Principal }
                : attempt with { Why = $"the secret of {given.Principal} is wrong" };
        }

        var hasNewSecret = expiry.NewSecret is not null && given.HasSecret(expiry.NewSecret);
        return hasNewSecret
            ? attempt with { Principal = given.Principal }
            : attempt with { Why = $"the secret of {given.Principal} has expired" };
    }

    private Attempt CheckJwt(string? header, IReadOnlyList<ExpiredCredential> expired)
    {
        var attempt = new Attempt("Bearer");
        if (header is null)
        {
            return attempt with { Why = Attempt.NoHeader };
        }

        var error = JsonWebToken.Check(
            header, options.JwtSecretKey.Span, time.GetUtcNow(), out var principal);
        if (principal is not null && ExpiredCredential.Find(expired, principal) is not null)
        {
            error = "Invalid JWT: Token has expired";
        }

        return error is null
            ? attempt with { Principal = principal }
            : attempt with { Description = error, Why = "the bearer token is not valid" };
    }

    /// <summary>The result of authenticating a request with one scheme.</summary>
    /// <param name="Scheme">The scheme's name in a challenge.</param>
    private sealed record Attempt(string Scheme)
    {
        public const string NoHeader = "the header Authorization is missing";

        /// <summary>
        /// The client's principal; null after a failure, and for a token that names nobody.
        /// </summary>
        public string? Principal { get; init; }

        /// <summary>Why authentication failed, for the log; null after a success.</summary>
        public string? Why { get; init; }

        public bool HasFailed => Why is not null;

        /// <summary>Why authentication failed, as the client gets it; null if the client gets no
        /// reason.</summary>
        public string? Description { get; init; }
    }
}

/// <summary>Describes why a request failed authentication.</summary>
/// <param name="Reply">The answer.</param>
/// <param name="Challenge">The header <c>WWW-Authenticate</c>; null for none.</param>
/// <param name="Why">The cause for the log, which a master does not reveal to the client.</param>
internal sealed record AuthenticationFailure(CallReply Reply, string? Challenge, string Why);
