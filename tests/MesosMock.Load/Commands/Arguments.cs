using System.Globalization;
using MesosMock.Load.Rows;

namespace MesosMock.Load.Commands;

/// <summary>The options of a command: names with values.</summary>
internal sealed class Arguments
{
    private readonly Dictionary<string, string> _values = [];

    /// <param name="words">Alternating names and values.</param>
    /// <param name="names">The names that the command knows.</param>
    /// <exception cref="UsageException">A name is unknown or has no value.</exception>
    public Arguments(IReadOnlyList<string> words, params string[] names)
    {
        for (var i = 0; i < words.Count; i += 2)
        {
            if (!names.Contains(words[i]))
            {
                throw new UsageException(
                    $"{words[i]} is unknown; there are {string.Join(", ", names)}");
            }

            _values[words[i]] = i + 1 < words.Count
                ? words[i + 1]
                : throw new UsageException($"{words[i]} needs a value");
        }
    }

    /// <summary>The mock executable to load-test: <c>--server</c>.</summary>
    public string Server => Program("--server");

    /// <summary>The full path of a published mock.</summary>
    public string Program(string name)
    {
        var path = Text(name, "");
        if (path.Length == 0)
        {
            throw new UsageException($"{name} needs the path of a published mesosmock");
        }

        return File.Exists(path)
            ? Path.GetFullPath(path)
            : throw new UsageException($"there is no file {path}");
    }

    public string Text(string name, string otherwise) => _values.GetValueOrDefault(name, otherwise);

    /// <summary>Whether a command-line option is set to <c>yes</c> rather than <c>no</c>.</summary>
    public bool Flag(string name) => Text(name, "no") switch
    {
        "yes" => true,
        "no" => false,
        var text => throw new UsageException($"{name} needs yes or no, not {text}"),
    };

    public T Choice<T>(string name, T otherwise)
        where T : struct, Enum =>
        Enum.TryParse<T>(Text(name, $"{otherwise}"), ignoreCase: true, out var choice)
            ? choice
            : throw new UsageException(
                $"{name} needs one of {string.Join(", ", Enum.GetNames<T>()).ToLowerInvariant()}");

    /// <summary>Reads a command-line option as a number above 0.</summary>
    public double Number(string name, double otherwise) =>
        !_values.TryGetValue(name, out var text) ? otherwise
        : double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            && number > 0 ? number
        : throw new UsageException($"{name} needs a number above 0, not {text}");

    public int Count(string name, int otherwise) => (int)Math.Max(1, Number(name, otherwise));

    /// <summary>How long a load runs: <c>--warm-up</c> and <c>--seconds</c>.</summary>
    public RunLength Length(double warmUp, double measured) =>
        new(Seconds("--warm-up", warmUp), Seconds("--seconds", measured));

    public TimeSpan Seconds(string name, double otherwise) =>
        TimeSpan.FromSeconds(Number(name, otherwise));
}

/// <summary>The command line is wrong; the message says in one line how.</summary>
internal sealed class UsageException(string message) : Exception(message);
