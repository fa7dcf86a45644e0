using System.Net.Security;
using static System.Net.Security.TlsCipherSuite;

namespace MesosMock.Server.Security;

/// <summary>The ciphers of TLS 1.2 that can be chosen.</summary>
internal static class TlsCiphers
{
    /// <summary>The ciphers' names in OpenSSL, which Mesos uses.</summary>
    public static IReadOnlyList<(string Name, TlsCipherSuite Suite)> All { get; } =
    [
        ("ECDHE-ECDSA-AES128-GCM-SHA256", TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256),
        ("ECDHE-ECDSA-AES256-GCM-SHA384", TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384),
        ("ECDHE-ECDSA-CHACHA20-POLY1305", TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256),
        ("ECDHE-ECDSA-AES128-SHA256", TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256),
        ("ECDHE-ECDSA-AES256-SHA384", TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384),
        ("ECDHE-ECDSA-AES128-SHA", TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA),
        ("ECDHE-ECDSA-AES256-SHA", TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA),
        ("ECDHE-RSA-AES128-GCM-SHA256", TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256),
        ("ECDHE-RSA-AES256-GCM-SHA384", TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384),
        ("ECDHE-RSA-CHACHA20-POLY1305", TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256),
        ("ECDHE-RSA-AES128-SHA256", TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256),
        ("ECDHE-RSA-AES256-SHA384", TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384),
        ("ECDHE-RSA-AES128-SHA", TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA),
        ("ECDHE-RSA-AES256-SHA", TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA),
        ("AES128-GCM-SHA256", TLS_RSA_WITH_AES_128_GCM_SHA256),
        ("AES256-GCM-SHA384", TLS_RSA_WITH_AES_256_GCM_SHA384),
        ("AES128-SHA256", TLS_RSA_WITH_AES_128_CBC_SHA256),
        ("AES256-SHA256", TLS_RSA_WITH_AES_256_CBC_SHA256),
        ("AES128-SHA", TLS_RSA_WITH_AES_128_CBC_SHA),
        ("AES256-SHA", TLS_RSA_WITH_AES_256_CBC_SHA),
    ];

    /// <summary>
    /// The ciphers that a master can negotiate by default (3rdparty/libprocess/src/openssl.cpp,
    /// Flags). The rest of its list has no effect: OpenSSL has dropped RC4, and libprocess sets no
    /// parameters for DHE.
    /// </summary>
    public static IReadOnlyList<TlsCipherSuite> OfMesos { get; } =
        [TLS_RSA_WITH_AES_128_CBC_SHA, TLS_RSA_WITH_AES_256_CBC_SHA];

    /// <summary>Whether a cipher is for an RSA key, not for an elliptic one.</summary>
    public static bool IsForRsa(TlsCipherSuite suite)
    {
        var isElliptic = All.Any(cipher =>
            cipher.Suite == suite && cipher.Name.Contains("ECDSA", StringComparison.Ordinal));
        return !isElliptic;
    }

    /// <summary>The ciphers that a handshake may negotiate; null for the default of .NET.</summary>
    /// <exception cref="IOException">This operating system does not let programs choose
    /// ciphers.</exception>
    internal static CipherSuitesPolicy? PolicyOf(IReadOnlyList<TlsCipherSuite> suites)
    {
        if (suites.Count == 0)
        {
            return null;
        }

        if (OperatingSystem.IsWindows())
        {
            throw new IOException("ciphers cannot be chosen on Windows; remove [tls] ciphers");
        }

        // As in Mesos, the configured cipher list does not restrict TLS 1.3.
        TlsCipherSuite[] tls13Suites =
            [TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256, TLS_AES_128_GCM_SHA256];
        return new CipherSuitesPolicy([.. suites, .. tls13Suites]);
    }
}
