using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>
/// The arguments of <c>ctl</c>: its own options in any position, and the words of the line, which
/// may contain other options.
/// </summary>
internal sealed class CtlArguments
{
    private readonly List<string> _words;
    private readonly Dictionary<string, string> _access = [];
    private string _url = MockAddress.Default;

    public CtlArguments(IReadOnlyList<string> arguments)
    {
        _words = Split(
            arguments, name => name is "--url" or "--port" || AccessFlags.HasValue(name), Read);
        IsJson = _words.RemoveAll(word => word == "--json") > 0;
        Access = AccessFlags.Read(
            _access.GetValueOrDefault,
            _words.RemoveAll(word => word == AccessFlags.Insecure) > 0);

        // Only in front: behind other words --file belongs to the line, as in "record start".
        if (_words is [var first, ..] && first.Split('=')[0] is "--file" or "-f")
        {
            _words = Split(_words, name => name is "--file" or "-f", Read);
        }
        else if (_words is [CtlScript.StandardInput])
        {
            (File, _words) = (CtlScript.StandardInput, []);
        }

        Problem ??= FindProblem();
    }

    /// <summary>The words of the line.</summary>
    public IReadOnlyList<string> Words => _words;

    public bool IsJson { get; }

    /// <summary>The file of lines; null if there is none.</summary>
    public string? File { get; private set; }

    /// <summary>Address of the mock master or of its control API.</summary>
    public Uri? Address => MockAddress.Read(_url, Access);

    /// <summary>How to get in there. Its files are not read yet.</summary>
    public ClientAccess Access { get; }

    /// <summary>The error; null if there is none.</summary>
    public string? Problem { get; private set; }

    /// <summary>The options of <c>ctl</c>, for its help.</summary>
    public static IEnumerable<Option> CreateOptions() =>
    [
        TextOptions.Create("--url", "url", MockAddress.UrlHelp),
        TextOptions.Create("--port", "port", MockAddress.PortHelp),
        .. AccessFlags.CreateOptions(),
        TextOptions.Create(
            "--file", "FILE", "Run the lines of a file, one after the other; - is standard input."),
        new Option<bool>("--json") { Description = "Print the response as JSON." },
    ];

    /// <summary>
    /// Takes options with their values, as in <c>--limit 10</c> or <c>--limit=10</c>, out of words.
    /// </summary>
    /// <param name="words">The words.</param>
    /// <param name="isOption">Whether a name is that of an option.</param>
    /// <param name="found">Gets each option with its value; null if the value is missing.</param>
    /// <returns>The other words.</returns>
    public static List<string> Split(
        IReadOnlyList<string> words, Func<string, bool> isOption, Action<string, string?> found)
    {
        var rest = new List<string>();
        for (var i = 0; i < words.Count; i++)
        {
            var pair = words[i].Split('=', 2);
            if (!isOption(pair[0]))
            {
                rest.Add(words[i]);
            }
            else
            {
                found(pair[0], pair.Length == 2 ? pair[1] : words.ElementAtOrDefault(++i));
            }
        }

        return rest;
    }

    private void Read(string option, string? value)
    {
        if (value is null)
        {
            Problem ??= $"{option} needs a value";
            return;
        }

        if (option is "--file" or "-f")
        {
            Problem ??= File is not null ? "--file is given more than once"
                : value.Length == 0 ? "--file is empty"
                : null;
            File = value;
            return;
        }

        if (AccessFlags.HasValue(option))
        {
            _access[option] = value;
            return;
        }

        Problem ??= option == "--port" ? MockAddress.FindProblem(value) : null;
        _url = option == "--url" ? value : MockAddress.OfPort(value);
    }

    private string? FindProblem() => _words switch
    {
        [.., "--help" or "-h"] => null,
        [var word, ..] when File is not null => $"\"{word}\" is not expected beside --file",
        [['-', ..] option, ..] => $"unknown option {option.Split('=')[0]} of ctl"
            + NearestName.Suggest(
                option.Split('=')[0], CreateOptions().Select(known => known.Name)),
        _ => Address is null
            ? MockAddress.DescribeInvalid(_url)
            : MockAddress.FindTokenProblem(Access.Token),
    };
}
