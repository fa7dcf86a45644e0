namespace MesosMock.Console.Themes;

/// <summary>The meaning of a text; a theme defines its style. The names are the keys of the tables
/// <c>[ui]</c> and <c>[state]</c>.</summary>
internal enum Tone
{
    Text,
    Dim,
    Accent,
    Title,
    Border,
    BorderFocus,
    Selected,
    Marked,
    Key,
    Danger,
    Graph,

    /// <summary>The display tone for a healthy state.</summary>
    Running,

    /// <summary>The display tone for a change from one state to another.</summary>
    Changing,

    /// <summary>The display tone for something that ended with an error.</summary>
    Failed,

    /// <summary>The display tone for something that the master has lost.</summary>
    Lost,

    /// <summary>The display tone for an unknown state.</summary>
    Unreachable,

    /// <summary>The display tone for something that ended successfully, or is currently
    /// absent.</summary>
    Away,
}
