using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A way to name tasks and to make their ids, built at random from the parts that
/// frameworks use.</summary>
internal sealed class NamingForm
{
    private static readonly string[] Separators = ["-", ".", "_"];

    private static readonly Part[] NewAtEachLaunch =
        [Part.LaunchCounter, Part.StoredCounter, Part.LaunchTime, Part.LaunchUuid];

    private readonly Random _random;
    private readonly (Part Part, string Separator)[] _name;
    private readonly (Part Part, string Separator)[] _id;
    private readonly bool _isNameId;
    private readonly bool _countsRetries;
    private int _runs;

    public NamingForm(int seed)
    {
        _random = new Random(seed);
        _name = Draw(_random.Next(1, 4));
        _isNameId = _random.Next(5) == 0;

        // Mesos refuses the id of a running task, and a correct framework reuses none.
        var id = Draw(_random.Next(0, 4)).ToList();
        var unique = _random.GetItems(NewAtEachLaunch, 1)[0];
        id.Insert(_random.Next(id.Count + 1), (unique, _random.GetItems(Separators, 1)[0]));
        _id = [.. id];
        _countsRetries = _random.Next(6) == 0;
    }

    private enum Part
    {
        Constant,
        Index,
        LaunchCounter,

        /// <summary>A counter that goes on where the last run has left it.</summary>
        StoredCounter,
        LaunchTime,
        StartTime,
        ProcessId,
        LaunchUuid,
        RunUuid,
    }

    /// <summary>Whether the ids have a random UUID or the current time.</summary>
    public bool HasRandomIds => _id.Any(part =>
        part.Part is Part.LaunchTime or Part.StartTime or Part.LaunchUuid or Part.RunUuid);

    /// <summary>The traits of the framework's next run.</summary>
    /// <param name="forgotten">The work whose task it never replaces; null for none.</param>
    public FrameworkTraits NextRun(string? forgotten)
    {
        var run = ++_runs;
        var start = ((long)SimulatedRunner.Epoch + run) * 1000;
        var processId = _random.Next(300, 4_000_000);
        var runUuid = NextUuid();
        var launch = 0;
        var id = "";
        Dictionary<string, (string Id, int Retries)> firstIds = [];
        return new()
        {
            ForgottenWork = forgotten,
            IdOf = (work, number) =>
            {
                launch = number;
                id = Fill(_id, work);
                if (_countsRetries)
                {
                    // The id of the work's first launch lasts, with a count behind it.
                    var (first, retries) = firstIds.GetValueOrDefault(work, (id, 0));
                    firstIds[work] = (first, retries + 1);
                    id = $"{first}-retry{retries}";
                }

                return id;
            },
            NameOf = work => _isNameId ? id : Fill(_name, work),
        };

        string Fill((Part Part, string Separator)[] parts, string work) =>
            string.Concat(parts.Select(part => part.Separator + TextOf(part.Part, work)))[1..];

        string TextOf(Part part, string work) => part switch
        {
            Part.Constant => "web",
            Part.Index => work[^1..],
            Part.LaunchCounter => $"{launch}",
            Part.StoredCounter => $"{(100 * run) + launch}",
            Part.LaunchTime => $"{start + launch}",
            Part.StartTime => $"{start / 1000}",
            Part.ProcessId => $"{processId}",
            Part.LaunchUuid => NextUuid(),
            _ => runUuid,
        };
    }

    public override string ToString() =>
        $"name {(_isNameId ? "as id" : string.Concat(_name))}; id {string.Concat(_id)}"
        + (_countsRetries ? " and retries" : "");

    private (Part, string)[] Draw(int count)
    {
        var parts = _random.GetItems(Enum.GetValues<Part>(), count);
        return [.. parts.Zip(_random.GetItems(Separators, count))];
    }

    private string NextUuid()
    {
        var digits = _random.GetHexString(32, lowercase: true);
        return $"{digits[..8]}-{digits[8..12]}-4{digits[13..16]}-a{digits[17..20]}-{digits[20..]}";
    }
}
