using System.Text.RegularExpressions;

namespace MesosMock.Tests.Conventions;

/// <summary>Only <see cref="UserFile"/> writes, replaces or deletes a file that may be a user's.
/// </summary>
public sealed partial class FileOwnerTests
{
    private static readonly string[] Allowed =
    [
        // The owner.
        "MesosMock.Client/Files/",

        // These write only in a folder or file that they have just made under a random name.
        "MesosMock.Server/Processes/",
        "MesosMock.Server/Control/TestEvidence.cs",
        "MesosMock/Hosting/Terminal/Clipboard.cs",

        // The demo is a framework, which replaces its state only after it has read it.
        "MesosMock.Demo/SavedFramework.cs",

        // These open /dev/null or /proc/self/comm.
        "MesosMock/Hosting/Terminal/LinuxTerminalKeeper.cs",
        "MesosMock/Hosting/Terminal/Redirection.cs",
        "MesosMock/CommandLine/StandIns/StandIn.cs",

        // Serilog only appends, and LogFiles checks and deletes its files.
        "MesosMock/Hosting/LoggerFactoryBuilder.cs",
    ];

    [Fact]
    public void Only_the_owner_and_the_listed_files_change_files()
    {
        var writers = SourceTree.Files
            .Where(file => !file.IsTest && ChangesFiles(file.Code.Select(line => line.Text)))
            .Select(file => file.Path["src/".Length..])
            .Select(path => Array.Find(Allowed, path.StartsWith) ?? path);

        Assert.Equal(Allowed.Order(), writers.Distinct().Order());
    }

    [Theory]
    [InlineData("await File.WriteAllTextAsync(path, text);", true)]
    [InlineData("new FileInfo(path).Delete();", true)]
    [InlineData("new FileStream(path, options)", true)]
    [InlineData("FileStream file = new(path, FileMode.Create);", true)]
    [InlineData("File.Open(path, FileMode.Open)", true)]
    [InlineData("new StreamWriter(path)", true)]
    [InlineData("File.Open(path, FileMode.Open, FileAccess.Read, FileShare.None)", false)]
    [InlineData("UserFile.Delete(path, kind);", false)]
    public void The_search_tells_writing_from_reading(string code, bool changesFiles) =>
        Assert.Equal(changesFiles, ChangesFiles([code]));

    private static bool ChangesFiles(IEnumerable<string> lines) =>
        Change().IsMatch(string.Join('\n', lines));

    [GeneratedRegex(
        """
        \bFile\.(Write|Append|Create(Text)?\(|OpenWrite|Delete|Move|Copy|Replace)
        | \bDirectory\.(Delete|Move) | \.Delete\((recursive:\ true|true)?\)
        | \.(OpenWrite|CreateText|AppendText)\( | ExtractTo | \bto\.File\( | WriteTo\.File\(
        | (\bFile\.Open(Handle)?|new\ FileStream)\((?![^;]*FileAccess\.Read\b)
        | new\([^;()]*FileMode\. | new\ StreamWriter\((?!stream\b)
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Change();
}
