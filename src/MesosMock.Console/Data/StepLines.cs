namespace MesosMock.Console.Data;

/// <summary>Formats a scenario's steps as lines of text.</summary>
internal static class StepLines
{
    /// <summary>The lines of all scenario steps, each with its detail.</summary>
    public static IEnumerable<ToneText> All(IReadOnlyList<StepView> steps) => steps.Select(LineOf);

    /// <summary>The index of the current step, or else of the failed step, or else of the next or
    /// the last step.</summary>
    public static int FindFocus(IReadOnlyList<StepView> steps)
    {
        StepState[] order =
        [
            StepState.Current, StepState.Fail, StepState.Unclear, StepState.Weak,
            StepState.Pending, StepState.Skipped,
        ];
        var places = order.Select(state => steps.IndexOrEnd(step => step.State == state));
        return places.FirstOrDefault(place => place < steps.Count, steps.Count - 1);
    }

    /// <summary>As many steps around the focused step as fit. Only the focused step may take
    /// several lines.</summary>
    public static List<ToneText> Around(
        IReadOnlyList<StepView> steps, int height, Func<ToneText, IEnumerable<ToneText>> wrap)
    {
        if (steps.Count == 0 || height <= 0)
        {
            return [];
        }

        var focus = FindFocus(steps);
        var later = steps.Count - focus - 1;
        var own = Cut(wrap(LineOf(steps[focus])), height);
        var room = height - own.Length;
        var before = Math.Min(focus, room - Math.Min(later, room / 2));
        return
        [
            .. steps.Skip(focus - before).Take(before).Select(LineOf),
            .. own,
            .. steps.Skip(focus + 1).Take(room - before).Select(LineOf),
        ];
    }

    /// <summary>The first lines of a text, with an ellipsis if there are more.</summary>
    public static ToneText[] Cut(IEnumerable<ToneText> lines, int height)
    {
        ToneText[] first = [.. lines.Take(height + 1)];
        if (first.Length <= height)
        {
            return first;
        }

        var last = new TextLine().Add(first[height - 1]).Add(Tone.Dim, "…").Finish();
        return [.. first[..(height - 1)], last];
    }

    private static ToneText LineOf(StepView step)
    {
        var (sign, tone) = step.State switch
        {
            StepState.Current => ("▸", Tone.Changing),
            StepState.Active => (ThemeMarks.Changing, Tone.Text),
            StepState.Pass => ("✓", Tone.Running),
            StepState.Weak => (ThemeMarks.Lost, Tone.Lost),
            StepState.Fail => (ThemeMarks.Failed, Tone.Failed),
            StepState.Unclear => (ThemeMarks.Unreachable, Tone.Unreachable),
            StepState.Skipped => (ThemeMarks.Away, Tone.Dim),
            _ => ("·", Tone.Dim),
        };
        var detail = step.Detail.Length > 0 ? $": {step.Detail}" : "";
        return ToneText.Of(tone, SafeText.Of($"  {sign} {step.Number}. {step.Text}{detail}"));
    }
}
