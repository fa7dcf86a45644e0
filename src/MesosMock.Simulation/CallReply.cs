namespace MesosMock.Simulation;

/// <summary>The answer to a scheduler or operator call.</summary>
/// <param name="Status">The HTTP status code.</param>
/// <param name="Body">The plain text of the answer; empty where Mesos sends none.</param>
/// <param name="Content">Further content of the answer; null for plain text.</param>
internal readonly record struct CallReply(
    int Status, string Body, ReplyContent? Content = null)
{
    /// <summary>202 without a body: the call was accepted. Its outcome is not known yet.</summary>
    public static CallReply Accepted => new(202, "");

    /// <summary>200 without a body: the call was carried out.</summary>
    public static CallReply Done => new(200, "");

    /// <summary>The <see cref="Protocol.ErrorText.Kept"/> form of the body.</summary>
    public string KeptBody
    {
        get => field ?? Body;
        init;
    }

    /// <summary>Whether the call succeeded.</summary>
    public bool IsSuccess => Status < 300;

    /// <summary>400: the call is invalid. The body is Mesos's message.</summary>
    public static CallReply BadRequest(string body) => new(400, body);

    /// <summary>403: the caller may not do this now. The body is Mesos's message.</summary>
    public static CallReply Forbidden(string body) => new(403, body);

    /// <summary>404: the call names something unknown.</summary>
    public static CallReply NotFound(string body) => new(404, body);

    /// <summary>409: the call conflicts with the state. The body is Mesos's message.</summary>
    public static CallReply Conflict(string body) => new(409, body);

    /// <summary>200 with the response to an operator call.</summary>
    public static CallReply Answer(Protocol.V1.Master.Response response) =>
        new(200, "", new ReplyContent.Operator(response));

    /// <summary>501: no Mesos master implements this.</summary>
    public static CallReply NotImplemented() => new(501, "501 Not Implemented.");
}

/// <summary>Content of an answer besides its status and text. A closed set of cases.</summary>
internal abstract record ReplyContent
{
    private ReplyContent()
    {
    }

    /// <summary>The result of an action.</summary>
    public sealed record Action(ActionResult Result) : ReplyContent;

    /// <summary>The reason why an action was refused.</summary>
    public sealed record Refusal(ActionRefusal Reason) : ReplyContent;

    /// <summary>A call was refused because its UUID is missing or invalid.</summary>
    internal sealed record InvalidUuid : ReplyContent;

    /// <summary>REMOVE_QUOTA was refused because the role has no quota.</summary>
    internal sealed record NoQuota : ReplyContent;

    /// <summary>A master's metrics, unsorted; see <see cref="MetricGroup.Sort"/>.</summary>
    public sealed record Metrics(IReadOnlyList<MetricGroup> Groups) : ReplyContent;

    /// <summary>The mock's own monitoring metrics, as opposed to a master's.</summary>
    public sealed record Figures(ClusterFigures Values) : ReplyContent;

    /// <summary>An answer that is corrupted on its way to the caller.</summary>
    /// <param name="Spoil">How the answer is corrupted.</param>
    /// <param name="After">Real time to wait before the corruption takes effect.</param>
    /// <param name="RetryAfter">The value of the Retry-After header; null for no header.</param>
    /// <param name="IsHtml">Whether the text is the HTML page of a proxy.</param>
    public sealed record Spoilt(
        ReplySpoil Spoil,
        TimeSpan After = default,
        TimeSpan? RetryAfter = null,
        bool IsHtml = false) : ReplyContent;

    /// <summary>A fault truncates the normal response.</summary>
    /// <param name="Share">The share of the answer that is sent, from 0 to 1.</param>
    /// <param name="End">How the truncated answer ends.</param>
    public sealed record CutShort(double Share, AnswerEnd End) : ReplyContent;

    /// <summary>The normal response, built from a stale snapshot of the cluster.</summary>
    /// <param name="Cluster">The cluster at the earlier moment.</param>
    /// <param name="Groups">The master's metrics at the earlier moment.</param>
    public sealed record Older(ClusterView Cluster, IReadOnlyList<MetricGroup> Groups)
        : ReplyContent;

    /// <summary>A master's response to an operator call.</summary>
    public sealed record Operator(Protocol.V1.Master.Response Response) : ReplyContent;

    /// <summary>A snapshot of the cluster, taken when the command was handled.</summary>
    public sealed record View(ClusterView Cluster) : ReplyContent;

    /// <summary>A snapshot of an agent's own state, taken when the command was handled.</summary>
    public sealed record Agent(AgentProcessView Process) : ReplyContent;
}

/// <summary>How an HTTP response ends when a fault truncates it.</summary>
internal enum AnswerEnd
{
    /// <summary>The connection is closed.</summary>
    Fin,

    /// <summary>The connection is reset.</summary>
    Rst,

    /// <summary>The truncated answer looks complete to the client.</summary>
    Short,
}

/// <summary>What a fault does to the delivery of an HTTP response.</summary>
internal enum ReplySpoil
{
    /// <summary>The answer is delivered.</summary>
    None,

    /// <summary>No answer comes. The connection stays open and is reset in the end.</summary>
    Hang,

    /// <summary>The connection is reset instead of an answer.</summary>
    Reset,
}
