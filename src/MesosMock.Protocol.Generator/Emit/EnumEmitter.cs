namespace MesosMock.Protocol.Generator.Emit;

/// <summary>Generates one C# enum, and the table of its names and numbers on the wire.</summary>
internal static class EnumEmitter
{
    public static void Emit(CodeWriter code, WireEnum wireEnum)
    {
        var type = wireEnum.TypeName;
        Docs.Type(code, wireEnum);
        code.Open($"internal enum {type}");
        foreach (var member in wireEnum.Members)
        {
            var sentence = member.Doc.Length > 0 ? member.Doc + " " : "";
            Docs.Element(code, "summary", $"{sentence}<c>{member.Name}</c> on the wire.");
            code.Line($"{member.MemberName} = {member.Number},").Line();
        }

        code.Close().Line();

        code.Line($"/// <summary>The wire names of <see cref=\"{type}\"/>.</summary>")
            .Open($"internal static class {wireEnum.CodecName}")
            .Line($"public static readonly EnumCodec<{type}> Table = new(")
            .Line($"    \"{wireEnum.Package.Name}.{wireEnum.Name}\",")
            .Line("    [")
            .Lines(wireEnum.Members.Select(
                member => $"        (\"{member.Name}\", {member.Number}),"))
            .Line("    ]);")
            .Close();
    }
}
