using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Client.Files;

/// <summary>A kind of file that the mock writes, and how a later run knows such a file by its
/// content.</summary>
/// <param name="Name">Completes "it is not …".</param>
/// <param name="Recognizes">Gets a file that is not empty.</param>
internal sealed partial record OutputKind(string Name, Func<Stream, bool> Recognizes)
{
    public const string FrameworkLogHead = "mesosmock: the framework's output follows\n";
    public const string StandInHead = "#!/bin/sh\n# Written by mesosmock stand-ins.\n";
    public const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private const int SampleBytes = 512;

    /// <summary>For a file that is the user's as soon as it is written.</summary>
    public static OutputKind Empty => new("empty", _ => false);

    /// <summary>For a file that the user has agreed to replace, or that is checked otherwise.
    /// </summary>
    public static OutputKind Any => new("a file", _ => true);

    public static OutputKind HtmlReport => new("an HTML report of mesosmock", file =>
    {
        file.Position = Math.Max(0, file.Length - SampleBytes);
        return HtmlFooter().IsMatch(ReadSample(file));
    });

    public static OutputKind JUnitReport => Matching("a JUnit report of mesosmock", JUnitHead);

    public static OutputKind JsonReport => Matching("a JSON report of mesosmock", JsonHead);

    public static OutputKind Record => Matching("a record of mesosmock", RecordHead);

    public static OutputKind Journal => Matching("a journal of mesosmock", JournalHead);

    public static OutputKind Log => Matching("a log of mesosmock", LogHead);

    /// <summary>A number may be anybody's, so this kind needs the mark.</summary>
    public static OutputKind PortFile => new(
        "the port file of a mock",
        file => file is FileStream opened && FileMark.IsOn(opened)
            && PortLine().IsMatch(ReadSample(file)))
    { IsMarked = true };

    public static OutputKind FrameworkLog =>
        StartingWith("a framework's output that mesosmock has saved", FrameworkLogHead);

    public static OutputKind StandIn => StartingWith("a stand-in", StandInHead);

    /// <summary>The permissions of the file; null to keep those of the file that it replaces.
    /// </summary>
    public UnixFileMode? Mode { get; init; }

    /// <summary>Whether the file gets a <see cref="FileMark"/> when it is written whole.</summary>
    public bool IsMarked { get; private init; }

    /// <summary>For a file that the mock has read or written, and that nobody has changed since.
    /// </summary>
    public static OutputKind Unchanged(byte[] content) => new("as the mock last saw it", file =>
    {
        if (file.Length != content.Length)
        {
            return false;
        }

        var present = new byte[content.Length];
        file.ReadExactly(present);
        return present.AsSpan().SequenceEqual(content);
    });

    private static OutputKind StartingWith(string name, string head) =>
        new(name, file => ReadSample(file).StartsWith(head, StringComparison.Ordinal));

    private static OutputKind Matching(string name, Func<Regex> head) =>
        new(name, file => head().IsMatch(ReadSample(file)));

    private static string ReadSample(Stream file)
    {
        var bytes = new byte[SampleBytes];
        var count = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        return Encoding.UTF8.GetString(bytes, 0, count);
    }

    [GeneratedRegex(@"<footer>mesosmock [^<]+</footer></html>\s*\z")]
    private static partial Regex HtmlFooter();

    [GeneratedRegex("""\A<\?xml [^>]+>\s*<testsuites name="mesosmock \w+["]""")]
    private static partial Regex JUnitHead();

    [GeneratedRegex("""\A\{\s*"format": \d+,\s*"version": "[^"]+",\s*"(profile|scenarios)":""")]
    private static partial Regex JsonHead();

    [GeneratedRegex("""\A\{"format":\d+,("behaviour":\d+,)?"seed":\d+,"start":""")]
    private static partial Regex RecordHead();

    [GeneratedRegex("""\A\{"seq":\d+,"time":"[^"]+","kind":"\w+","subject":""")]
    private static partial Regex JournalHead();

    [GeneratedRegex(
        @"\A[\d-]{10}T[\d:]{8}\.\d{3}[+-]\d\d:\d\d [A-Z]{4} (MesosMock|Microsoft\.AspNetCore)\b")]
    private static partial Regex LogHead();

    [GeneratedRegex(@"\A\d{1,5}\n\z")]
    private static partial Regex PortLine();
}
