using System.Text.RegularExpressions;

namespace MesosMock.Mutation;

/// <summary>Lines of a file: <c>Judge.cs</c>, <c>Judge.cs:40</c> or <c>Judge.cs:40-60</c>.
/// </summary>
internal sealed partial record Place(string FileName, int First, int Last)
{
    public static Place Parse(string text)
    {
        var parts = Form().Match(Path.GetFileName(text)).Groups;
        if (!int.TryParse(parts["first"].Value, out var first))
        {
            return new(Path.GetFileName(text), 1, int.MaxValue);
        }

        var hasLast = int.TryParse(parts["last"].Value, out var last);
        return new(parts["file"].Value, first, hasLast ? last : first);
    }

    public bool Has(Mutant mutant) =>
        mutant.FileName == FileName && mutant.Line >= First && mutant.Line <= Last;

    [GeneratedRegex("""^(?<file>.+):(?<first>\d{1,9})(-(?<last>\d{1,9}))?$""")]
    private static partial Regex Form();
}
