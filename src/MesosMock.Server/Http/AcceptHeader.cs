using System.Globalization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace MesosMock.Server.Http;

/// <summary>
/// Reads <c>Accept</c> and <c>Accept-Encoding</c> as libprocess does
/// (3rdparty/libprocess/src/http.cpp, Request::acceptsMediaType and Request::acceptsEncoding): the
/// first entry that names the candidate decides, and a quality value matters only if it is zero.
/// </summary>
internal static class AcceptHeader
{
    /// <summary>Whether <c>application/SUBTYPE</c> is allowed; without a header it is.</summary>
    public static bool AllowsApplication(StringValues header, string subtype) =>
        header.Count == 0 || Allows(header, [$"application/{subtype}", "application/*", "*/*"]);

    public static bool AllowsGzip(StringValues header) =>
        header.Count > 0 && Allows(header, ["gzip", "*"]);

    private static string[] Entries(StringValues header) =>
        RequestHeader.ValueOf(header)
            .Replace(" ", "", StringComparison.Ordinal)
            .Replace("\t", "", StringComparison.Ordinal)
            .Split(',');

    /// <summary>Whether an accept header allows a response; the first candidate that the header
    /// names decides.</summary>
    private static bool Allows(StringValues header, ReadOnlySpan<string> candidates)
    {
        var entries = Entries(header);
        foreach (var candidate in candidates)
        {
            if (FindEntry(entries, candidate) is { } parts)
            {
                return HasAcceptedQuality(parts);
            }
        }

        return false;
    }

    /// <returns>The entry's name and parameters; null if no entry names the candidate.</returns>
    private static string[]? FindEntry(string[] entries, string candidate)
    {
        foreach (var entry in entries)
        {
            var parts = entry.Split(';', StringSplitOptions.RemoveEmptyEntries);
            if (parts.Length > 0
                && parts[0].Equals(candidate, StringComparison.OrdinalIgnoreCase))
            {
                return parts;
            }
        }

        return null;
    }

    // An accept header's entry with several q values is treated as having none. A q value that is
    // not a number above zero rejects the entry.
    private static bool HasAcceptedQuality(string[] parts)
    {
        const string Prefix = "q=";
        var qualities =
            Array.FindAll(parts, part => part.StartsWith(Prefix, StringComparison.Ordinal));
        if (qualities.Length != 1)
        {
            return true;
        }

        var text = qualities[0].AsSpan(Prefix.Length);
        var isNumber = double.TryParse(
            text, NumberStyles.Float, CultureInfo.InvariantCulture, out var quality);
        return isNumber && quality > 0;
    }
}

/// <summary>Chooses between JSON and protobuf for a response (src/master/http.cpp).</summary>
internal static class AcceptedFormat
{
    /// <summary>The reply to a client that accepts neither JSON nor protobuf.</summary>
    public static CallReply Refusal => new(
        StatusCodes.Status406NotAcceptable,
        $"Expecting 'Accept' to allow '{MediaType.Protobuf}' or '{MediaType.Json}'");

    /// <summary>Chooses JSON over protobuf whenever the Accept header allows JSON, whatever the q
    /// values.</summary>
    /// <returns>The format; null if the client accepts neither JSON nor protobuf.</returns>
    public static WireFormat? Negotiate(HttpContext context)
    {
        var accept = context.Request.Headers.Accept;
        if (AcceptHeader.AllowsApplication(accept, "json"))
        {
            return WireFormat.Json;
        }

        return AcceptHeader.AllowsApplication(accept, "x-protobuf")
            ? WireFormat.Protobuf
            : null;
    }
}

/// <summary>Reads a header as libprocess does.</summary>
internal static class RequestHeader
{
    /// <summary>The limit on the total size of a request's headers: twice the size seen from a Java
    /// client with tokens.</summary>
    public const int BytesMax = 64 * 1024;

    /// <summary>A header's value; empty if it is missing. If the header is repeated, the last line
    /// wins (3rdparty/libprocess/src/decoder.hpp, on_header_field).</summary>
    public static string ValueOf(StringValues header)
    {
        var last = header.Count > 0 ? header[^1] : null;
        return last ?? "";
    }
}

/// <summary>The two media types of the v1 API (include/mesos/http.hpp).</summary>
internal static class MediaType
{
    public const string Json = "application/json";

    public const string Protobuf = "application/x-protobuf";

    public static string Of(WireFormat format) =>
        format == WireFormat.Json ? Json : Protobuf;

    /// <summary>Reads a <c>Content-Type</c> header.</summary>
    /// <returns>The encoding; null if a master answers 415.</returns>
    public static WireFormat? Read(string header, bool isLenient)
    {
        if (isLenient)
        {
            header = header.Split(';')[0].Trim().ToLowerInvariant();
        }

        // src/master/http.cpp, Master::Http::scheduler: the header is compared as a whole.
        return header switch
        {
            Json => WireFormat.Json,
            Protobuf => WireFormat.Protobuf,
            _ => null,
        };
    }
}
