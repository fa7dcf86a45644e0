namespace MesosMock.Console.Commands;

/// <summary>Looks up key bindings by keyboard key, applying the user's configured
/// overrides.</summary>
/// <param name="configured">Lines by key. <c>key NAME</c> stands for a binding.</param>
/// <param name="isClassic">Whether <see cref="Classic"/> replaces the usual keys.</param>
internal sealed class KeyMap(IReadOnlyDictionary<string, string> configured, bool isClassic)
{
    public const string Prefix = "key ";

    /// <summary>The binding name that disables a keyboard key.</summary>
    public const string None = "none";

    /// <summary>The keyboard keys that <c>keymap = "classic"</c> changes, by binding
    /// name.</summary>
    public static readonly Dictionary<string, string> Classic = new()
    {
        ["fail"] = "f",
        ["drop"] = "d",
        ["group-by"] = "b",
        ["describe"] = "",
        ["detail"] = "d Enter",
        ["columns"] = "o",
        ["repeat"] = ".",
        ["presets"] = "P",
        ["reset"] = "r",
        ["only"] = "o",
        ["routine"] = "r",
        ["held"] = "h",
        ["cause"] = "c",
        ["whole"] = "b",
        ["send"] = "s",
        ["change"] = "c",
        ["discard"] = "d",
        ["discard-all"] = "D",
    };

    /// <summary>The binding name in a command such as <c>key fail</c>; null for another
    /// command.</summary>
    public static string? NameIn(string? line) =>
        line is not null && line.StartsWith(Prefix, StringComparison.Ordinal)
            ? line[Prefix.Length..].Trim()
            : null;

    public bool Has(string key) => configured.ContainsKey(key);

    /// <summary>The command or action that a key runs; null for none.</summary>
    public string? FindLine(string key) =>
        configured.GetValueOrDefault(key) is { } line && NameIn(line) is null ? line : null;

    /// <summary>The first enabled binding for a keyboard key; null for none.</summary>
    public KeyBinding? Find(string key, IReadOnlyList<KeyBinding> bindings) =>
        Find(key, bindings, binding => binding.Applies());

    /// <summary>The keys that run a binding when it is enabled, the configured ones first; maybe
    /// none.</summary>
    public IReadOnlyList<string> KeysOf(KeyBinding binding, IReadOnlyList<KeyBinding> bindings)
    {
        var rebound = configured.Keys.Where(key => NameIn(configured[key]) == binding.Name);
        var usual = UsualKeysOf(binding).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return [.. rebound.Union(usual).Where(RunsBinding)];

        bool RunsBinding(string key) => FindLine(key) is null
            && Find(key, bindings, other => other == binding || other.Applies()) == binding;
    }

    private KeyBinding? Find(
        string key, IReadOnlyList<KeyBinding> bindings, Func<KeyBinding, bool> isEnabled)
    {
        var usual = bindings.Where(binding => IsUsualKey(key, binding)).FirstOrDefault(isEnabled);
        var name = NameIn(configured.GetValueOrDefault(key));
        if (name is null)
        {
            return usual;
        }

        if (name == None)
        {
            return null;
        }

        var named = bindings.Where(binding => binding.Name == name).ToArray();
        var keepsMeaning = usual is { LeavesKeyFree: false }
            && named.All(binding => binding.TakesOnlyFreeKeys);
        return keepsMeaning ? usual : named.FirstOrDefault(isEnabled);
    }

    private bool IsUsualKey(string key, KeyBinding binding)
    {
        var keys = UsualKeysOf(binding);
        return keys.Contains(key, StringComparison.Ordinal) && keys.Split(' ').Contains(key);
    }

    private string UsualKeysOf(KeyBinding binding) =>
        isClassic ? Classic.GetValueOrDefault(binding.Name, binding.Keys) : binding.Keys;
}
