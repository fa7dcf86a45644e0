using System.Text;

namespace MesosMock.EndToEndTests.Production;

/// <summary>Tests that ACLs authorize operators by their authenticated principal.</summary>
public sealed class AuthorizationTests
{
    private const string Acls = """
        {"view_flags": [
          {"principals": {"values": ["ops"]}, "flags": {"type": "ANY"}},
          {"principals": {"type": "NONE"}, "flags": {"type": "ANY"}}]}
        """;

    [Theory]
    [Trait("Fact", "P-030, P-043")]
    [InlineData("GET", "/flags", "")]
    [InlineData("POST", "/api/v1", """{"type":"GET_FLAGS"}""")]
    public async Task ACLs_allow_or_forbid_a_request_by_its_principal(
        string method, string path, string body)
    {
        await using var master = await OwnMaster.StartAsync(options => options with
        {
            Cluster = options.Cluster with { Acls = Acls },
            Authentication = new()
            {
                AuthenticatesReadOnly = true,
                AuthenticatesReadWrite = true,
                Credentials = [new("ops", "secret"), new("dev", "secret")],
            },
        });

        var allowed = await RawConnection.AskAsync(master.Port, method, path, body, As("ops"));
        var refused = await RawConnection.AskAsync(master.Port, method, path, body, As("dev"));

        Assert.Equal(200, allowed.Status);
        Assert.Equal((403, "403 Forbidden."), (refused.Status, refused.Body));
    }

    private static string[] As(string principal) =>
    [
        "Content-Type: application/json",
        "Authorization: Basic "
            + Convert.ToBase64String(Encoding.UTF8.GetBytes($"{principal}:secret")),
    ];
}
