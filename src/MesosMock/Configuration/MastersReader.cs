namespace MesosMock.Configuration;

/// <summary>Reads how many masters there are.</summary>
internal static class MastersReader
{
    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server) =>
        server;
}
