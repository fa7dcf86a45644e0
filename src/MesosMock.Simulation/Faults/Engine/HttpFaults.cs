namespace MesosMock.Simulation.Faults;

/// <summary>Credentials that a master no longer takes.</summary>
/// <param name="Principals">A pattern with <c>*</c> and <c>?</c> for their principals.</param>
/// <param name="NewSecret">The secret that counts instead; null if none does.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ExpiredCredential(string Principals, string? NewSecret)
{
    /// <summary>The newest of a list that concerns a principal; null if none does.</summary>
    public static ExpiredCredential? Find(IReadOnlyList<ExpiredCredential> all, string principal) =>
        all.LastOrDefault(one => new Glob(one.Principals).Matches(principal));
}
