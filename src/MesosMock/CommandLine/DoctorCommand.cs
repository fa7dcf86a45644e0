using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary>The command that checks the environment of a run.</summary>
internal static class DoctorCommand
{
    private const int DiagnosisWidth = 8;
    private const int SubjectWidth = 13;

    public static Command Create(CommandContext context, RunOptions options)
    {
        var command = new Command(
            "doctor", "Check everything that a run needs, and suggest what to change.");
        options.AddTo(command);
        command.SetAction(result =>
        {
            var loaded = options.Load(result);
            var findings = new DoctorChecks(Environment.GetEnvironmentVariable)
                .Examine(loaded, options.FileOf(result));
            foreach (var finding in findings)
            {
                context.Output.WriteLine(
                    $"{$"{finding.Diagnosis}".ToLowerInvariant(),-DiagnosisWidth} "
                    + $"{finding.Subject,-SubjectWidth} "
                    + finding.Text.ReplaceLineEndings("\\n"));
            }

            return loaded.Settings is null ? ExitCodes.Usage
                : findings.Any(finding => finding.Diagnosis == Diagnosis.Problem)
                    ? ExitCodes.Refused
                : ExitCodes.Good;
        });
        return command;
    }
}
