using System.Collections.Immutable;

namespace MesosMock.Simulation.Faults;

/// <summary>Fault effects that the HTTP server applies to requests before the cluster sees them.
/// The last effect of each kind wins.</summary>
internal sealed record HttpFaults
{
    /// <summary>The state in which no fault affects the masters' HTTP.</summary>
    public static HttpFaults None { get; } = new();

    /// <summary>The broken leader redirects that faults currently inject.</summary>
    public ImmutableList<BadRedirect> Redirects { get; init; } = [];

    /// <summary>The credentials that faults currently make the masters reject.</summary>
    public ImmutableList<ExpiredCredential> Credentials { get; init; } = [];

    /// <summary>What is wrong with the certificate that new connections get.</summary>
    public ImmutableList<CertificateFlaw> Certificates { get; init; } = [];

    /// <summary>How many faults cut frameworks off from ZooKeeper.</summary>
    internal int ZooKeeperOutages { get; init; }

    /// <summary>How many faults keep the ports of the masters closed.</summary>
    internal int PortOutages { get; init; }
}

/// <summary>A deliberately broken leader redirect that a fault injects.</summary>
/// <param name="Location">Where the redirect points.</param>
/// <param name="Status">The redirect's status code.</param>
internal sealed record BadRedirect(BadLocation Location, int Status);

/// <summary>What is wrong with the header <c>Location</c>.</summary>
internal enum BadLocation
{
    /// <summary>Every master, even the leader, redirects to the next one.</summary>
    Loop,

    /// <summary>The redirect's Location header is correct, as a master writes it.</summary>
    Usual,

    /// <summary>The Location header has only host and port, as in the example in Mesos's
    /// documentation.</summary>
    NoScheme,

    /// <summary>The Location header has the wrong scheme: https without TLS, http with
    /// it.</summary>
    WrongScheme,

    /// <summary>The location has a port that no process can listen on.</summary>
    WrongPort,

    /// <summary>The location has a host name that never resolves.</summary>
    UnknownHost,

    /// <summary>The redirect's Location header is empty.</summary>
    Empty,
}

/// <summary>Credentials that a master no longer accepts.</summary>
/// <param name="Principals">A pattern with <c>*</c> and <c>?</c> for the affected
/// principals.</param>
/// <param name="NewSecret">The secret that is valid instead; null if none is.</param>
internal sealed record ExpiredCredential(string Principals, string? NewSecret)
{
    /// <summary>The newest expired credential that matches a principal; null if none
    /// does.</summary>
    public static ExpiredCredential? Find(IReadOnlyList<ExpiredCredential> all, string principal) =>
        all.LastOrDefault(fault => new Glob(fault.Principals).Matches(principal));
}
