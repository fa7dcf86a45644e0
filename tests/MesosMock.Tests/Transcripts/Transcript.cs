using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Transcripts;

/// <summary>
/// Plays a test transcript: lines with <c>&gt;</c> are executed, the effects of each are written
/// below it, and comments and empty lines stay. Ids are written without the master's id. Each line
/// <c># with …</c> starts a new cluster.
/// </summary>
internal sealed class Transcript
{
    private readonly Dictionary<string, TestFramework> _frameworks = [];
    private readonly TestCluster _cluster;
    private readonly StringBuilder _text;
    private int _seen;

    public Transcript(TestCluster cluster, StringBuilder text) =>
        (_cluster, _text) = (cluster, text);

    /// <summary>The subscribed frameworks, by the names that the test transcript gives
    /// them.</summary>
    public Dictionary<string, TestFramework> Frameworks => _frameworks;

    /// <summary>Plays the steps of a test transcript, and returns them with their
    /// effects.</summary>
    public static string Play(string story)
    {
        var text = new StringBuilder();
        Transcript? scenario = null;
        foreach (var line in story.TrimEnd('\n').Split('\n'))
        {
            if (scenario is null
                || line.StartsWith(TranscriptOptions.Start, StringComparison.Ordinal))
            {
                scenario = new(new(TranscriptOptions.Read(line)), text);
            }

            if (line.StartsWith("> ", StringComparison.Ordinal))
            {
                scenario.Tell(line);
                scenario.Do(line[2..]);
            }
            else if (line.Length == 0 || line[0] == '#')
            {
                scenario.Tell(line);
            }
        }

        return text.ToString();
    }

    public void Tell(string line) => _text.Append(line).Append('\n');

    public void Do(string step)
    {
        var words = step.Split(' ');
        if (step == "operators watch")
        {
            _cluster.Watch();
        }
        else if (words is [var time, "pass"])
        {
            _cluster.Advance(double.Parse(time[..^1], CultureInfo.InvariantCulture));
        }
        else if (words is ["stream", "of", var closing, "closes"])
        {
            _frameworks[closing].Close();
        }
        else if (words is ["operator", "as", var principal, ..])
        {
            Operate(words[3], string.Join(' ', words[4..]), principal);
        }
        else if (words[0] == "operator")
        {
            Operate(words[1], string.Join(' ', words[2..]), null);
        }
        else if (words is ["read", var endpoint])
        {
            Read(endpoint);
        }
        else if (words[0] == "metrics")
        {
            var metrics = _cluster.Metrics().ToDictionary(one => Bare(one.Key), one => one.Value);
            Tell($"= {string.Join(' ', words[1..].Select(name => metrics[name]))}");
        }
        else if (step == "waits")
        {
            foreach (var wait in _cluster.Cluster.View.Waits)
            {
                Tell("= " + WaitWords.Tell(wait, _cluster.Now));
                Tell("= " + WaitWords.Advise(wait, _cluster.Now));
            }
        }
        else if (words[0] == "ctl")
        {
            Control(step["ctl ".Length..]);
        }
        else if (words[0] == "fault")
        {
            Fault(words);
        }
        else if (words[0] == "agent")
        {
            Happen(new($"{_cluster.Cluster.MasterId}-{words[1]}"), string.Join(' ', words[2..]));
        }
        else if (words is ["maintenance", "of", var place])
        {
            _cluster.Announce(
                _cluster.Simulator.AgentTable[int.Parse(place[1..], CultureInfo.InvariantCulture)],
                _cluster.Read<Unavailability>("""{"start":{"nanoseconds":5}}"""));
        }
        else
        {
            var start = words[0].Length + words[1].Length + 2;
            Act(words[0], words[1], words.Length > 2 ? step[start..] : "");
        }

        TellEffects();
    }

    private void Read(string endpoint)
    {
        var reply = _cluster.Apply(new Command.Ask(endpoint));
        TellEffects();
        Tell($"= {reply.Status} {reply.Body} " + reply.Content switch
        {
            ReplyContent.Spoilt spoilt => $"{spoilt.Spoil} after {spoilt.After}",
            ReplyContent.CutShort cut => $"{cut}",
            ReplyContent.Older { Cluster: var then } =>
                $"as when there were {then.Frameworks.Count} frameworks",
            _ => "as usual",
        });
    }

    private void Control(string line)
    {
        var reply = _cluster.Apply(new Command.Act(line));
        TellEffects();
        Tell($"= {reply.Status} {reply.Body}");
        if (reply.Content is ReplyContent.Action { Result: { UndoAction: { } undo } result })
        {
            Tell($"= undo {result.Undo}: {undo}".Replace(
                $"{result.Undo}",
                $"{result.Undo}".ToLowerInvariant(),
                StringComparison.Ordinal));
        }
    }

    /// <summary>Runs a transcript step that adds a fault rule (<c>fault ID name=value …</c>) or
    /// acts on an existing one.</summary>
    private void Fault(string[] words)
    {
        var book = _cluster.Simulator.Faults;
        if (words is [_, "all", "heals"])
        {
            book.HealAll();
        }
        else if (words is [_, var number, var verb]
            && book.Find(int.TryParse(number, out var parsed) ? parsed : 0) is { } rule)
        {
            switch (verb)
            {
                case "arms": rule.Arm(); break;
                case "fires": rule.Fire(); break;
                case "disarms": rule.Disarm(); break;
                case "heals": rule.Heal(); break;
            }
        }
        else
        {
            var (options, problem) = FaultText.Read(words[1], words[2..].Select(word =>
                KeyValuePair.Create(word.Split('=', 2)[0], word.Split('=', 2)[1])));
            Assert.Null(problem);
            book.Add(options!); // read, as just asserted
        }

        _cluster.Advance(0);
    }

    private void Happen(AgentId agent, string what) => _cluster.Apply(what switch
    {
        "breaks" => new Command.BreakAgent(agent),
        "is lost" => new Command.LoseAgent(agent, "health check timed out"),
        "returns" => new Command.ReturnAgent(agent),
        "unregisters" => new Command.UnregisterAgent(agent),
        "is marked gone" => new Command.MarkAgentGone(agent),
        "drains" => new Command.DrainAgent(agent, null, false),
        "drains for good" => new Command.DrainAgent(agent, null, true),
        _ => throw new ArgumentException($"Nothing is known of an agent that {what}"),
    });

    private void Act(string name, string verb, string rest)
    {
        if (verb == "subscribes")
        {
            Subscribe(name, rest);
            return;
        }

        var framework = _frameworks[name];
        if (verb == "acknowledges")
        {
            framework.Acknowledges = rest == "everything";
            if (!framework.Acknowledges)
            {
                framework.Acknowledge(framework.Updates.Last(
                    update => update.TaskId.Value == rest && update.Uuid is not null));
            }
        }
        else if (verb == "accepts")
        {
            Accept(framework, rest.Split(' '));
        }
        else
        {
            framework.Call($"{{\"type\":\"{verb}\"{(rest.Length > 0 ? "," : "")}{Long(rest)}}}");
        }

        TellEffects();
        var reply = framework.LastReply;
        Tell($"= {reply.Status} {_cluster.Short(reply.Body)}".TrimEnd());
    }

    /// <summary>Makes an operator call, and writes its response to the transcript.</summary>
    private void Operate(string type, string rest, string? principal)
    {
        var call = $"{{\"type\":\"{type}\"{(rest.Length > 0 ? "," : "")}{Long(rest)}}}";
        var reply = _cluster.Operate(call, principal);
        TellEffects();
        Tell(_cluster.Short($"= {reply.Status} {TestCluster.AnswerOf(reply)}").TrimEnd());
    }

    private void Subscribe(string name, string info)
    {
        var parts = info.Split(' ', 3);
        var read = parts[0] == "as"
            ? _cluster.Read<FrameworkInfo>(parts[2]) with { Id = _frameworks[parts[1]].Id }
            : _cluster.Read<FrameworkInfo>(info);
        var framework = _cluster.Subscribe(read);
        _frameworks[name] = framework;
    }

    private void Accept(TestFramework framework, string[] words)
    {
        var known = framework.Offers
            .Concat(_frameworks.Values.SelectMany(other => other.Offers)).ToArray();
        var offers = words[0].Split(',')
            .Select(id => known.First(offer => Bare(offer.Id.Value) == id)).ToArray();
        framework.Accept(
            offers.Select(offer => offer.Id),
            [
                words is [_, "launch", var task, var resources]
                    ? TestFramework.LaunchOf(TestFramework.TaskOf(offers[0], task, resources))
                    : _cluster.Read<OfferOperation>(Long(string.Join(' ', words[1..]))),
            ]);
    }

    /// <summary>Restores the master's prefix to short ids: <c>"S0"</c> is <c>"M-S0"</c>.</summary>
    private static string Long(string text) =>
        Regex.Replace(text, "\"(?=([SO]\\d+|\\d{4})\")", "\"M-");

    public string Bare(string text) =>
        _cluster.Short(text).Replace("M-", "", StringComparison.Ordinal);

    public void TellEffects()
    {
        for (; _seen < _cluster.Effects.Count; _seen++)
        {
            var line = TranscriptLines.Of(_cluster.Effects[_seen], NameOf);
            if (line.Length > 0)
            {
                Tell(Bare(line));
            }
        }
    }

    private string NameOf(string streamId) =>
        _frameworks.FirstOrDefault(pair => pair.Value.StreamId == streamId).Key ?? "new";
}
