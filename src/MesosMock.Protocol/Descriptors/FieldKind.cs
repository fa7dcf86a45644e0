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
    /// <summary>Exactly once.</summary>
    Required,

    /// <summary>At most once.</summary>
    Optional,

    /// <summary>Any number of times, in order.</summary>
    Repeated,

    /// <summary>Any number of times, once per key; the key is a string.</summary>
    Map,
}
