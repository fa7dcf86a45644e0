using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Stories;

/// <summary>Which SUBSCRIBE a replay takes for the start of a framework that the user runs.
/// </summary>
public sealed class ManualStartTests
{
    private const string OldId = "7a5e1b9c-0d0f-4a56-9d1e-2f5b8c3a4d6e-0000";
    private const string NewId = "7a5e1b9c-0d0f-4a56-9d1e-2f5b8c3a4d6e-0001";

    private readonly ManualStart _start = new([]);

    [Theory]
    [InlineData(null, false)]
    [InlineData("chosen-by-the-framework-1", false)]
    [InlineData(OldId, true)]
    public async Task A_fresh_framework_ends_the_wait_and_is_held_until_the_cluster_is_prepared(
        string? id, bool isKnown)
    {
        var waiting = _start.WaitAsync("URL", _ => { }, CancellationToken.None);
        var admitting = AdmitAsync(id, isKnown);

        await waiting.WaitAsync(Patience.Max);
        Assert.False(admitting.IsCompleted);
        _start.Admit();
        Assert.True(await admitting);
    }

    [Fact]
    public async Task Only_the_named_framework_ends_the_wait()
    {
        var start = new ManualStart([], tested: "shop");
        List<string> advice = [];
        var waiting = start.WaitAsync("URL", advice.Add, CancellationToken.None);
        start.Admit();

        var old = TestCluster.InfoOf("blog") with { Id = new(OldId) };
        Assert.False(await start.AdmitAsync(old, isKnown: false));
        Assert.True(await start.AdmitAsync(TestCluster.InfoOf("blog"), isKnown: false));
        Assert.False(waiting.IsCompleted);
        Assert.True(await start.AdmitAsync(TestCluster.InfoOf("shop"), isKnown: false));

        await waiting.WaitAsync(Patience.Max);
        Assert.Equal(["start shop now, at URL"], advice);
    }

    [Fact]
    public async Task An_id_of_an_earlier_cluster_is_refused_until_the_replay_is_over()
    {
        var advised = new TaskCompletionSource<string>();
        Assert.False(await AdmitAsync(OldId));
        var waiting = _start.WaitAsync("URL", Advise, CancellationToken.None);
        Assert.Contains("stop it first", await advised.Task.WaitAsync(Patience.Max));
        Assert.False(waiting.IsCompleted);

        _start.Admit();
        Assert.True(await AdmitAsync(id: null));
        Assert.False(await AdmitAsync(OldId));
        _start.End();
        Assert.True(await AdmitAsync(OldId));

        void Advise(string text)
        {
            if (text.Contains("shop", StringComparison.Ordinal))
            {
                advised.SetResult(text);
            }
        }
    }

    [Fact]
    public async Task The_fresh_framework_may_come_back_to_a_master_that_does_not_know_it()
    {
        _start.Admit();
        Assert.True(await AdmitAsync(id: null));

        Assert.True(await AdmitAsync(NewId));
    }

    [Fact]
    public async Task The_old_process_stays_out_although_it_comes_after_the_fresh_one()
    {
        var start = new ManualStart([new(OldId)]);
        start.Admit();
        var info = new FrameworkInfo { User = "u", Name = "shop" };
        Assert.True(await start.AdmitAsync(info, isKnown: false));

        Assert.False(await start.AdmitAsync(info with { Id = new(OldId) }, isKnown: false));
    }

    private Task<bool> AdmitAsync(string? id, bool isKnown = false) => _start.AdmitAsync(
        new() { User = "u", Name = "shop", Id = id is null ? null : new FrameworkId(id) }, isKnown);
}
