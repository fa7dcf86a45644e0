namespace MesosMock.Simulation.Faults;

/// <summary>What is wrong with the certificate that masters and agents present.</summary>
internal enum CertificateFlaw
{
    /// <summary>The certificate is valid.</summary>
    None,

    /// <summary>The certificate expired yesterday.</summary>
    Expired,

    /// <summary>The certificate is valid from tomorrow.</summary>
    NotYetValid,

    /// <summary>The certificate is for another host.</summary>
    WrongName,

    /// <summary>No client trusts the certificate's authority.</summary>
    UnknownAuthority,
}
