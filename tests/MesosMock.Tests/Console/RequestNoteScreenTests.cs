namespace MesosMock.Tests.Console;

/// <summary>Where the panel shows the server's notes on wrong requests, in a small terminal. Each
/// snapshot takes the way of a remote console's.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class RequestNoteScreenTests : IDisposable
{
    private static readonly RequestNote Refusal = new(
        RequestNoteKind.Refused,
        "SUBSCRIBE of hello refused with 415: Content-Type has \"; charset=utf-8\"",
        "send exactly \"application/json\"; Mesos allows no charset");

    private static readonly RequestNote Misspelt =
        new(RequestNoteKind.Misspelt, "ignored \"offerIds\"", "did you mean \"offer_ids\"?");

    private static readonly SchedulerView Crashed = new("./hello")
    {
        State = SchedulerState.Exited,
        ExitCode = 134,
        LastLines = [.. Enumerable.Repeat("at Program.Main()", 20)],
    };

    private readonly HeadlessConsole _console = new(80, 24);
    private readonly TestCluster _cluster = new(journal: new KeptJournal());

    public void Dispose() => _console.Dispose();

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_refusal_stands_above_the_advice_to_point_a_framework_at_the_mock()
    {
        Assert.DoesNotContain("refused", Show());

        Assert.Matches("(?s)415: Content-Type.*no charset.*Point your framework", Show(Refusal));
    }

    [Fact]
    public void A_refusal_shows_beside_the_story_of_another_framework()
    {
        var framework = _cluster.Subscribe("other");
        framework.Acknowledges = true;
        framework.Launch(framework.Offers.First(), "web-1");
        _cluster.Advance(1);
        _cluster.Act("tasks force task:web-1 FAILED");
        _cluster.Advance(1);

        Assert.Matches("(?s)What followed.*415: Content-Type.*no charset.*web-1", Show(Refusal));
    }

    [Fact]
    public void A_refusal_is_not_repeated_as_the_cause_of_an_exit()
    {
        ShowProcess(Crashed with { LikelyCause = "the refusal", IsCauseRefusal = true });
        Assert.Contains("likely cause: the refusal", Show());

        var screen = Show(Refusal);

        Assert.Matches("(?s)no charset.*exited with code 134", screen);
        Assert.DoesNotContain("the refusal", screen);
    }

    [Fact]
    public void A_refusal_does_not_hide_another_cause_of_an_exit()
    {
        ShowProcess(Crashed with { LikelyCause = "its port is in use" });

        Assert.Matches("(?s)no charset.*likely cause: its port is in use", Show(Refusal));
    }

    [Fact]
    public void A_misspelt_name_shows_above_the_stack_trace_of_a_process()
    {
        ShowProcess(Crashed);

        Assert.Matches("(?s)did you mean.*exited with code 134", Show(Misspelt));
    }

    [Theory]
    [InlineData(true, "REVIVE")]
    [InlineData(false, "Call ACCEPT or DECLINE")]
    public void A_misspelt_answer_to_offers_replaces_the_usual_advice_for_its_framework(
        bool declines, string advice)
    {
        _console.Resize(200, 50);
        var framework = _cluster.Subscribe("hello");
        foreach (var offer in framework.Offers.ToArray())
        {
            _ = declines ? framework.Decline(offer, 100) : framework.Launch(offer, $"{offer.Id}");
        }

        framework.Acknowledges = true;
        _cluster.Advance(40);
        var symptom = declines ? OfferSymptom.Filtered : OfferSymptom.Unanswered;
        var own = Misspelt with { StreamId = framework.StreamId, Symptom = symptom };

        Assert.Contains(advice, Show(own with { StreamId = "another" }));
        Assert.Contains(advice, Show(own with { Symptom = OfferSymptom.None }));
        Assert.Contains(advice, Show(own with { Kind = RequestNoteKind.Unknown }));
        Assert.DoesNotContain(advice, Show(own));
        Assert.Contains(Misspelt.FullText, Show(own));
    }

    [Fact]
    public void A_misspelt_answer_to_offers_leaves_the_advice_about_other_causes()
    {
        _console.Resize(200, 50);
        var framework = _cluster.Subscribe("hello");
        foreach (var offer in framework.Offers.ToArray())
        {
            framework.Decline(offer, 100);
        }

        _cluster.Act("offers withhold all");
        _cluster.Advance(40);
        var own = Misspelt with { StreamId = framework.StreamId, Symptom = OfferSymptom.Filtered };

        Assert.Contains("offers release", Show());
        Assert.Contains("offers release", Show(own));
    }

    private void ShowProcess(SchedulerView process) =>
        _cluster.Observers.Scheduler.Update(process);

    private string Show(params RequestNote[] notes)
    {
        var view = _cluster.Cluster.ViewForConsole() with { RequestNotes = notes };
        _console.App.Update(new Journey().Send(new() { View = view }).View);
        return _console.Screen();
    }
}
