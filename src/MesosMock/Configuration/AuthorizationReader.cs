namespace MesosMock.Configuration;

/// <summary>Reads who may do what.</summary>
internal static class AuthorizationReader
{
    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server) =>
        server;
}
