using System.Collections.Concurrent;
using System.Globalization;
using MesosMock.Simulation.Emulation;

namespace MesosMock.Hosting;

/// <summary>Saves what actions have changed to a configuration file. It adds only the keys without
/// which the file would mean something else.</summary>
internal sealed class SavedSettings(string path)
{
    private readonly ConcurrentDictionary<string, string> _saved = new(StringComparer.Ordinal);

    /// <inheritdoc cref="Settings.ReadDraft" path="/summary"/>
    public Func<byte[], LoadedConfiguration> Load { get; init; } =
        bytes => ConfigurationLoader.Read(path, bytes, flags: []);

    /// <summary>The values of the last <c>expect save</c>. No reload applies them.</summary>
    public ExpectationChanges Expectation { get; private set; } = ExpectationChanges.None;

    /// <returns>Null for a run without a file.</returns>
    public static SavedSettings? Of(Settings settings) =>
        settings is { File: { } file, ReadDraft: { } load } ? new(file) { Load = load } : null;

    /// <summary>Updates the configuration's rows with the values that this mock saved to the file,
    /// and forgets those values.</summary>
    public IReadOnlyList<ConfigurationRow> ConsumeSavedValues(
        IReadOnlyList<ConfigurationRow> rows)
    {
        var updated = rows.Select(ConsumeSavedValue).ToList();

        // The key of an app has a row only while it is stated.
        var added = _saved.Keys.Where(IsOfApp).Select(
            key => ConsumeSavedValue(new(Section: "", key, Value: "", Source: path)));
        var unstated = TomlText.Quote(FrameworkDesign.Unstated);

        return [.. updated.Concat(added).Where(row => !IsOfApp(row.Path) || row.Value != unstated)];
    }

    /// <summary>Writes the ratios, delays and switches that differ from the configuration
    /// file.</summary>
    /// <exception cref="IOException">The file cannot be read or written, or cannot have the values.
    /// </exception>
    public void Save(IReadOnlyList<SavedRatio> ratios)
    {
        var file = ReadFile();
        var document = file.Document;
        var values = EmulationValues.Of(file.Cluster);
        foreach (var (key, value, interval) in ratios)
        {
            var setting = EmulationSettings.All.First(known => known.FullKey == key);
            if (setting.Read(values) != value)
            {
                document = WithValue(document, key, TextOf(value, document.Find(key.Split('.'))));
                values = setting.Write(values, value);
            }

            if (interval is { } every && values.Tasks.FindInterval(setting.Name) != every)
            {
                var text = EmulationReader.ServiceInterval.Format(every);
                document = WithValue(document, setting.FullIntervalKey, text);
                values = values with { Tasks = values.Tasks.WithInterval(setting.Name, every) };
            }
        }

        Write(file, document.Text, file.Cluster with
        {
            TaskState = values.Tasks,
            Agent = values.Agents,
            Resources = values.Resources,
        });
    }

    /// <summary>Writes the values of <c>expect set</c>.</summary>
    /// <inheritdoc cref="Save" path="/exception"/>
    public void SaveExpectation(ExpectationChanges changes)
    {
        var file = ReadFile();
        var document = file.Document;
        if (changes.RunTime is not null && ExpectationToml.HasRuleForAll(document))
        {
            throw new IOException($"{path}: a [[task_rule]] for all tasks would override "
                + $"{RunTimes.Key}; change that rule. Nothing is saved");
        }

        foreach (var (key, value) in ExpectationToml.KeysOf(changes, document, RunTimes.Key))
        {
            document = WithValue(document, key, value);
        }

        // The flag overrides the saved run time for as long as the user gives it.
        var meant = changes.ApplyTo(file.Cluster);
        if (file.Rows.Any(row => row is { Path: RunTimes.Key, Source: RunTimes.Flag })
            && RunTimes.Find(file.Cluster.TaskRules) is { } ofFlag)
        {
            meant = meant with { TaskRules = RunTimes.With(meant.TaskRules, ofFlag) };
        }

        Write(file, WithRules(document, changes).Text, meant);
        Expectation = changes;
    }

    private PresentFile ReadFile()
    {
        // Opening a pipe would wait for a writer, and stop the cluster meanwhile.
        if (StreamPaths.IsStream(path))
        {
            throw new IOException($"{path} is a pipe or a device, not a file; nothing is saved");
        }

        var bytes = InputFile.Read(path);
        var document = ParseDocument(bytes);
        var loaded = Load(bytes);
        return loaded.Settings is { } settings
            ? new(bytes, document, settings.Cluster, loaded.Rows)
            : throw new IOException($"{loaded.Problems[0]}; nothing is saved");
    }

    private void Write(PresentFile file, string text, ClusterOptions meant)
    {
        var rows = file.Rows;
        var rules = file.Cluster.TaskRules;
        var problem = ReadBack.Settle(ref text, root: [], meant, LoadText)
            ?? FindEarlierRule(meant, rules);
        if (problem is not null)
        {
            throw new IOException($"{path} is not saved: {problem}");
        }

        var edited = TextFile.Encode(text, file.Bytes);
        var kind = OutputKind.Unchanged(file.Bytes);
        if (text != file.Document.Text
            && !UserFile.TryWrite(path, kind, stream => stream.Write(edited), out var cause))
        {
            throw new IOException($"{path} cannot be written: {cause}; nothing is saved");
        }

        NoteSaved(file.Rows, rows);

        (ClusterOptions?, IReadOnlyList<string>) LoadText(string draft)
        {
            var loaded = Load(TextFile.Encode(draft, file.Bytes));
            rows = loaded.Rows;
            rules = loaded.Settings?.Cluster.TaskRules ?? [];
            return (loaded.Settings?.Cluster, loaded.Problems);
        }
    }

    /// <summary>A run time of <c>expect set</c> comes before all rules, but a rule that the file
    /// has already keeps its place.</summary>
    private static string? FindEarlierRule(
        ClusterOptions meant, IReadOnlyList<TaskRuleOptions> read)
    {
        var problems =
            from named in meant.Changes.ListNamedRunTimes()
            from match in MatchesBefore(named, read).Except(MatchesBefore(named, meant.TaskRules))
            where named.MayOverlap(match)
            select $"the [[task_rule]] for {match} would override that for {named.Match}; "
                + "change their order";
        return problems.FirstOrDefault();

        static IEnumerable<string> MatchesBefore(
            NamedRunTime named, IEnumerable<TaskRuleOptions> rules) =>
            rules.Select(rule => rule.Match).TakeWhile(match => match != named.Match);
    }

    private void NoteSaved(
        IReadOnlyList<ConfigurationRow> before, IReadOnlyList<ConfigurationRow> after)
    {
        var known = before.Select(row => (row.Path, row.Value)).ToHashSet();
        foreach (var row in after.Where(row => !known.Contains((row.Path, row.Value))))
        {
            _saved[row.Path] = row.Value;
        }

        foreach (var key in before.Select(row => row.Path).Except(after.Select(row => row.Path)))
        {
            _saved[key] = TomlText.Quote(FrameworkDesign.Unstated);
        }
    }

    private static bool IsOfApp(string key) =>
        key.StartsWith($"{FrameworkDesign.Table}.{AppKey.Prefix}", StringComparison.Ordinal);

    private ConfigurationRow ConsumeSavedValue(ConfigurationRow row) =>
        _saved.TryRemove(row.Path, out var value) ? row with { Value = value } : row;

    private TomlDocument ParseDocument(byte[] bytes)
    {
        try
        {
            return TomlDocument.Parse(TextFile.Decode(bytes));
        }
        catch (FormatException error)
        {
            throw new IOException($"{path}: {error.Message}; nothing is saved", error);
        }
        catch (TomlSyntaxException error)
        {
            // The configuration file may be invalid in the middle of an edit. Callers catch only
            // IOException.
            throw new IOException(
                $"{path}:{error.Position.Line}: {error.Message}; nothing is saved", error);
        }
    }

    private TomlDocument WithValue(TomlDocument document, string key, string text)
    {
        try
        {
            return document.WithValue(key.Split('.'), text);
        }
        catch (InvalidOperationException error)
        {
            // An edit of the configuration file since startup may have put a value where a TOML
            // table belongs, or the reverse.
            throw new IOException($"{path}: there is no place for {key}; nothing is saved", error);
        }
    }

    private TomlDocument WithRules(TomlDocument document, ExpectationChanges changes)
    {
        const string Key = ExpectationToml.RulesKey;
        try
        {
            return ExpectationToml.WithRules(changes, document, Key);
        }
        catch (InvalidOperationException error)
        {
            // An edit since startup may have given that name to a value.
            throw new IOException($"{path}: there is no place for {Key}; nothing is saved", error);
        }
    }

    /// <summary>
    /// Ratios are floats, so 1 becomes 1.0. Delays are floats as well, except for distributions and
    /// values that had a unit.
    /// </summary>
    private static string TextOf(RatioValue value, TomlValue? written) => value switch
    {
        RatioValue.Share share => Number(share.Value),
        RatioValue.Amount { IsWhole: false } amount => Number(amount.Value),
        RatioValue.Delay delay when delay.Value.IsConstant && written is not TomlString =>
            Number(delay.Value.Sample(0).TotalSeconds),
        RatioValue.Delay delay => OptionTypes.Distribution.Format(delay.Value),
        _ => value.ToString(),
    };

    private static string Number(double value) =>
        value.ToString("0.0##############", CultureInfo.InvariantCulture);

    /// <summary>The file before a save, and what a start would make of it.</summary>
    private sealed record PresentFile(
        byte[] Bytes,
        TomlDocument Document,
        ClusterOptions Cluster,
        IReadOnlyList<ConfigurationRow> Rows);
}
