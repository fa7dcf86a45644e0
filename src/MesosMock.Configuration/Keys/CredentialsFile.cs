using System.Text.Json;

namespace MesosMock.Configuration.Keys;

/// <summary>The credentials of a master: JSON, or the line format that Mesos accepted up to 1.10
/// (src/credentials/credentials.hpp, read). No message repeats a secret.</summary>
internal sealed class CredentialsFile
{
    private const string JsonForm = """{"credentials":[{"principal":"...","secret":"..."}]}""";

    public CredentialsFile(string text)
    {
        if (NamedFile.IsJson(text))
        {
            ReadJson(text);
        }
        else
        {
            ReadLines(text);
        }

        if (Credentials.Count == 0 && Problems.Count == 0)
        {
            Problems.Add($"has no credential; allowed: {JsonForm}, or lines PRINCIPAL SECRET");
        }
    }

    /// <summary>Principals with their secrets, in the order of the file.</summary>
    public List<KeyValuePair<string, string>> Credentials { get; } = [];

    public List<string> Problems { get; } = [];

    public List<string> Warnings { get; } = [];

    private void ReadLines(string text)
    {
        foreach (var (index, line) in text.Split('\n').Index())
        {
            var words = TextFile.SplitAtWhiteSpace(line);
            if (words.Length == 0 || words[0].StartsWith('#'))
            {
                continue;
            }

            if (words is [var principal, var secret])
            {
                Add(principal, secret);
            }
            else
            {
                Problems.Add($"line {index + 1} is not PRINCIPAL SECRET with a blank between");
            }
        }
    }

    private void ReadJson(string text)
    {
        try
        {
            var root = JsonElement.Parse(text);
            if (root.Find("credentials") is not { ValueKind: JsonValueKind.Array } list)
            {
                Problems.Add($"has no list \"credentials\"; allowed: {JsonForm}");
                return;
            }

            foreach (var (index, item) in list.EnumerateArray().Index())
            {
                ReadItem(item, index + 1);
            }
        }
        catch (JsonException error)
        {
            Problems.Add(
                $"is not JSON in line {error.LineNumber + 1}, "
                + $"column {error.BytePositionInLine + 1}");
        }
        catch (InvalidOperationException)
        {
            Problems.Add("has half of a surrogate pair in a text");
        }
    }

    private void ReadItem(JsonElement item, int number)
    {
        if (item.Find("principal") is { ValueKind: JsonValueKind.String } principal
            && item.Find("secret") is { ValueKind: JsonValueKind.String } secret)
        {
            Add(principal.ToString(), secret.ToString());
        }
        else
        {
            Problems.Add($"credential {number} needs the texts \"principal\" and \"secret\"");
        }
    }

    private void Add(string principal, string secret)
    {
        if (principal.Contains(':') || secret.Contains(':'))
        {
            Warnings.Add(
                $"credential {Credentials.Count + 1} has a colon, so a master always answers 401");
        }

        Credentials.Add(new(principal, secret));
    }
}
