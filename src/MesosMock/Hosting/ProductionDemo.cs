using System.Security.Cryptography;

namespace MesosMock.Hosting;

/// <summary>
/// What <c>demo --production</c> adds to a run: three masters, TLS, credentials and ACLs. Settings
/// that the configuration already has are kept. Its files are temporary.
/// </summary>
internal sealed class ProductionDemo : IDisposable
{
    private const string Operator = "operator";
    private const int AnyFreePort = 0;
    private const int SecretLength = 32;

    private const string Acls = """
        {
          "register_frameworks": [
            {"principals": {"values": ["demo"]}, "roles": {"values": ["*"]}},
            {"principals": {"type": "NONE"}, "roles": {"values": ["finance"]}}
          ],
          "run_tasks": [
            {"principals": {"values": ["demo"]}, "users": {"values": ["demo"]}},
            {"principals": {"type": "NONE"}, "users": {"values": ["root"]}}
          ]
        }
        """;

    private readonly PrivateFolder _folder = new();
    private string? _credentialFile;
    private bool _usesDemoAcls;

    /// <summary>Runs the mock until it is stopped; a <see cref="Runner"/>.</summary>
    public static async Task<int> RunAsync(Settings settings, CancellationToken cancellationToken)
    {
        using var production = new ProductionDemo();
        return await RunCommand.RunAsync(settings, production, terminal: null, cancellationToken);
    }

    /// <summary>Adds those of the production demo's settings that the user's configuration
    /// lacks.</summary>
    /// <exception cref="IOException">There is no place for temporary files.</exception>
    public MasterServerOptions Complete(MasterServerOptions server)
    {
        var cluster = server.Cluster;
        var authentication = server.Authentication;
        _usesDemoAcls = cluster.Acls is null;
        return server with
        {
            Cluster = cluster with
            {
                FollowerPorts = cluster.FollowerPorts is []
                    ? [AnyFreePort, AnyFreePort]
                    : cluster.FollowerPorts,
                Acls = cluster.Acls ?? Acls,

                // The empty values make an exported scenario list these settings as omitted.
                ChangedKeys =
                [
                    KeyValuePair.Create("tls.enabled", ""),
                    KeyValuePair.Create("master.credentials", ""),
                    .. cluster.ChangedKeys ?? [],
                ],
            },
            Tls = server.Tls.IsEnabled
                ? server.Tls
                : new() { IsEnabled = true, AuthorityFile = _folder.PathOf("ca.pem") },
            Authentication = authentication with
            {
                AuthenticatesFrameworks = true,
                AuthenticatesReadWrite = true,
                AuthenticatesReadOnly = true,
                Credentials = authentication.Credentials is []
                    ? [CreateCredential(DemoOptions.NameDefault), CreateCredential(Operator)]
                    : authentication.Credentials,
            },
        };
    }

    /// <summary>Writes the operator's credential, unless it is already written.</summary>
    /// <returns>The path of the file.</returns>
    public string WriteCredential(ClientSetup setup) =>
        _credentialFile ??= _folder.Write(Operator, $"{setup.CredentialOf(Operator)}\n");

    /// <summary>Explains how to connect. The secret is in a file, since these lines may be
    /// logged.</summary>
    public IEnumerable<string> Lines(ClientSetup setup)
    {
        var file = WriteCredential(setup);
        var url = setup.Masters[0];
        var authority = Quote($"{setup.CaFile}");
        List<(string, string)> variables =
        [
            ("MESOSMOCK_URL", $"{url}"),
            ("MESOSMOCK_CA_FILE", $"{setup.CaFile}"),
            ("MESOSMOCK_CREDENTIAL", file),
        ];
        var curlCertificate = "";
        if (setup.CertFile is { } path)
        {
            variables.Add(("MESOSMOCK_CERT_FILE", path));
            curlCertificate = $" --cert {Quote(path)}";
        }

        yield return $"for ctl, console and a browser, principal:secret is in {file}";
        yield return "to try it in another terminal:";
        yield return $"  {Shell.Current.Export(variables)}";
        yield return $"  {Shell.Current.LineOf(OwnProgram.Printed)} ctl master failover";
        yield return $"  curl --cacert {authority}{curlCertificate} -u \"$(cat {Quote(file)})\" "
            + $"--location-trusted {url}/state-summary";
        if (_usesDemoAcls)
        {
            yield return "the ACLs forbid frameworks the role finance, and tasks the user root";
        }
    }

    public void Dispose() => _folder.Dispose();

    private static string Quote(string word) => Shell.Current.Quote(word);

    // The secret is not drawn from the seed, because the seed is public.
    private static KeyValuePair<string, string> CreateCredential(string principal) =>
        new(principal, RandomNumberGenerator.GetHexString(SecretLength, lowercase: true));
}
