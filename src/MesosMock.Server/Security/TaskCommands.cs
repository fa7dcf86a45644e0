using MesosMock.Protocol.V1;

namespace MesosMock.Server.Security;

/// <summary>Masks the secrets in the words of a task's command.</summary>
internal static class TaskCommands
{
    // Each word is searched for each variable's value, and any framework can send a command.
    private const int SearchedLengthMax = 4096;

    private static readonly Lazy<Secrets> OfMock = new(() => new([], []));

    /// <summary>Also masks what the command's own variables name as a secret.</summary>
    public static CommandInfo Mask(CommandInfo command)
    {
        string[] words =
            [command.Value ?? "", .. command.Arguments, .. command.Uris.Select(uri => uri.Value)];
        var masked = MaskWords(words, command);
        var firstUri = 1 + command.Arguments.Count;
        return command with
        {
            Value = command.Value is null ? null : masked[0],
            Arguments = [.. masked[1..firstUri]],
            Uris = [.. command.Uris.Select((uri, i) => uri with { Value = masked[firstUri + i] })],
        };
    }

    private static string[] MaskWords(string[] words, CommandInfo command)
    {
        var variables = (command.Environment?.Variables ?? [])
            .Select(variable => KeyValuePair.Create(variable.Name, variable.Value ?? ""))
            .ToArray();
        var length = words.Sum(word => word.Length + 1L)
            + variables.Sum(variable => variable.Key.Length + (long)variable.Value.Length);
        if (length > SearchedLengthMax)
        {
            return Array.ConvertAll(words, _ => Secrets.Mask);
        }

        var secrets = new Secrets(variables);
        secrets.Include(OfMock.Value);
        return [.. secrets.MaskCommand(words).Words];
    }
}
