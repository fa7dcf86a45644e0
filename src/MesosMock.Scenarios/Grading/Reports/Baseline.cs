namespace MesosMock.Scenarios.Grading;

/// <summary>The baseline file of <c>grade</c>: failures that are known, and so do not make the exit
/// code 1.</summary>
/// <param name="Entries">The known failures by check ID.</param>
internal sealed record Baseline(IReadOnlyDictionary<string, KnownFailure> Entries)
{
    private const string Weak = "weak";
    private const string AnyFailure = "fail";
    private const string Head =
        "# Failures that mesosmock grade --baseline knows. Say why each is bearable.\n";

    // The failure levels of a baseline file, mildest first. A known failure also excuses all milder
    // ones.
    private static readonly string[] Scale = [Weak, "wrong", "twice", "lost", "dead", AnyFailure];

    private static readonly string[] AllowedWords = [.. Scale, CheckResult.Unclear];

    private static readonly OptionType<string> Word =
        OptionTypes.Choice([.. AllowedWords.Select(word => (Word: word, Meaning: word))]);

    public static Baseline None { get; } = new(new Dictionary<string, KnownFailure>());

    /// <summary>Reads a baseline file of known failures.</summary>
    /// <param name="path">The file.</param>
    /// <param name="problems">Receives the file's errors, one line each.</param>
    public static Baseline Load(string path, List<string> problems)
    {
        if (ScenarioReader.ReadText(path, out var problem) is not { } text)
        {
            problems.Add(problem);
            return None;
        }

        return Read(path, text, problems);
    }

    /// <summary>Why a text does not list just these failures; null if it does.</summary>
    public string? FindReadBackProblem(string path, string text)
    {
        List<string> problems = [];
        var read = Read(path, text, problems);
        return ReadBack.FindProblem(problems)
            ?? ReadBack.FindDifference(MeaningOf(this), MeaningOf(read));

        static Dictionary<string, string> MeaningOf(Baseline baseline) =>
            baseline.Entries.ToDictionary(
                entry => entry.Key, entry => $"{entry.Value.Verdict} ({entry.Value.Text})");
    }

    public bool Has(Check check) => Entries.ContainsKey(check.Id);

    /// <summary>The entry of the baseline file that covers this result or a worse one; null if
    /// there is none.</summary>
    public KnownFailure? Excuse(CheckResult result)
    {
        var known = Entries.GetValueOrDefault(result.Check.Id);
        var word = WordOf(result);
        if (known is null || word is null)
        {
            return null;
        }

        if (result.Verdict == Verdict.Unclear)
        {
            // A question is milder than any failure, and a stored file may list it as weak.
            return known.Verdict == word || result.IsAsked ? known : null;
        }

        var actualRank = Array.IndexOf(Scale, word);
        var worstExcusedRank = Array.IndexOf(Scale, known.Verdict);
        return actualRank <= worstExcusedRank ? known : null;
    }

    /// <summary>The baseline file's known failures, updated after a <c>grade</c> run. Their reasons
    /// are kept, and so are entries for checks that were not judged.</summary>
    public Baseline After(GradeResult grade)
    {
        var entries = new Dictionary<string, KnownFailure>(Entries);
        foreach (var result in grade.Checks)
        {
            var id = result.Check.Id;
            var isNewQuestion = result.IsAsked && !entries.ContainsKey(id);
            if ((grade.Fails(result) || isNewQuestion) && WordOf(result) is { } word)
            {
                entries[id] = new KnownFailure(word, entries.GetValueOrDefault(id)?.Because ?? "");
            }
            else if (result.Verdict == Verdict.Pass)
            {
                entries.Remove(id);
            }
        }

        return new(entries);
    }

    /// <summary>Makes a valid baseline file list these failures, and changes nothing else in it.
    /// </summary>
    /// <param name="text">The file's text; empty for a new file.</param>
    public string WriteInto(string text)
    {
        var newline = TomlEditor.NewlineOf(text);
        var document = TomlDocument.Read(text.Length == 0 ? Head : text);
        string[] keys = [.. document.Root.Entries.Select(entry => entry.Key)];
        foreach (var key in keys)
        {
            if (Entries.GetValueOrDefault(CheckIds.Current(key)) is not { Verdict: var verdict })
            {
                document = WithoutDescription(document, key, newline).WithoutTable(key);
            }
            else if ((document.Find(key, "verdict") as TomlString)?.Value != verdict)
            {
                document = document.WithValue([key, "verdict"], TomlText.Quote(verdict));
            }
        }

        var added = CheckCatalogue.All.Where(Has).ExceptBy(keys.Select(CheckIds.Current), IdOf);
        var entries = string.Concat(added.Select(WriteEntry));
        var lineEnd = entries.Length == 0 || document.Text.EndsWith('\n') ? "" : "\n";
        return document.Text + (lineEnd + entries).ReplaceLineEndings(newline);

        static string IdOf(Check check) => check.Id;
    }

    private static Baseline Read(string path, string text, List<string> problems)
    {
        var document = TomlDocument.Read(text);
        var file = new FileProblems(path, document);
        file.AddSyntaxErrors();
        var root = new TableReader(file, document.Root, "");
        root.RefuseOthersThan(
            [.. CheckCatalogue.All.Select(check => check.Id), CheckIds.BaselineInFiles]);
        var entries = new Dictionary<string, KnownFailure>();
        foreach (var id in root.Keys)
        {
            if (root.Table(id) is not { } table)
            {
                continue;
            }

            var known = Read(new TableReader(file, table, $"{id}: "));
            if (known is not null)
            {
                entries[CheckIds.Current(id)] = known;
            }
        }

        problems.AddRange(file.Problems);
        return new(entries);
    }

    /// <summary>Removes the comment that <see cref="WriteEntry"/> has put above an entry.</summary>
    private static TomlDocument WithoutDescription(
        TomlDocument document, string key, string newline)
    {
        var description = CheckCatalogue.Find(CheckIds.Current(key)).Description;
        var header = $"{newline}[{key}]";
        var described = $"{newline}{newline}# {description}{header}";
        var text = document.Text.Replace(described, header, StringComparison.Ordinal);
        return TomlDocument.Read(text);
    }

    private string WriteEntry(Check check) =>
        $"\n# {check.Description}\n[{CheckIds.InFiles(check.Id)}]\n"
        + $"verdict = {TomlText.Quote(Entries[check.Id].Verdict)}\n"
        + $"because = {TomlText.Quote(Entries[check.Id].Because)}\n";

    private static KnownFailure? Read(TableReader table)
    {
        table.RefuseOthersThan(["verdict", "because"]);
        table.Require("verdict", Word);
        var because = table.Find("because");
        if (because is not (null or TomlString or TomlUnreadable))
        {
            table.Report("because", $"because is {because.TypeName}; allowed: a text");
        }

        var reason = because is TomlString text ? text.Value : "";
        return table.TryRead("verdict", Word, out var word) ? new KnownFailure(word, reason) : null;
    }

    /// <returns>Null for a result that needs no excuse.</returns>
    private static string? WordOf(CheckResult result) => result.Verdict switch
    {
        Verdict.Fail or Verdict.Unclear => result.Word,
        Verdict.Weak => Weak,
        _ => null,
    };
}

/// <summary>A known failure in a baseline file.</summary>
/// <param name="Verdict">The worst known verdict.</param>
/// <param name="Because">Why the failure is acceptable; may be empty.</param>
internal sealed record KnownFailure(string Verdict, string Because)
{
    public string Text => Because.Length > 0 ? $"known: {Because}" : "known";
}
