using System.Net;

namespace MesosMock.Client.Control;

/// <summary>Compares the version of a mock with that of this client. A newer mock is fine, since
/// the control API only grows.</summary>
internal static class MockVersion
{
    /// <summary>The header of each answer of the control API that has the mock's version.</summary>
    public const string Header = "MesosMock-Version";

    /// <summary>The status of the exception that refuses an older mock.</summary>
    public const int TooOld = (int)HttpStatusCode.UpgradeRequired;

    /// <summary>Stands for the version of a mock that has named none.</summary>
    private const string Unnamed = "0.12.0 or older";

    // The fourth number of an assembly's version is no part of ours.
    private static readonly Version Own =
        new(typeof(MockVersion).Assembly.GetName().Version!.ToString(3)); // the build sets it

    /// <returns>Null if the answer names no version.</returns>
    public static Version? Of(HttpResponseMessage answer)
    {
        var text = answer.Headers.TryGetValues(Header, out var values) ? values.First() : "";
        var numbers = text.Split('-', '+', ' ')[0];
        return Version.TryParse(numbers, out var version) ? version : null;
    }

    /// <param name="version">The mock's version; null if it has named none.</param>
    /// <param name="place">The mock's address.</param>
    /// <exception cref="ControlException">The mock is older than this client.</exception>
    public static void ThrowIfOlder(Version? version, string place)
    {
        if (version is null || version < Own)
        {
            throw new ControlException(
                TooOld,
                $"the mock at {place} is version {version?.ToString() ?? Unnamed}, this client "
                    + $"{Own}: upgrade the mock",
                nearest: []);
        }
    }
}
