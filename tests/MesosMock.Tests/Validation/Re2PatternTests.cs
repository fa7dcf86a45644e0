namespace MesosMock.Tests.Validation;

public sealed class Re2PatternTests
{
    [Theory]
    [InlineData("r[[:digit:]]+", "r12", "rd]")]
    [InlineData("[[:^alpha:]]", "1", "a")]
    [InlineData(@"\Qa.b\E+", "a.bb", "axb")]
    [InlineData(@"\pL\p{^Lu}", "Éa", "aÉ")]
    [InlineData(@"\w\d", "a1", "é1")]
    [InlineData("[a-z-[b]]", "b]", "a")]
    [InlineData("a$\n?", "a", "a\n")]
    [InlineData("(?i:a)b|c", "Ab", "AB")]
    [InlineData("(a*)*b{2,3}", "aabbb", "aabbbb")]
    [InlineData("a{,2}", "a{,2}", "aa")]
    [InlineData(@".\x{61}\141", "😀aa", "\naa")]
    public void An_offer_constraint_regex_matches_as_it_does_in_RE2(
        string pattern, string match, string other)
    {
        var compiled = new Re2Pattern(pattern);

        Assert.Equal((true, false), (compiled.IsMatch(match), compiled.IsMatch(other)));
    }

    [Theory]
    [InlineData("(?=a)", "invalid perl operator: (?=")]
    [InlineData(@"(a)\1", @"invalid escape sequence: \1")]
    [InlineData("a**", "bad repetition operator: **")]
    [InlineData("(?:(?:){20000}){40000}", "invalid repetition size: {20000}")]
    [InlineData("((a{1,20}){1,20}){1,20}", "invalid repetition size: {1,20}")]
    [InlineData(@"\p{Greek}", @"no Unicode scripts): \p{Greek}")]
    public void The_error_for_an_invalid_RE2_regex_names_the_offending_construct(
        string pattern, string error) =>
        Assert.EndsWith(error, Re2Pattern.Validate(pattern, sizeMax: 100));

    [Fact]
    public void The_memory_used_for_a_random_RE2_regex_is_bounded_by_its_length()
    {
        var tokens = @"a . * + ? | ( ) [ ] [a-z- [: :] (?i) (?: {9} {2,} \ \Q \E \p ^".Split(' ');
        var random = new Random(1);
        for (var run = 0; run < 2000; run++)
        {
            var part = string.Concat(random.GetItems(tokens, random.Next(1, 8)));
            var pattern = string.Concat(Enumerable.Repeat(part, run % 50 == 0 ? 5000 : 2));
            var before = GC.GetAllocatedBytesForCurrentThread();

            if (Re2Pattern.Validate(pattern, sizeMax: 100) is null)
            {
                new Re2Pattern(pattern).IsMatch("aaaaaaaa");
            }

            var bytes = GC.GetAllocatedBytesForCurrentThread() - before;
            Assert.True(bytes < 1_000_000 + (2000L * pattern.Length), $"{part}: {bytes}");
        }
    }
}
