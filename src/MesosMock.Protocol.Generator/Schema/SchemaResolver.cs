namespace MesosMock.Protocol.Generator.Schema;

/// <summary>Names every type and resolves the type of every field, across all files.</summary>
internal sealed class SchemaResolver
{
    private const string RootPackage = "mesos.v1";

    private readonly Dictionary<string, WireType> types = new();

    /// <summary>Fills in the C# names and field types of the protobuf packages in place.</summary>
    public static void Resolve(IReadOnlyList<WirePackage> packages)
    {
        var resolver = new SchemaResolver();
        foreach (var package in packages)
        {
            resolver.Register(package);
        }

        // Iterate over a copy, because resolving a map field adds a type for its entries.
        var messages = packages.SelectMany(package => package.Types).OfType<WireMessage>().ToList();
        foreach (var message in messages)
        {
            foreach (var field in message.Fields)
            {
                resolver.ResolveField(message, field);
            }
        }
    }

    private void Register(WirePackage package)
    {
        foreach (var type in package.Types)
        {
            types.Add(package.Name + "." + type.Name, type);
        }

        // Messages first, since the name of a nested enum begins with that of its owner.
        var messages = package.Types.Where(type => type is not WireEnum);
        var enums = package.Types.Where(type => type is WireEnum);
        foreach (var type in messages.Concat(enums))
        {
            var hasAlias = type.TypeName.Length > 0;
            if (!hasAlias)
            {
                type.TypeName = type is WireEnum
                    ? Naming.Enum(type.Name, name => AliasOf(package, name))
                    : Naming.Message(type.Name, name => AliasOf(package, name));
            }
        }

        foreach (var wireEnum in package.Types.OfType<WireEnum>())
        {
            var names = wireEnum.Members.Select(member => member.Name).ToList();
            var prefixLength = Naming.CommonPrefixLength(names);
            foreach (var member in wireEnum.Members)
            {
                member.MemberName = Naming.EnumMember(member.Name.Substring(prefixLength));
            }
        }
    }

    private string? AliasOf(WirePackage package, string name)
    {
        var typeName = FindType(package.Name, name)?.TypeName;
        return string.IsNullOrEmpty(typeName) ? null : typeName;
    }

    private WireType? FindType(string package, string name) =>
        types.TryGetValue(package + "." + name, out var type) ? type : null;

    private void ResolveField(WireMessage owner, WireField field)
    {
        var type = FindType(owner.Package.Name, field.TypeName)
            ?? FindType(RootPackage, field.TypeName);
        if (Enum.TryParse(field.TypeName, ignoreCase: true, out FieldKind scalar))
        {
            field.Kind = scalar;
        }
        else if (type is not null)
        {
            field.Type = type;
            field.Kind = type is WireEnum ? FieldKind.Enum : FieldKind.Message;
        }
        else
        {
            throw new SchemaException(
                owner.Package.Name, field.Line, $"no type is called '{field.TypeName}'");
        }

        if (field.Label == FieldLabel.Map)
        {
            field.Type = MakeEntry(owner, field);
            field.Kind = FieldKind.Message;
        }
    }

    /// <summary>protobuf sends each entry of a map as a nested message: key 1, value 2.</summary>
    private static WireMessage MakeEntry(WireMessage owner, WireField field)
    {
        var entry = new WireMessage
        {
            Name = owner.Name + "." + field.PropertyName + "Entry",
            Package = owner.Package,
            TypeName = owner.TypeName + field.PropertyName + "Entry",
            IsValue = true,
            IsMapEntry = true,
            Doc = $"One entry of <c>{owner.Name}.{field.Name}</c>.",
        };
        entry.Fields.Add(new WireField
        {
            Name = "key",
            PropertyName = "Key",
            Number = 1,
            Label = FieldLabel.Required,
            Kind = FieldKind.String,
            Doc = "The entry's key, once per map.",
        });
        entry.Fields.Add(new WireField
        {
            Name = "value",
            PropertyName = "Value",
            Number = 2,
            Label = FieldLabel.Required,
            Kind = field.Kind,
            Type = field.Type,
            Doc = "The entry's value.",
        });
        owner.Package.Types.Add(entry);
        return entry;
    }
}
