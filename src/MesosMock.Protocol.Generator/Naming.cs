using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;

namespace MesosMock.Protocol.Generator;

/// <summary>How wire names become C# names.</summary>
internal static class Naming
{
    // Matches three or more capitals before another word: HTTP in HTTPCheckInfo.
    private const string AcronymBeforeWord = "[A-Z]{3,}(?=[A-Z][^A-Z])";

    // Matches two or more capitals at the end: ID in FrameworkID.
    private const string AcronymAtEnd = "[A-Z]{2,}$";

    private static readonly string[] SuffixOwners = ["Call", "Event", "Response"];

    /// <summary>Names of variables that the generated methods use themselves.</summary>
    private static readonly string[] TakenLocals =
    [
        "message", "output", "reader", "input", "item", "property", "tag", "isRead", "outerEnd",
    ];

    /// <summary><c>mesos.v1.scheduler</c> becomes <c>MesosMock.Protocol.V1.Scheduler</c>.</summary>
    public static string Namespace(string package)
    {
        var parts = package.Split('.').Skip(1).Select(Pascal);
        return "MesosMock.Protocol." + string.Join(".", parts);
    }

    /// <summary><c>framework_id</c> becomes <c>FrameworkId</c>.</summary>
    public static string Pascal(string name) => string.Concat(
        name.Split('_').Where(part => part.Length > 0)
            .Select(part => char.ToUpperInvariant(part[0]) + part.Substring(1)));

    /// <summary><c>offerIds</c> for <c>OfferIds</c>: the variable that holds a field.</summary>
    public static string Local(string propertyName)
    {
        var name = char.ToLowerInvariant(propertyName[0]) + propertyName.Substring(1);
        if (TakenLocals.Contains(name))
        {
            return name + "Field";
        }

        var isKeyword = SyntaxFacts.GetKeywordKind(name) != SyntaxKind.None;
        return isKeyword ? "@" + name : name;
    }

    /// <summary>
    /// Nested names are joined; a child of Call, Event or Response takes that word as its
    /// suffix, so <c>Call.Decline</c> becomes <c>DeclineCall</c>.
    /// </summary>
    public static string Message(string name, Func<string, string?> aliasOf)
    {
        var parts = name.Split('.');
        var outermost = parts[0];
        var nested = parts.Skip(1).Select(Word).ToList();
        if (nested.Count > 0 && SuffixOwners.Contains(outermost))
        {
            return nested[0] + outermost + string.Concat(nested.Skip(1));
        }

        var outermostName = aliasOf(outermost) ?? Word(outermost);
        return outermostName + string.Concat(nested);
    }

    /// <summary>The name of a nested enum starts with its owner's name: <c>CallType</c>.</summary>
    public static string Enum(string name, Func<string, string?> aliasOf)
    {
        var dot = name.LastIndexOf('.');
        if (dot < 0)
        {
            return Word(name);
        }

        var owner = name.Substring(0, dot);
        var ownerName = aliasOf(owner) ?? Message(owner, aliasOf);
        return ownerName + Word(name.Substring(dot + 1));
    }

    /// <summary><c>GONE_BY_OPERATOR</c> becomes <c>GoneByOperator</c>.</summary>
    public static string EnumMember(string name) =>
        name.Any(char.IsLower)
            ? name
            : string.Concat(name.Split('_').Select(part => Pascal(part.ToLowerInvariant())));

    /// <summary>The length of the prefix that all names share, up to its last underscore.</summary>
    public static int CommonPrefixLength(IReadOnlyList<string> names)
    {
        if (names.Count < 2)
        {
            return 0;
        }

        // The common prefix must leave at least one character of each name.
        var lengthMax = names.Min(name => name.Length) - 1;
        var prefixLength = 0;
        for (var i = 0; i < lengthMax; i++)
        {
            var character = names[0][i];
            if (names.Any(name => name[i] != character))
            {
                break;
            }

            if (character == '_')
            {
                prefixLength = i + 1;
            }
        }

        return prefixLength;
    }

    /// <summary>
    /// <c>HTTPCheckInfo</c> becomes <c>HttpCheckInfo</c> and <c>FrameworkID</c>
    /// <c>FrameworkId</c>; two capitals before a word stay, as in <c>IPAddress</c>.
    /// </summary>
    private static string Word(string name) => Regex.Replace(
        name,
        $"{AcronymBeforeWord}|{AcronymAtEnd}",
        acronym => acronym.Value[0] + acronym.Value.Substring(1).ToLowerInvariant());
}
