using System.CommandLine;
using MesosMock.Server.ZooKeeper;

namespace MesosMock.CommandLine;

/// <summary>The option <c>--zk</c> of the commands that test a framework.</summary>
internal sealed class ZooKeeperOption
{
    public const string Missing = $"{FrameworkPlan.ZooKeeperPlaceholder} needs {Name} URL";

    public const string PasswordAdvice =
        "replace *** with the password, or give the URL as file://FILE";

    private const string Name = "--zk";

    private readonly Option<string?> _option = TextOptions.Create(
        Name, "URL", "A ZooKeeper, as in zk://localhost:2181/mesos, for a framework that is "
            + "given {zk}.");

    public void AddTo(Command command) => command.Add(_option);

    /// <summary>The <c>zk://</c> or <c>file://</c> URL; null without the option.</summary>
    public string? GivenIn(ParseResult line) => line.GetValue(_option);

    /// <param name="line">The command line.</param>
    /// <param name="problem">Why the value cannot be used; null if it can.</param>
    /// <returns>The <c>zk://</c> URL; null without the option, or after a problem.</returns>
    public string? Read(ParseResult line, out string? problem)
    {
        problem = null;
        if (GivenIn(line) is not { } text)
        {
            return null;
        }

        if (text.StartsWith(NamedFile.Scheme, StringComparison.Ordinal))
        {
            var flag = new FlagValue("master.zk", Name, text, IsNumber: false);
            var loaded = ConfigurationLoader.Load(path: null, [flag]);
            problem = loaded.Problems is [var first, ..] ? first : null;
            return loaded.Settings?.Server.ZooKeeper;
        }

        if (!ZooKeeperUrl.TryParse(text, out var url, out var mistake))
        {
            problem = $"{Name}: {mistake}";
        }
        else if (url.IsMasked)
        {
            problem = $"{Name}: {PasswordAdvice}";
        }

        return problem is null ? text : null;
    }
}
