using MesosMock.Simulation.Resources;

namespace MesosMock.Configuration.Keys;

internal static class AuthorizationReader
{
    private const string Acls = "acls";

    public static MasterServerOptions Read(SectionReader section, MasterServerOptions server)
    {
        var cluster = server.Cluster;
        var acls = section.Read(
            Acls,
            cluster.Acls,
            OptionTypes.OptionalText("a path, JSON text, or \"\" for none", CheckPath));
        var role = OptionTypes.Text("a role", RoleValidation.Validate);
        return server with
        {
            Cluster = cluster with
            {
                Acls = acls is null ? null : ReadAcls(section, acls),
                Roles = section.Read(
                    "roles", cluster.Roles, OptionTypes.List(role, "roles such as [\"dev\"]")),
                AllowRootSubmissions = section.Read(
                    "root_submissions", cluster.AllowRootSubmissions, OptionTypes.Boolean),
            },
        };
    }

    private static string? CheckPath(string value) =>
        NamedFile.IsJson(value) ? null : OptionTypes.File.Text.Check(value);

    /// <returns>The JSON text; null after a problem.</returns>
    private static string? ReadAcls(SectionReader section, string value)
    {
        if (NamedFile.IsJson(value))
        {
            return Check(section, value, place: "line ");
        }

        var file = NamedFile.Read(section, Acls, value);
        return file is null ? null : Check(section, file.Text, place: $"{file.Path}:");
    }

    /// <returns>The text if its ACLs are valid; null after a problem.</returns>
    private static string? Check(SectionReader section, string text, string place)
    {
        var reader = new AclReader(text);
        foreach (var problem in reader.Problems.OrderBy(note => note.Line))
        {
            section.Problem(Acls, $"{place}{problem.Line}: {problem.Text}");
        }

        foreach (var warning in reader.Warnings.OrderBy(note => note.Line))
        {
            section.Warning(Acls, $"{place}{warning.Line}: {warning.Text}");
        }

        if (reader.Authorizer is { AgentPrincipal: null } rules
            && !rules.Allows(principal: null, AclAction.RegisterAgents))
        {
            section.Warning(
                Acls,
                "no agent may register, so there will be no offers; put this rule first in "
                + "register_agents: "
                + """{"principals": {"type": "ANY"}, "agents": {"type": "ANY"}}""");
        }

        var isValid = reader.Authorizer is not null;
        return isValid ? text : null;
    }
}
