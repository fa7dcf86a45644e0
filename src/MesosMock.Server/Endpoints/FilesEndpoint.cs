using System.Globalization;
using System.Text;
using MesosMock.Protocol.V1.Master;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>/files/browse</c>, <c>read</c>, <c>download</c> and <c>debug</c> (src/files/files.cpp). If a
/// path is not found, the body is empty, except for <c>download</c>.
/// </summary>
/// <param name="findFiles">Finds the files that a request is about.</param>
internal sealed class FilesEndpoint(Func<HttpContext, ValueTask<IFiles>> findFiles)
{
    private const string NoPath = "Expecting 'path=value' in query.\n";

    // Means that a request to read a file gives no offset or no length. The Mesos web interface
    // also sends this number.
    private const long NotGiven = -1;

    // Applies the master's ACLs; null for the files of an agent.
    private readonly AccessGuard? _access;

    /// <summary>Creates the <c>/files</c> endpoint for the master's files.</summary>
    public FilesEndpoint(EndpointServices services)
        : this(_ => ValueTask.FromResult<IFiles>(services.Files))
    {
        _access = new AccessGuard(services);
    }

    public async Task BrowseAsync(HttpContext context)
    {
        if (RequestQuery.Of(context)["path"] is not { Length: > 0 } path)
        {
            await Refuse(context, NoPath);
            return;
        }

        if (IsForbidden(context, path))
        {
            await PlainResponse.SendEmpty(context, StatusCodes.Status403Forbidden);
            return;
        }

        var files = await findFiles(context);
        if (files.Browse(path) is not { } entries)
        {
            await PlainResponse.SendEmpty(context, StatusCodes.Status404NotFound);
            return;
        }

        await JsonResponse.SendObjectsAsync(context, entries, WriteMembers);
    }

    public async Task ReadAsync(HttpContext context)
    {
        var files = await findFiles(context);
        await SendRequestedPartAsync(context, files);
    }

    public async Task DownloadAsync(HttpContext context)
    {
        if (RequestQuery.Of(context)["path"] is not { Length: > 0 } name)
        {
            await Refuse(context, NoPath);
            return;
        }

        if (IsForbidden(context, name))
        {
            await AccessGuard.ForbidAsync(context);
            return;
        }

        var files = await findFiles(context);
        var answer = files.Find(name) switch
        {
            null => PlainResponse.SendNotFound(context),
            { IsDirectory: true } => Refuse(context, "Cannot download a directory.\n"),
            { } file => SendAsync(context, file),
        };
        await answer;
    }

    public async Task DebugAsync(HttpContext context)
    {
        if (_access is not null && !_access.Allows(context, AclAction.GetEndpoints, "/files/debug"))
        {
            await AccessGuard.ForbidAsync(context);
            return;
        }

        var files = await findFiles(context);
        await JsonResponse.SendAsync(context, (ref json) => Json.Texts(files.Attached, ref json));
    }

    private bool IsForbidden(HttpContext context, string path) =>
        _access is not null && !_access.AllowsFile(context, path);

    private Task SendRequestedPartAsync(HttpContext context, IFiles files)
    {
        var query = RequestQuery.Of(context);
        if (query["path"] is not { Length: > 0 } name)
        {
            return Refuse(context, NoPath);
        }

        if (ReadNumber(query["offset"], "offset", out var offset) is { } offsetProblem)
        {
            return Refuse(context, offsetProblem);
        }

        if (ReadNumber(query["length"], "length", out var length) is { } lengthProblem)
        {
            return Refuse(context, lengthProblem);
        }

        if (IsForbidden(context, name))
        {
            return PlainResponse.SendEmpty(context, StatusCodes.Status403Forbidden);
        }

        if (files.Find(name) is not { } file)
        {
            return PlainResponse.SendEmpty(context, StatusCodes.Status404NotFound);
        }

        if (file.IsDirectory)
        {
            return Refuse(context, "Cannot read a directory.\n");
        }

        if (offset == NotGiven)
        {
            // A request without an offset asks for the file's size, which is returned as the
            // offset.
            var size = file.Read(offset: 0, length: 0).Size;
            return SendPartAsync(context, data: [], offset: size);
        }

        long? lengthMax = length == NotGiven ? null : length;
        var part = file.Read(offset, lengthMax);
        return SendPartAsync(context, part.Data, offset);
    }

    private static Task SendPartAsync(HttpContext context, byte[] data, long offset) =>
        JsonResponse.SendObjectAsync(context, (ref json) =>
        {
            Json.Member("data"u8, Encoding.UTF8.GetString(data), ref json);
            Json.Integer("offset"u8, offset, ref json);
        });

    private static void WriteMembers(FileEntry entry, ref JsonOutput json)
    {
        Json.Member("gid"u8, FileEntry.Owner, ref json);
        Json.Member("mode"u8, entry.Mode, ref json);
        Json.Member("mtime"u8, (double)entry.Modified.ToUnixTimeSeconds(), ref json);
        Json.Integer("nlink"u8, FileEntry.Links, ref json);
        Json.Member("path"u8, entry.Path, ref json);
        Json.Integer("size"u8, entry.Size, ref json);
        Json.Member("uid"u8, FileEntry.Owner, ref json);
    }

    private static string? ReadNumber(string? text, string name, out long number)
    {
        number = NotGiven;
        if (text is null)
        {
            return null;
        }

        if (!long.TryParse(
            text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out number))
        {
            return $"Failed to parse {name}: Failed to convert '{text}' to number.\n";
        }

        var isInvalid = number < 0 && number != NotGiven;
        return isInvalid ? $"Negative {name} provided: {number}.\n" : null;
    }

    private static async Task SendAsync(HttpContext context, FoundFile found)
    {
        await using var file = found.Open();
        var response = context.Response;
        response.ContentType = Path.GetExtension(found.Name) == ".txt"
            ? "text/plain"
            : "application/octet-stream";
        var name = string.Concat(found.Name.Where(letter => !char.IsControl(letter)));
        response.Headers.ContentDisposition = $"attachment; filename={name}";

        // A log may grow while it is sent. Only its length at the start is sent.
        var length = file.Length;
        response.ContentLength = length;
        await StreamCopyOperation.CopyToAsync(
            file, response.Body, length, bufferSize: 64 * 1024, context.RequestAborted);
        var hasShrunk = file.Position < length;
        if (hasShrunk)
        {
            context.Abort();
        }
    }

    private static Task Refuse(HttpContext context, string text) =>
        PlainResponse.SendText(context, StatusCodes.Status400BadRequest, text);
}

/// <summary>
/// LIST_FILES and READ_FILE (src/master/http.cpp, Master::Http::listFiles and readFile). They are
/// answered here, since the simulator has no files.
/// </summary>
internal sealed class FileCalls(IFiles files)
{
    private const uint RegularFile = 0x8000;
    private const uint Folder = 0x4000;

    /// <summary>Answers a LIST_FILES or READ_FILE call.</summary>
    /// <returns>The answer; null for any other call.</returns>
    public CallReply? Answer(Call call) => call switch
    {
        { Type: CallType.ListFiles, ListFiles: { } list } => AnswerList(list),
        { Type: CallType.ReadFile, ReadFile: { } read } => AnswerRead(read),
        _ => null,
    };

    /// <summary>Lists a directory; null if there is no such path.</summary>
    public Protocol.Repeated<Protocol.V1.FileInfo>? List(string path) =>
        files.Browse(path) is { } entries ? [.. entries.Select(Describe)] : null;

    /// <summary>Reads a part of a file.</summary>
    /// <returns>The refusal; null if the read succeeded.</returns>
    public CallReply? Read(string path, ulong offset, ulong? length, out FilePart part)
    {
        part = new(0, []);
        if (files.Find(path) is not { } file)
        {
            return CallReply.NotFound("");
        }

        if (file.IsDirectory)
        {
            return CallReply.BadRequest("Cannot read a directory.\n");
        }

        long? lengthMax = length is null ? null : Clamp(length.Value);
        part = file.Read(Clamp(offset), lengthMax);
        return null;
    }

    private CallReply AnswerList(ListFilesCall call)
    {
        if (List(call.Path) is not { } entries)
        {
            return CallReply.NotFound("");
        }

        return CallReply.Answer(new Response
        {
            Type = ResponseType.ListFiles,
            ListFiles = new() { FileInfos = entries },
        });
    }

    private CallReply AnswerRead(ReadFileCall call)
    {
        if (Read(call.Path, call.Offset, call.Length, out var part) is { } refusal)
        {
            return refusal;
        }

        return CallReply.Answer(new Response
        {
            Type = ResponseType.ReadFile,
            ReadFile = new() { Size = (ulong)part.Size, Data = new(part.Data) },
        });
    }

    private static long Clamp(ulong number) => (long)Math.Min(number, long.MaxValue);

    private static Protocol.V1.FileInfo Describe(FileEntry entry) => new()
    {
        Path = entry.Path,
        Nlink = FileEntry.Links,
        Size = (ulong)entry.Size,
        Mtime = new(
            (entry.Modified - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick),
        Mode = ModeOf(entry.Mode),
        Uid = FileEntry.Owner,
        Gid = FileEntry.Owner,
    };

    /// <summary>Converts a file's type and permissions, as <c>ls</c> prints them, to a numeric
    /// mode.</summary>
    private static uint ModeOf(string permissions)
    {
        var mode = 0u;
        foreach (var character in permissions.AsSpan(1))
        {
            var bit = character == '-' ? 0u : 1u;
            mode = (mode << 1) | bit;
        }

        var kind = permissions[0] == 'd' ? Folder : RegularFile;
        return mode | kind;
    }
}
