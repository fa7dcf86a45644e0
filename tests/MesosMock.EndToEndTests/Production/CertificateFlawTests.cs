using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using MesosMock.Server.Http;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Production;

/// <summary>What a client finds wrong with each flawed certificate.</summary>
public sealed class CertificateFlawTests
{
    [Theory]
    [InlineData(CertificateFlaw.Expired, false, "NotTimeValid")]
    [InlineData(CertificateFlaw.NotYetValid, false, "NotTimeValid")]
    [InlineData(CertificateFlaw.WrongName, false, "name")]
    [InlineData(CertificateFlaw.UnknownAuthority, false, "PartialChain")]
    [InlineData(CertificateFlaw.Expired, true, "NotTimeValid, PartialChain")]
    internal async Task A_certificate_fault_affects_only_new_connections_while_it_lasts(
        CertificateFlaw flaw, bool isUsers, string expected)
    {
        var users = CertificateAuthority.Create();
        var options = new MasterServerOptions
        {
            Tls = new() { IsEnabled = true, Certificate = isUsers ? Issue(users) : null },
        };
        var tls = new TlsServer(options, NullLogger.Instance, TimeProvider.System);
        var authority = tls.Authority ?? users.Certificate.ExportCertificatePem();
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, default);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)socket.LocalEndPoint!).Port;
        var backlogs = new Backlogs(long.MaxValue, NullLogger.Instance);
        var listener = KestrelFactory.CreateListener(socket, NullLoggerFactory.Instance);
        using var server =
            KestrelFactory.Create(options, listener, tls, NullLoggerFactory.Instance, backlogs);
        await server.StartAsync(new EmptyAnswers(), CancellationToken.None);
        using var open = new RawConnection(port);
        await open.StartTlsAsync(TlsMaster.Trusting(authority, "localhost"));

        tls.Certificates.Flaw = flaw;
        var during = await FindFlawsAsync(port, authority);
        open.Send("GET", "/", "");
        var answer = await open.ReadResponseAsync();
        tls.Certificates.Flaw = CertificateFlaw.None;
        var after = await FindFlawsAsync(port, authority);

        Assert.Equal((expected, 200, ""), (during, answer.Status, after));
    }

    private static PemCertificate Issue(CertificateAuthority authority)
    {
        using var key = CertificateAuthority.CreateKey(isRsa: false);
        return CertificateAuthority.Export(authority.Issue(
            key,
            CertificateAuthority.ForServers,
            CertificateAuthority.Name(["localhost"]),
            Validity.Of(CertificateFlaw.None)));
    }

    private static async Task<string> FindFlawsAsync(int port, string authority)
    {
        var flaws = new List<string>();
        var client = TlsMaster.Trusting(authority, "localhost");
        client.RemoteCertificateValidationCallback = (_, _, chain, errors) =>
        {
            flaws.AddRange(chain!.ChainStatus.Select(status => $"{status.Status}"));
            if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
            {
                flaws.Add("name");
            }

            return errors == SslPolicyErrors.None;
        };
        using var connection = new RawConnection(port);
        var error = await Record.ExceptionAsync(() => connection.StartTlsAsync(client));

        Assert.Equal(flaws.Count > 0, error is not null);
        return string.Join(", ", flaws.Order(StringComparer.Ordinal));
    }

    private sealed class EmptyAnswers : IHttpApplication<HttpContext>
    {
        public HttpContext CreateContext(IFeatureCollection contextFeatures) =>
            new DefaultHttpContext(contextFeatures);

        public Task ProcessRequestAsync(HttpContext context) => context.Response.CompleteAsync();

        public void DisposeContext(HttpContext context, Exception? exception) =>
            Assert.Null(exception);
    }
}
