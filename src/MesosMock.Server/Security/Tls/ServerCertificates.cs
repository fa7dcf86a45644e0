using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace MesosMock.Server.Security;

/// <summary>The certificates that masters and agents present. Thread-safe.</summary>
/// <remarks>
/// One certificate with all names of a thousand agents would be too long for some clients. So a
/// connection gets one with the mock's names, the address that it came to, and the name of the
/// agent that it asks for.
/// </remarks>
internal sealed class ServerCertificates
{
    // At this size the cache is cleared. Certificates are issued again when they are needed.
    private const int IssuedMax = 4096;

    private const string WrongName = "wrong-name.invalid";

    private readonly Dictionary<CacheKey, SslStreamCertificateContext> _issued = [];
    private readonly string[] _hosts;
    private readonly Lazy<HashSet<string>> _agentNames;
    private readonly Lazy<AsymmetricAlgorithm> _key;
    private readonly Lazy<CertificateAuthority> _untrusted = new(CertificateAuthority.Create);
    private readonly CertificateAuthority? _authority;
    private readonly SslStreamCertificateContext? _userCertificate;
    private volatile CertificateFlaw _flaw;

    /// <param name="options">The server's options.</param>
    /// <param name="authority">The mock's certificate authority; null if the user has a
    /// certificate.</param>
    public ServerCertificates(MasterServerOptions options, CertificateAuthority? authority)
    {
        _authority = authority;
        _hosts = HostsOf(options);
        _agentNames = new(() => AgentNamesOf(options.Cluster));
        var needsRsa = options.Tls.Ciphers.Any(TlsCiphers.IsForRsa);
        _key = new(() => CertificateAuthority.CreateKey(needsRsa));
        if (options.Tls.Certificate is { } own)
        {
            X509Certificate2Collection chain = [];
            chain.ImportFromPem(own.Chain);
            _userCertificate = Prepare(X509Certificate2.CreateFromPem(own.Chain, own.Key), chain);
        }
    }

    /// <summary>The defect that a fault injects into the server certificates of new TLS
    /// handshakes.</summary>
    public CertificateFlaw Flaw
    {
        get => _flaw;
        set => _flaw = value;
    }

    /// <summary>The names and addresses that the mock is known by.</summary>
    public static string[] HostsOf(MasterServerOptions options)
    {
        var cluster = options.Cluster;
        List<string?> hosts =
        [
            "localhost", $"{IPAddress.Loopback}", $"{IPAddress.IPv6Loopback}",
            cluster.Hostname, cluster.Ip, $"{options.Address}", Dns.GetHostName(),
            options.ControlAddress?.ToString(), .. options.ControlHosts, cluster.AgentAdvertiseIp,
        ];
        if (cluster.AgentPort is not null)
        {
            hosts.AddRange(
                cluster.Agents.SelectMany(group => AgentTexts.Split(group.AdvertiseIp ?? "")));
        }

        return [.. hosts.OfType<string>().Distinct()];
    }

    /// <summary>The certificate for a handshake.</summary>
    /// <param name="name">The host name that the client asks for; empty if it names none.</param>
    /// <param name="local">The address that the client has connected to.</param>
    public SslStreamCertificateContext For(string name, IPAddress local)
    {
        var flaw = _flaw;
        if (_userCertificate is not null && flaw == CertificateFlaw.None)
        {
            return _userCertificate;
        }

        var agentName = _agentNames.Value.TryGetValue(name, out var known) ? known : null;
        var wanted = new CacheKey(flaw, $"{local}", agentName);
        lock (_issued)
        {
            if (!_issued.TryGetValue(wanted, out var issued))
            {
                if (_issued.Count == IssuedMax)
                {
                    _issued.Clear();
                }

                issued = Issue(wanted);
                _issued[wanted] = issued;
            }

            return issued;
        }
    }

    /// <summary>The host names of agents that listen, also of those that are added later.</summary>
    public static HashSet<string> AgentNamesOf(ClusterOptions cluster)
    {
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        if (cluster.AgentPort is null)
        {
            return names;
        }

        var defaultGroup = new AgentGroupOptions();
        var groups = cluster.Agents.Append(defaultGroup);
        var patterns = groups.SelectMany(group => AgentTexts.Split(group.Hostname)).Distinct();
        foreach (var pattern in patterns)
        {
            if (!pattern.Contains(AgentTexts.Number, StringComparison.Ordinal))
            {
                names.Add(pattern);
                continue;
            }

            for (var i = 0; i <= ClusterOptions.ListeningAgentsMax; i++)
            {
                names.Add(pattern.Replace(AgentTexts.Number, $"{i}", StringComparison.Ordinal));
            }
        }

        return names;
    }

    private static SslStreamCertificateContext Prepare(
        X509Certificate2 certificate, X509Certificate2Collection chain)
    {
        // TLS on Windows does not accept a key that is only in this process's memory.
        var usable = OperatingSystem.IsWindows()
            ? X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), null)
            : certificate;

        // With a custom trust list .NET does not read the system's authorities, which takes 0.2 s.
        var trust = SslCertificateTrust.CreateForX509Collection(chain, sendTrustInHandshake: false);
        return SslStreamCertificateContext.Create(usable, chain, offline: true, trust);
    }

    private SslStreamCertificateContext Issue(CacheKey wanted)
    {
        // The mock cannot sign with the user's CA. So if the user supplied a certificate, the
        // mock's untrusted CA issues all deliberately flawed ones.
        var authority = _authority is null || wanted.Flaw == CertificateFlaw.UnknownAuthority
            ? _untrusted.Value
            : _authority;
        var certificate = authority.Issue(
            _key.Value, CertificateAuthority.ForServers, NamesOf(wanted), Validity.Of(wanted.Flaw));
        return Prepare(certificate, [authority.Certificate]);
    }

    private X509Extension NamesOf(CacheKey wanted)
    {
        if (wanted.Flaw == CertificateFlaw.WrongName)
        {
            return CertificateAuthority.Name([WrongName]);
        }

        var userNames = _userCertificate?.TargetCertificate.Extensions
            .OfType<X509SubjectAlternativeNameExtension>()
            .FirstOrDefault();
        if (userNames is not null)
        {
            return userNames;
        }

        List<string> hosts = [.. _hosts, wanted.Address];
        if (wanted.Agent is not null)
        {
            hosts.Add(wanted.Agent);
        }

        return CertificateAuthority.Name(hosts);
    }

    private sealed record CacheKey(CertificateFlaw Flaw, string Address, string? Agent);
}
