namespace MesosMock.Console.Commands;

/// <summary>The whole stories of all actions, the newest first. They update live.</summary>
internal sealed class StoriesPage(ConsoleContext context) : Page
{
    private IReadOnlyList<ToneText> _lines = [];
    private (ClusterView? View, int Width) _written;

    public override string Title => "what followed (→ caused by the action, · came later)";

    public override int Count => _lines.Count;

    public override void Write(int place, TextLine line) => line.Add(_lines[place]);

    public override void Fit(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
        if (_written == (context.View, width) || context.View is not { } view)
        {
            return;
        }

        _written = (view, width);
        _lines =
        [
            .. view.Stories.Reverse()
                .SelectMany(story => story.Steps.Select(StoryText.LineOf)
                    .Prepend(StoryText.HeadOf(story, view.Now))
                    .Append(ToneText.Of(
                        StoryText.ToneOf(story.Outcome), $"  {StoryText.EndOf(story)}"))
                    .SelectMany(line => line.Wrap(width, wrap))
                    .Append(ToneText.Of(Tone.Text, "")))
                .DefaultIfEmpty(ToneText.Of(Tone.Dim, "no action has a story yet")),
        ];
    }
}
