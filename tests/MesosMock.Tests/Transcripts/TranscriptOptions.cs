using System.Globalization;

namespace MesosMock.Tests.Transcripts;

/// <summary>Reads the line of cluster options before a transcript: <c># with agents=2
/// resources=cpus:4;mem:64 failed=1</c>.</summary>
internal static class TranscriptOptions
{
    public const string Start = "# with ";

    public static ClusterOptions Read(string line)
    {
        var options = TestCluster.Options();
        if (!line.StartsWith(Start, StringComparison.Ordinal))
        {
            return options;
        }

        foreach (var word in line[Start.Length..].Split(' '))
        {
            var parts = word.Split('=', 2);
            options = Set(options, parts[0], parts[1]);
        }

        return options;
    }

    private static ClusterOptions Set(ClusterOptions options, string name, string value)
    {
        var group = options.Agents[0];
        return name switch
        {
            "agents" => options with
            {
                Agents = [group with { Count = int.Parse(value, CultureInfo.InvariantCulture) }],
            },
            "resources" => options with { Agents = [group with { Resources = value }] },
            "capacity" => options with
            {
                Capacity = Enum.Parse<CapacityMode>(value, ignoreCase: true),
            },
            "masters" => options with
            {
                FollowerPorts = [.. Enumerable.Range(options.Port + 1, (int)Number(value) - 1)],
            },
            "acls" => options with { Acls = value },
            "roles" => options with { Roles = value.Split(',') },
            "root_submissions" => options with { AllowRootSubmissions = bool.Parse(value) },
            "seed" => options with { Seed = ulong.Parse(value, CultureInfo.InvariantCulture) },
            "offer_timeout" => options with { OfferTimeout = TimeSpan.FromSeconds(Number(value)) },
            "heartbeat" => options with { HeartbeatInterval = TimeSpan.FromSeconds(Number(value)) },
            "require_acknowledgement" =>
                options with { RequireAcknowledgement = bool.Parse(value) },
            "failed" => options with
            {
                TaskState = options.TaskState with { RatioTaskFailed = Number(value) },
            },
            "lost" => options with
            {
                TaskState = options.TaskState with { RatioTaskLost = Number(value) },
            },
            _ => throw new ArgumentException($"No story has an option {name}"),
        };
    }

    private static double Number(string value) => double.Parse(value, CultureInfo.InvariantCulture);
}
