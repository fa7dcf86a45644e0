namespace MesosMock.Observing.Judging;

/// <summary>What the mock asks where a difference may be a bug or a design. Each answer is one key
/// about one app.</summary>
/// <param name="Text">Such as <c>Does it run one on each agent?</c></param>
/// <param name="Yes">The statement that makes the difference a pass.</param>
/// <param name="No">The statement that makes it a fail.</param>
internal sealed record Question(string Text, AppStatement Yes, AppStatement No)
{
    /// <returns>Null if the user has given neither answer.</returns>
    public bool? FindAnswer(FrameworkDesign design) =>
        design.Includes(Yes) || design.Includes(No) ? design.Includes(Yes) : null;
}
