namespace MesosMock.Simulation.Faults;

/// <summary>What is wrong with the certificate that masters and agents show.</summary>
public enum CertificateFlaw
{
    /// <summary>Nothing.</summary>
    None,

    /// <summary>It ran out yesterday.</summary>
    Expired,

    /// <summary>It is valid from tomorrow.</summary>
    NotYetValid,

    /// <summary>It is for another host.</summary>
    WrongName,

    /// <summary>Its authority is one that no client trusts.</summary>
    UnknownAuthority,
}
