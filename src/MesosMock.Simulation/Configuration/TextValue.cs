namespace MesosMock.Simulation.Configuration;

/// <summary>One item of the text form of resources or attributes.</summary>
/// <param name="Name">For example <c>cpus</c>.</param>
/// <param name="Kind">Which of the values below is filled.</param>
internal sealed record TextValue(string Name, TextValueKind Kind)
{
    /// <summary>Role of a statically reserved resource, as in <c>cpus(web):4</c>.</summary>
    /// <value>Default <c>*</c>: unreserved. Always <c>*</c> for attributes.</value>
    public string Role { get; init; } = "*";

    /// <summary>The numeric value of a scalar resource or attribute.</summary>
    public double Scalar { get; init; }

    /// <summary>The ranges, bounds included, in the order of the text.</summary>
    public IReadOnlyList<(ulong Begin, ulong End)> Ranges { get; init; } = [];

    /// <summary>The words of a set, in the order of the text.</summary>
    public IReadOnlyList<string> Set { get; init; } = [];

    /// <summary>The value of a text attribute.</summary>
    public string Text { get; init; } = "";
}

/// <summary>Kind of a value in the text form of resources and attributes.</summary>
internal enum TextValueKind
{
    /// <summary>A resource or attribute whose value is a number, as in <c>cpus:16</c>.</summary>
    Scalar,

    /// <summary>A resource or attribute whose value is ranges of whole numbers, as in
    /// <c>ports:[31000-32000]</c>.</summary>
    Ranges,

    /// <summary>A value that is a set of words, as in <c>disks:{a,b}</c>.</summary>
    Set,

    /// <summary>An attribute whose value is a word, as in <c>rack:r1</c>. Resources cannot have
    /// this kind.</summary>
    Text,
}
