namespace MesosMock.Console.Data;

/// <summary>Orders names as people do: <c>web-2</c> before <c>web-10</c>. The numeric ordering of
/// .NET needs ICU, which the program does without.</summary>
internal static class NameOrder
{
    public static int Compare(string left, string right)
    {
        var same = left.AsSpan().CommonPrefixLength(right);
        var isInNumber = same > 0 && char.IsAsciiDigit(left[same - 1]);
        var leftDigits = CountDigits(left.AsSpan(same));
        var rightDigits = CountDigits(right.AsSpan(same));
        var areNumbers = isInNumber || (leftDigits > 0 && rightDigits > 0);
        return areNumbers && leftDigits != rightDigits
            ? leftDigits - rightDigits
            : left.AsSpan(same).SequenceCompareTo(right.AsSpan(same));
    }

    private static int CountDigits(ReadOnlySpan<char> text)
    {
        var end = text.IndexOfAnyExceptInRange('0', '9');
        return end < 0 ? text.Length : end;
    }
}
