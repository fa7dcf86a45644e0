using System.Collections.Concurrent;
using System.Globalization;

namespace MesosMock.Hosting;

/// <summary>Saves what actions have changed to a configuration file, without other changes to it.
/// </summary>
internal sealed class SavedSettings(string path)
{
    private readonly ConcurrentDictionary<string, string> _saved = new(StringComparer.Ordinal);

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
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    public void Save(IReadOnlyList<SavedRatio> ratios)
    {
        var bytes = File.ReadAllBytes(path);
        var document = ParseDocument(bytes);
        var before = document.Text;
        var saved = new List<KeyValuePair<string, string>>();
        foreach (var (key, value, defaultValue) in ratios)
        {
            var written = document.Find(key.Split('.'));
            var valueInFile = ReadValue(written, defaultValue) ?? defaultValue;
            if (valueInFile != value)
            {
                document = WithValue(document, key, TextOf(value, written));
                var rowText = OptionTypes.Emulated(value).Format(value);
                saved.Add(KeyValuePair.Create(key, rowText));
            }
        }

        Write(document, before, bytes, saved);
    }

    /// <summary>Writes the values of <c>expect set</c>.</summary>
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    public void SaveExpectation(ExpectationChanges changes)
    {
        var bytes = File.ReadAllBytes(path);
        var document = ParseDocument(bytes);
        if (changes.RunTime is not null && ExpectationToml.HasRuleForAll(document))
        {
            throw new IOException($"{path}: a [[task_rule]] for all tasks would override "
                + $"{RunTimes.Key}; change that rule. Nothing is saved");
        }

        var before = document.Text;
        var saved = ExpectationToml.KeysOf(changes, document, RunTimes.Key);
        foreach (var (key, value) in saved)
        {
            document = WithValue(document, key, value);
        }

        Write(WithRules(document, changes), before, bytes, saved);
    }

    private void Write(
        TomlDocument document,
        string before,
        byte[] bytes,
        List<KeyValuePair<string, string>> saved)
    {
        if (document.Text != before)
        {
            var edited = TextFile.Encode(document.Text, bytes);
            var kind = OutputKind.Unchanged(bytes);
            if (!UserFile.TryWrite(path, kind, file => file.Write(edited), out var cause))
            {
                throw new IOException($"{path} cannot be written: {cause}; nothing is saved");
            }
        }

        foreach (var (key, value) in saved)
        {
            _saved[key] = value;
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

    /// <returns>The value; null if it is missing or invalid.</returns>
    private static RatioValue? ReadValue(TomlValue? written, RatioValue example)
    {
        if (written is null)
        {
            return null;
        }

        var error = OptionTypes.Emulated(example).Convert(written, out var value);
        return error is null ? value : null;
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
}
