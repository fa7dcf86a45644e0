using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace MesosMock.CommandLine;

/// <summary>Checks everything that the mock needs to start, for <c>doctor</c>.</summary>
/// <param name="readVariable">Reads an environment variable.</param>
internal sealed class DoctorChecks(Func<string, string?> readVariable)
{
    /// <summary>The open file limit that a mock with many frameworks may need.</summary>
    private const int FilesWanted = 4096;

    /// <summary>Runs all checks of <c>doctor</c>.</summary>
    /// <param name="loaded">The loaded configuration.</param>
    /// <param name="file">The configuration file; null if there is none.</param>
    public IReadOnlyList<DoctorFinding> Examine(LoadedConfiguration loaded, string? file) =>
        [
            DoctorFinding.Ok("program", ProgramBuild.Text),
            DoctorFinding.Ok("runtime", RuntimeInformation.FrameworkDescription),
            DoctorFinding.Ok(
                "system",
                $"{RuntimeInformation.OSDescription} ({RuntimeInformation.OSArchitecture})"),
            .. ExamineConfiguration(loaded, file),
            .. ExaminePorts(loaded.Settings?.Server),
            .. ExamineAccess(),
            .. ExamineProxy(loaded.Settings),
            ExamineFiles(),
            .. new TerminalChecks(readVariable).Examine(),
        ];

    private static DoctorFinding[] ExamineConfiguration(
        LoadedConfiguration loaded, string? file)
    {
        var startProblems = loaded.Settings is null
            ? []
            : StartChecks.FindProblems(loaded.Settings);
        var problems = loaded.Problems.Concat(startProblems)
            .Select(line => DoctorFinding.Problem("config", line));
        var warnings = loaded.Warnings.Select(line => DoctorFinding.Warn("config", line));
        DoctorFinding[] found = [.. problems, .. warnings];
        if (found.Length > 0)
        {
            return found;
        }

        var text = file is null ? "no file, only defaults" : $"{file} is valid";
        return [DoctorFinding.Ok("config", text)];
    }

    private static IEnumerable<DoctorFinding> ExaminePorts(MasterServerOptions? server)
    {
        if (server is null)
        {
            yield break;
        }

        yield return ExaminePort("port", server.Address, server.Port, "--port");
        foreach (var port in server.Cluster.FollowerPorts)
        {
            yield return ExaminePort("master port", server.Address, port, "[master] ports");
        }

        var controlPort = server.ControlPort ?? server.Port;
        if (server.IsControlEnabled && controlPort != server.Port)
        {
            var ip = server.ControlAddress ?? server.Address;
            yield return ExaminePort("control port", ip, controlPort, "[control] port");
        }
    }

    /// <summary>Checks the environment variables of ctl and console. A mistake there does not keep
    /// the mock from starting.</summary>
    private static IEnumerable<DoctorFinding> ExamineAccess() =>
        AccessFlags.Read(valueOf: _ => null, isInsecure: false).FindProblems()
            .Select(problem => DoctorFinding.Warn("ctl, console", problem));

    private IEnumerable<DoctorFinding> ExamineProxy(Settings? settings)
    {
        var warnings = settings is null ? [] : Announcement.DescribeProxy(settings, readVariable);
        return warnings.Select(warning => DoctorFinding.Warn("proxy", warning));
    }

    private static DoctorFinding ExaminePort(string subject, IPAddress ip, int port, string key)
    {
        try
        {
            using var socket = new Socket(
                ip.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(ip, port));
            return DoctorFinding.Ok(
                subject, port == 0 ? $"{ip}: any free port" : $"{ip}:{port} is free");
        }
        catch (SocketException error)
        {
            return DoctorFinding.Problem(
                subject,
                $"{ip}:{port}: {error.Message}; choose another with {key}; 0 picks a free one");
        }
    }

    private static DoctorFinding ExamineFiles()
    {
        if (!File.Exists(AddressSpace.Limits))
        {
            return DoctorFinding.Ok("open files", "unknown limit on this system");
        }

        var word = AddressSpace.SoftLimit(File.ReadLines(AddressSpace.Limits), "Max open files");
        if (int.TryParse(word, CultureInfo.InvariantCulture, out var limit) && limit < FilesWanted)
        {
            return DoctorFinding.Warn(
                "open files",
                $"{limit}; streams and calls need one each; raise it with ulimit -n 65536");
        }

        return DoctorFinding.Ok("open files", word ?? "no limit");
    }
}

/// <summary>Checks the terminal for the console. Problems here never prevent a run.</summary>
/// <param name="readVariable">Reads an environment variable.</param>
internal sealed class TerminalChecks(Func<string, string?> readVariable)
{
    private const int WidthWanted = 80;
    private const int HeightWanted = 24;

    /// <summary>Checks terminal type, colours, size and characters.</summary>
    public IReadOnlyList<DoctorFinding> Examine()
    {
        if (TerminalCapabilities.FindProblem(readVariable("TERM")) is { } reason)
        {
            return
            [
                DoctorFinding.Warn(
                    "terminal",
                    $"{reason}: runs are headless; the console needs a terminal, "
                        + "such as TERM=xterm-256color"),
            ];
        }

        return
        [
            DoctorFinding.Ok("terminal", $"TERM={readVariable("TERM")}"),
            ExamineColors(),
            ExamineSize(),
            ExamineCharacters(),
        ];
    }

    private DoctorFinding ExamineColors() => TerminalCapabilities.ColorsOf(readVariable) switch
    {
        ColorDepth.Mono => DoctorFinding.Warn(
            "colours", "none; if the terminal supports them, set TERM=xterm-256color"),
        ColorDepth.Ansi16 => DoctorFinding.Warn(
            "colours", "16; if the terminal supports more, set TERM=xterm-256color"),
        ColorDepth.Indexed256 => DoctorFinding.Ok("colours", "256"),
        _ => DoctorFinding.Ok("colours", "24 bit"),
    };

    private static DoctorFinding ExamineSize()
    {
        var width = System.Console.WindowWidth;
        var height = System.Console.WindowHeight;
        if (!OperatingSystem.IsWindows())
        {
            System.Console.Write(TerminalModes.ApplicationKeysOff);
        }

        if (width >= WidthWanted && height >= HeightWanted)
        {
            return DoctorFinding.Ok("size", $"{width}x{height}");
        }

        return DoctorFinding.Warn(
            "size",
            $"{width}x{height}; the console is easier to read from "
                + $"{WidthWanted}x{HeightWanted}: make the window larger");
    }

    private DoctorFinding ExamineCharacters()
    {
        if (TerminalCapabilities.IsLinuxConsole(readVariable))
        {
            return DoctorFinding.Ok("characters", "ASCII, since the Linux console lacks symbols");
        }

        return TerminalCapabilities.IsAscii(readVariable)
            ? DoctorFinding.Warn("characters", "ASCII only; set LANG=C.UTF-8 for lines and graphs")
            : DoctorFinding.Ok("characters", "UTF-8");
    }
}

internal sealed record DoctorFinding(Diagnosis Diagnosis, string Subject, string Text)
{
    public static DoctorFinding Ok(string subject, string text) => new(Diagnosis.Ok, subject, text);

    public static DoctorFinding Warn(string subject, string text) =>
        new(Diagnosis.Warn, subject, text);

    public static DoctorFinding Problem(string subject, string text) =>
        new(Diagnosis.Problem, subject, text);
}

internal enum Diagnosis
{
    Ok,

    /// <summary>A <c>doctor</c> result: the mock can run, but with restrictions.</summary>
    Warn,

    /// <summary>A <c>doctor</c> result: the mock cannot start.</summary>
    Problem,
}
