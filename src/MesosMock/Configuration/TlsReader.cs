namespace MesosMock.Configuration;

/// <summary>Reads how TLS is spoken.</summary>
internal static class TlsReader
{
    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server) =>
        server;
}
