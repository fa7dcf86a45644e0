namespace MesosMock.Protocol.Descriptors;

// This file is compiled into the generator, too.

/// <summary>The kind of value that a field or a map holds.</summary>
internal enum FieldKind
{
    String,
    Bytes,
    Bool,
    Double,
    Int32,
    Int64,
    UInt32,
    UInt64,
    Enum,
    Message,
}

/// <summary>How often a field may occur.</summary>
internal enum FieldLabel
{
    /// <summary>The field occurs exactly once.</summary>
    Required,

    /// <summary>The field occurs at most once.</summary>
    Optional,

    /// <summary>The field occurs any number of times, in order.</summary>
    Repeated,

    /// <summary>The field is a map, with one entry for each string key.</summary>
    Map,
}
