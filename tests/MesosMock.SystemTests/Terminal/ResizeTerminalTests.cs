namespace MesosMock.SystemTests.Terminal;

/// <summary>A terminal drops what does not fit, even if it is small only for a moment.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ResizeTerminalTests
{
    private const string WholeScreen = @"(?s)^ *MesosMock  http.*╚═{98}╝.*q quit";

    [FactWith("tmux")]
    public async Task A_quick_resize_and_back_leaves_no_hole()
    {
        await using var screen = await TmuxScreen.OpenAsync(100, 30);
        await screen.StartMockAsync();
        await screen.WaitForMatchAsync(WholeScreen);

        // The UI library sometimes sees the small size, and then redraws by itself.
        for (var i = 0; i < 5; i++)
        {
            await screen.ShrinkBrieflyAsync(100, 30);

            await screen.WaitForMatchAsync(WholeScreen);
        }
    }
}
