using System.Text.RegularExpressions;
using MesosMock.Observing.Lint;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Lint;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Console;

/// <summary>The line and the panel for a framework whose calls or launches are refused, or that
/// never calls.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RefusedFrameworkTests : IDisposable
{
    private const string Tick = "✓ hello";
    private const string Debugger = "in a debugger?";
    private const string StreamHint = "endless RecordIO stream: read it without buffering";
    private const string Misleading =
        @"✓ hello|debugger|silent|RecordIO|REVIVE|Call ACCEPT|; ACCEPT or DECLINE|not answered"
        + "|without an answer|Call ACKNOWLEDGE";

    private readonly LintedCluster _cluster = new(TestCluster.Options(), new LintOptions());
    private readonly HeadlessConsole _console = new(140, 40);
    private TestFramework _hello;

    public RefusedFrameworkTests()
    {
        _hello = Subscribe(id: null);
        Wait(1);
    }

    private WireOffer Offer => _hello.Offers.Last();

    public void Dispose() => _console.Dispose();

    [SampledTheory(1)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData("wrong stream", "wrong Mesos-Stream-Id", "Copy that header from the response")]
    [InlineData("no stream", "no Mesos-Stream-Id", "Copy that header from the response")]
    [InlineData("wrong id", "wrong framework_id", "Send the framework_id of the SUBSCRIBED")]
    [InlineData("malformed", "malformed", "Missing name. Correct the call")]
    [InlineData("text", "wrong Content-Type", "Send Content-Type: application/json")]
    public void A_refused_call_is_told_with_its_remedy(string mistake, string brief, string remedy)
    {
        Refuse(mistake);

        var screen = Wait(40);

        Assert.Contains($"✖ hello  1 call refused: {brief}", screen);
        Assert.Matches($"hello: the master refused .*{remedy}", screen);
        Assert.Contains("hello: the master refused", _console.Screen());
        Assert.Contains("A call that the master refuses is no answer", screen);
        Assert.DoesNotMatch(Misleading, screen);
        Assert.DoesNotMatch(Misleading, Describe());
    }

    [SampledTheory(1)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData("cpus:640;mem:64", "it needs 640 cpus, and the offer has", "Ask for no more than")]
    [InlineData("cpu:1;mem:64", "the agent has no resource 'cpu'", "Write \"cpus\"")]
    [InlineData("cpus:1;memory:64", "the agent has no resource 'memory'", "Write \"mem\"")]
    [InlineData("cpus:1;gpus:1", "the agent has no resource 'gpus'", "Ask only for resources")]
    [InlineData("cpus(dev):1", "it asks for cpus of the role 'dev'", "Copy role, reservations")]
    public void A_refused_launch_is_told_with_its_remedy(string size, string cause, string remedy)
    {
        _hello.Launch(Offer, "web-1", size);

        var screen = Wait(3);

        Assert.Contains($"✖ hello  1 launch refused: {cause}", screen);
        Assert.Matches($"hello: the master refused web-1: {cause}.*{remedy}", screen);
        Assert.DoesNotMatch(Misleading, screen);
    }

    [Fact]
    public void A_launch_on_an_id_that_is_no_offer_is_no_silence()
    {
        _hello.Launch(Offer with { Id = new(Offer.AgentId.Value) }, "web-1");

        var screen = Wait(40);

        Assert.Contains("✖ hello  1 launch refused", screen);
        Assert.DoesNotMatch(Misleading, screen);
    }

    [Fact]
    public void A_refused_acknowledgement_is_not_asked_for_again()
    {
        _hello.Acknowledges = false;
        _hello.Launch(Offer, "web-1");
        Assert.Contains("Call ACKNOWLEDGE", Wait(4));

        Observe(new(_hello.StreamId, 400, "Invalid uuid") { IsAboutUuid = true });

        var screen = Wait(1);
        Assert.Contains("1 call refused", screen);
        Assert.DoesNotContain("Call ACKNOWLEDGE", screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_tick_returns_with_an_accepted_call()
    {
        Refuse("wrong stream");
        Refuse("wrong stream");
        Assert.Contains("2 calls refused", Wait(1));

        _hello.Launch(Offer, "web-1");

        var screen = Wait(3);
        Assert.Contains(Tick, screen);
        Assert.DoesNotContain("refused", screen);
    }

    [Fact]
    public void Only_a_launch_ends_a_refused_launch()
    {
        _hello.Launch(Offer, "web-1");
        Wait(6);
        _hello.Launch(Offer, "web-1");
        Wait(6);
        _hello.Decline(Offer);
        Assert.Matches("✖ hello  1/1 services  1 launch refused: .*duplicate ID", Wait(6));

        _hello.Launch(Offer, "web-2");

        Assert.Contains(Tick, Wait(3));
    }

    [Fact]
    public void The_line_does_not_flicker_while_refusals_and_successes_alternate()
    {
        for (var i = 0; i < 3; i++)
        {
            Refuse("malformed");
            _hello.Send(CallType.Revive);
        }

        Assert.Contains("✖ hello  2 calls refused", Wait(2));
        _hello.Launch(Offer, "web-1");
        Assert.Contains(Tick, Wait(9));
    }

    [Fact]
    public void The_cause_stays_in_the_panel_until_a_first_launch()
    {
        Refuse("malformed");

        _hello.Decline(Offer);

        var screen = Wait(2);
        Assert.Contains(Tick, screen);
        Assert.Contains("hello: the master refused a call with 400", screen);
        Assert.DoesNotContain("REVIVE", screen);
    }

    [Fact]
    public void A_new_subscription_starts_afresh()
    {
        Refuse("no stream");

        _hello = Subscribe(_hello.Id);

        Assert.Contains(Tick, Wait(1));
    }

    [Theory]
    [InlineData("offers rescind all")]
    [InlineData("agents kill all")]
    [InlineData("ratio set task_error=1")]
    [InlineData("fault add call.status-noise")]
    [InlineData("master failover")]
    public void A_lost_race_or_an_injected_refusal_is_no_mistake(string action)
    {
        var offer = Offer;
        _cluster.Test.Act(action);
        _cluster.Test.Advance(0);

        var reply = _hello.Launch(offer, "web-1");

        Assert.DoesNotMatch("(call|launch) refused", Wait(1));
        Assert.True(!reply.IsSuccess || _hello.Updates.Any(one => one.State.IsFailure()));
        Assert.Null(_cluster.Test.Cluster.ViewForConsole().Health[0].Refusal);
    }

    [Theory]
    [InlineData(0, false, true)]
    [InlineData(3, false, false)]
    [InlineData(3, true, true)]
    public void An_old_stream_id_is_spared_in_flight_and_beside_a_working_scheduler(
        double seconds, bool hasNewOneCalled, bool hasTick)
    {
        var old = _hello;
        old.Close();
        _hello = Subscribe(old.Id);
        Wait(seconds);
        if (hasNewOneCalled)
        {
            _hello.Send(CallType.Revive);
        }

        Assert.Equal(400, old.Send(CallType.Revive).Status);

        Assert.Equal(hasTick, Wait(1).Contains(Tick));
    }

    [Fact]
    public void A_framework_that_never_calls_is_asked_about_its_stream()
    {
        var screen = Wait(7);

        Assert.Matches(@"◐ hello  no call in \d s; does it read its stream\?", screen);
        Assert.Contains(StreamHint, screen);
        Assert.DoesNotContain(Debugger, screen);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_framework_that_closes_its_stream_gets_the_hint_unless_it_has_called(bool calls)
    {
        if (calls)
        {
            _hello.Decline(Offer);
        }

        _hello.Close();

        Assert.Equal(!calls, Wait(90).Contains(StreamHint));
        _cluster.Test.Subscribe(TestCluster.InfoOf("next"));
        Assert.DoesNotContain("left without a call", Wait(1));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_framework_that_stops_after_it_has_worked_is_asked_about_a_debugger(
        bool wasRefused)
    {
        if (wasRefused)
        {
            Refuse("no stream");
        }

        _hello.Offers.ToList().ForEach(offer => _hello.Decline(offer));

        var screen = Wait(15);

        Assert.Contains(Debugger, screen);
        Assert.DoesNotContain("RecordIO", screen);
    }

    private TestFramework Subscribe(FrameworkId? id)
    {
        var info = TestCluster.InfoOf("hello") with { Id = id, FailoverTimeout = 3600 };
        var framework = _cluster.Test.Subscribe(info);
        framework.Acknowledges = true;
        return framework;
    }

    private void Refuse(string mistake)
    {
        if (mistake is "malformed" or "text")
        {
            Observe(new(_hello.StreamId, mistake == "text" ? 415 : 400, "Missing name"));
            return;
        }

        var call = new Call
        {
            Type = CallType.Decline,
            FrameworkId = mistake == "wrong id" ? new("hello") : _hello.Id,
            Decline = new() { OfferIds = [Offer.Id] },
        };
        var stream = mistake switch
        {
            "wrong stream" => _hello.Id.Value,
            "no stream" => null,
            _ => _hello.StreamId,
        };
        Assert.Equal(400, _cluster.Test.Apply(new Command.Scheduler(stream, call)).Status);
    }

    private void Observe(SeenRequest.Malformed request) =>
        _cluster.Test.Apply(new Command.Observe(request));

    private string Describe()
    {
        var report = _cluster.Test.Cluster.ViewForConsole(_hello.Id.Value).OfferReport!;
        return string.Join('\n', report.Description!.Reasons.Select(note => note.FullText));
    }

    /// <returns>The framework's line, and the panel's warnings before they are wrapped.</returns>
    private string Wait(double seconds)
    {
        _cluster.Pass(TimeSpan.FromSeconds(seconds), () => { });
        _console.Obey(_cluster.Test);
        var view = _cluster.Test.Cluster.ViewForConsole();
        string[] texts =
        [
            Regex.Match(_console.Screen(), ". hello  .*").Value,
            .. view.OfferReport!.Warnings.Select(note => note.FullText),
            .. view.Waits.Select(wait => WaitWords.Tell(wait, view.Now)),
            .. view.Waits.Select(wait => WaitWords.Advise(wait, view.Now)),
        ];
        return string.Join('\n', texts);
    }
}
