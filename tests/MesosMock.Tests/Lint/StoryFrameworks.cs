using System.Globalization;
using System.Text.Json.Nodes;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Transcripts;

namespace MesosMock.Tests.Lint;

/// <summary>The frameworks of a lint test script (<see cref="LintStory"/>). Unless the script
/// specifies a mistake, they acknowledge each update, and decline an offer after 30 s.</summary>
internal sealed class StoryFrameworks(
    LintedCluster cluster, Transcript scenario, Action<TimeSpan> pass)
{
    private const string UsualInfo = """
        {"user":"u","name":"demo","checkpoint":true,"failover_timeout":604800,
         "capabilities":[{"type":"PARTITION_AWARE"}]}
        """;

    private readonly Dictionary<string, FrameworkId> _ids = [];
    private readonly Dictionary<OfferId, TimeSpan> _offeredAt = [];
    private readonly HashSet<TestFramework> _keepers = [];

    private TestCluster Test => cluster.Test;

    /// <returns>Whether the words are a step that the story's frameworks handle.</returns>
    public bool TryDo(string[] words)
    {
        if (words is [var name, "subscribes", .. var how])
        {
            Subscribe(name, how);
            return true;
        }

        return scenario.Frameworks.TryGetValue(words[0], out var framework)
            && (TryCall(framework, words[1..]) || TryBehave(framework, words[1..]));
    }

    public void DeclineOldOffers()
    {
        foreach (var framework in scenario.Frameworks.Values.Except(_keepers))
        {
            foreach (var offer in OpenOffers(framework))
            {
                if (!_offeredAt.TryAdd(offer.Id, cluster.Now)
                    && cluster.Now - _offeredAt[offer.Id] >= TimeSpan.FromSeconds(30))
                {
                    framework.Decline(offer);
                }
            }
        }
    }

    /// <summary>A task's name is its id up to a dot: <c>web-1.2</c> is a second <c>web-1</c>.
    /// </summary>
    private static TaskInfo TaskOf(Offer offer, string id, string command, string? name) =>
        TestFramework.TaskOf(offer, id, "cpus:0.01;mem:32") with
        {
            Name = name ?? id.Split('.')[0],
            Command = new() { Value = command },
        };

    private bool TryCall(TestFramework framework, string[] words)
    {
        CallReply? reply = words switch
        {
            ["launches", var id, "with", var cpus, "cpus", "of", var offer, "in", "executor", var e]
                => LaunchInExecutor(framework, id, cpus, OfferOf(offer), e),
            ["launches", .. var ids, "as", var name, "on", var agent] =>
                Launch(framework, ids, agent, name: name),
            ["launches", .. var ids, "as", var name, "on", var agent, "running", var command] =>
                Launch(framework, ids, agent, command, name),
            ["on", var agent, .. var steps] => Operate(framework, agent, steps),
            ["launches", .. var ids, "on", var agent] => Launch(framework, ids, agent),
            ["launches", .. var ids, "running", var command] => Launch(framework, ids, "", command),
            ["launches", .. var ids] => Launch(framework, ids, ""),
            ["accepts", "nothing"] =>
                framework.Accept([AwaitOffer(framework, "").Id], [], refuseSeconds: 0),
            ["uses", "the", "ids", .. var ids] => framework.Accept(
                ids.Select(id => new OfferId(id.Replace("M-", $"{Test.Simulator.Ids.MasterId}-"))),
                [TestFramework.LaunchOf(TestFramework.TaskOf(framework.Offers.First(), "web-1"))]),
            ["kills", var id] => framework.Kill(id),
            ["reconciles", .. var ids] => framework.Call(new Call
            {
                Type = CallType.Reconcile,
                Reconcile = new()
                {
                    Tasks = [.. ids.Select(id => new ReconcileCallTask { TaskId = new(id) })],
                },
            }),
            ["declines", "for", var time] => Decline(framework, LintStory.SpanOf(time)),
            ["declines", var id] => framework.Decline(OfferOf(id)),
            ["acknowledges", var id, "of", var other] => framework.Acknowledge(
                scenario.Frameworks[other].Updates.Last(
                    status => status.TaskId.Value == id && status.Uuid is not null)),
            ["acknowledges", "operation", var id] => AcknowledgeOperation(framework, id),
            ["calls", "without", "a", "stream", "id"] => Test.Apply(new Command.Scheduler(
                null, new() { Type = CallType.Revive, FrameworkId = framework.Id })),
            _ => null,
        };
        if (reply is { } answer)
        {
            Tell(answer);
        }

        return reply is not null;
    }

    private bool TryBehave(TestFramework framework, string[] words)
    {
        switch (words)
        {
            case ["acknowledges", "nothing"]:
                framework.Acknowledges = false;
                return true;
            case ["keeps", "offers"]:
                _keepers.Add(framework);
                return true;
            case ["loses", "executor", var id]:
                Test.Apply(new Command.EndExecutor(framework.Id, Test.AgentId(0), new(id), 1));
                return true;
            case ["stops", "reading"]:
                return cluster.Stalled.Add(framework.StreamId);
            case ["closes", "its", "socket"]:
                cluster.Closed.Add(framework.StreamId);
                return true;
            case ["reads", "again"]:
                return cluster.Stalled.Remove(framework.StreamId);
            case ["is", "refused", var status, .. var text]:
                return Observe(new SeenRequest.Malformed(
                    framework.StreamId,
                    int.Parse(status, CultureInfo.InvariantCulture),
                    string.Join(' ', text))
                {
                    IsAboutUuid = text.Contains("UUID"),
                });
            case ["still", "waits", "for", var type]:
                return Observe(new SeenRequest.Unanswered(
                    framework.StreamId, Enum.Parse<CallType>(type, ignoreCase: true)));
            default:
                return false;
        }
    }

    /// <param name="name">What the story calls the new subscription.</param>
    /// <param name="how">
    /// <c>again</c> or <c>as F</c> for an id; then JSON with the fields that are not as usual.
    /// </param>
    private void Subscribe(string name, string[] how)
    {
        var json = JsonNode.Parse(UsualInfo)!.AsObject(); // an object, as above
        var changes = how is [.., ['{', ..] text] ? JsonNode.Parse(text)?.AsObject() : null;
        foreach (var (key, value) in changes ?? [])
        {
            json[key] = value?.DeepClone();
        }

        var info = Test.Read<FrameworkInfo>(json.ToJsonString());
        info = how switch
        {
            ["again", ..] => info with { Id = _ids[name] },
            ["as", var other, ..] => info with { Id = _ids[other] },
            _ => info,
        };
        var call = new Call
        {
            Type = CallType.Subscribe,
            FrameworkId = info.Id,
            Subscribe = new() { FrameworkInfo = info },
        };
        if (how is ["with", "a", "stream", "id"])
        {
            Observe(new SeenRequest.SubscribeWithStreamId("stream-0", info));
        }
        else if (Test.Effects.OfType<Effect.AskBeforeSubscribe>().LastOrDefault()?.IsWanted == true
            && Test.Apply(new Command.Knock(call)) is { Content: ReplyContent.Spoilt } refusal)
        {
            Tell(refusal);
        }
        else
        {
            var framework = scenario.Frameworks[name] = Test.Subscribe(call);
            framework.Acknowledges = true;
            _ids[name] = info.Id ?? framework.Id;

            // Handles the status updates that arrived together with SUBSCRIBED.
            framework.Updates.Where(status => status.Uuid is not null).ToList()
                .ForEach(status => framework.Acknowledge(status));
        }
    }

    private CallReply Launch(
        TestFramework framework,
        string[] ids,
        string agent,
        string command = "v1",
        string? name = null)
    {
        var offer = AwaitOffer(framework, agent);
        var launch = TestFramework.LaunchOf(
            [.. ids.Select(id => TaskOf(offer, id, command, name))]);
        return framework.Accept([offer.Id], [launch], refuseSeconds: 0);
    }

    /// <summary>One ACCEPT with <see cref="StoryOperations"/>, on all offers of an agent.</summary>
    private CallReply Operate(TestFramework framework, string agent, string[] steps)
    {
        var offer = AwaitOffer(framework, agent);
        return framework.Accept(
            OpenOffers(framework).Where(one => one.AgentId == offer.AgentId).Select(one => one.Id),
            [.. StoryOperations.Of(steps, id => TaskOf(offer, id, "v1", null))],
            refuseSeconds: 0);
    }

    /// <summary>Declines all offers, each in a call of its own.</summary>
    private CallReply Decline(TestFramework framework, TimeSpan refusal)
    {
        _ = AwaitOffer(framework, "");
        Array.ForEach(OpenOffers(framework), one => framework.Decline(one, refusal.TotalSeconds));
        return framework.LastReply;
    }

    private Offer AwaitOffer(TestFramework framework, string agent)
    {
        for (var tenths = 0; tenths < 600; tenths++)
        {
            if (OpenOffers(framework).LastOrDefault(
                one => one.AgentId.Value.EndsWith(agent, StringComparison.Ordinal)) is { } offer)
            {
                return offer;
            }

            pass(TimeSpan.FromSeconds(0.1));
        }

        throw new InvalidOperationException("No offer came in a minute");
    }

    private Offer OfferOf(string id) => scenario.Frameworks.Values.SelectMany(one => one.Offers)
        .First(offer => scenario.Bare(offer.Id.Value) == id);

    private Offer[] OpenOffers(TestFramework framework) =>
        [.. framework.Offers.Where(offer => Test.Simulator.Offers.TryFind(offer.Id, out _))];

    /// <summary>Launches a task in an executor, which takes one more CPU when it starts.</summary>
    private static CallReply LaunchInExecutor(
        TestFramework framework, string id, string cpus, Offer offer, string executor) =>
        framework.Accept(offer, TestFramework.LaunchOf(
            TestFramework.TaskOf(offer, id, $"cpus:{cpus};mem:32") with
            {
                Command = null,
                Executor = new()
                {
                    ExecutorId = new(executor),
                    Command = new() { Value = "executor" },
                    Resources = TestFramework.ResourcesOf("cpus:1;mem:32"),
                },
            }));

    private static CallReply AcknowledgeOperation(TestFramework framework, string id)
    {
        var status = framework.OperationUpdates.Last(one => one.OperationId?.Value == id);
        return framework.Call(new Call
        {
            Type = CallType.AcknowledgeOperationStatus,
            AcknowledgeOperationStatus = new()
            {
                AgentId = status.AgentId,
                OperationId = new(id),
                Uuid = status.Uuid!.Value.Value, // only such a status is acknowledged
            },
        });
    }

    private bool Observe(SeenRequest request) => Test.Apply(new Command.Observe(request)).IsSuccess;

    private void Tell(CallReply reply)
    {
        scenario.TellEffects();
        scenario.Tell(scenario.Bare($"= {reply.Status} {reply.Body}").TrimEnd());
    }
}
