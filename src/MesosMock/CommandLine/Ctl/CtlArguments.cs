using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The arguments of <c>ctl</c>: its own options in any position, and the words of the
/// action or query, which may have other options.</summary>
internal sealed class CtlArguments
{
    private readonly List<string> _words;
    private readonly Dictionary<string, string> _access = [];
    private string _url = MockAddress.Default;

    public CtlArguments(IReadOnlyList<string> arguments)
    {
        _words = ExtractOptions(arguments, IsConnectionOption, ReadOption);
        IsJson = TryRemoveSwitch("--json");
        var isInsecure = TryRemoveSwitch(AccessFlags.Insecure);
        Access = AccessFlags.Read(_access.GetValueOrDefault, isInsecure);

        // After other words --file belongs to the action, as in "record start", and not to ctl.
        if (_words is [var first, ..] && IsFileOption(OptionNameOf(first)))
        {
            _words = ExtractOptions(_words, IsFileOption, ReadOption);
        }
        else if (_words is [CtlScript.StandardInput])
        {
            File = CtlScript.StandardInput;
            _words = [];
        }

        Problem ??= FindProblem();
    }

    /// <summary>The words of the action or query, without ctl's own options.</summary>
    public IReadOnlyList<string> Words => _words;

    public bool IsJson { get; }

    /// <summary>The file of actions and queries that <c>--file</c> names; null if there is
    /// none.</summary>
    public string? File { get; private set; }

    /// <summary>Address of the mock master or of its control API.</summary>
    public Uri? Address => MockAddress.Read(_url, Access);

    /// <summary>Credentials and certificates. Their files are not read yet.</summary>
    public ClientAccess Access { get; }

    /// <summary>The error in ctl's arguments; null if there is none.</summary>
    public string? Problem { get; private set; }

    public static IEnumerable<Option> CreateOptions() =>
    [
        TextOptions.Create("--url", "url", MockAddress.UrlHelp),
        TextOptions.Create("--port", "port", MockAddress.PortHelp),
        .. AccessFlags.CreateOptions(),
        TextOptions.Create(
            "--file", "FILE", "Run the lines of a file, one after the other; - is standard input."),
        new Option<bool>("--json") { Description = "Print the response as JSON." },
    ];

    /// <summary>Extracts options with their values, as in <c>--limit 10</c> or <c>--limit=10</c>,
    /// from a list of arguments.</summary>
    /// <param name="words">The words.</param>
    /// <param name="isOption">Whether a name is that of an option.</param>
    /// <param name="onOption">Receives each option with its value, or with null if the value is
    /// missing.</param>
    /// <returns>The other words.</returns>
    public static List<string> ExtractOptions(
        IReadOnlyList<string> words, Func<string, bool> isOption, Action<string, string?> onOption)
    {
        var rest = new List<string>();
        for (var i = 0; i < words.Count; i++)
        {
            var pair = words[i].Split('=', 2);
            if (!isOption(pair[0]))
            {
                rest.Add(words[i]);
            }
            else if (pair is [var name, var value])
            {
                onOption(name, value);
            }
            else
            {
                // Skip the next word, which is this option's value.
                i++;
                onOption(pair[0], words.ElementAtOrDefault(i));
            }
        }

        return rest;
    }

    private static string OptionNameOf(string word) => word.Split('=')[0];

    private static bool IsConnectionOption(string name) =>
        name is "--url" or "--port" || AccessFlags.HasValue(name);

    private static bool IsFileOption(string name) => name is "--file" or "-f";

    private bool TryRemoveSwitch(string name) => _words.RemoveAll(word => word == name) > 0;

    private void ReadOption(string option, string? value)
    {
        if (value is null)
        {
            Problem ??= $"{option} needs a value";
            return;
        }

        if (IsFileOption(option))
        {
            SetFile(value);
        }
        else if (AccessFlags.HasValue(option))
        {
            _access[option] = value;
        }
        else if (option == "--port")
        {
            Problem ??= MockAddress.FindProblem(value);
            _url = MockAddress.OfPort(value);
        }
        else
        {
            _url = value;
        }
    }

    private void SetFile(string path)
    {
        if (File is not null)
        {
            Problem ??= "--file is given more than once";
        }
        else if (path.Length == 0)
        {
            Problem ??= "--file is empty";
        }

        File = path;
    }

    private string? FindProblem()
    {
        if (_words is [.., "--help" or "-h"])
        {
            return null;
        }

        if (_words.Count > 0 && File is not null)
        {
            return $"\"{_words[0]}\" is not expected beside --file";
        }

        if (_words.Count > 0 && _words[0].StartsWith('-'))
        {
            var name = OptionNameOf(_words[0]);
            var known = CreateOptions().Select(option => option.Name);
            return $"unknown option {name} of ctl{NearestName.Suggest(name, known)}";
        }

        return Address is null
            ? MockAddress.DescribeInvalid(_url)
            : MockAddress.FindTokenProblem(Access.Token);
    }
}
