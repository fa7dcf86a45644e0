namespace MesosMock.Configuration;

/// <summary>Reads who must authenticate.</summary>
internal static class AuthenticationReader
{
    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server) =>
        server;
}
