using System.CommandLine;

namespace MesosMock.CommandLine;

/// <summary><c>mesosmock doctor</c>, which checks whether the mock can run in this
/// environment.</summary>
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
                var diagnosis = finding.Diagnosis.ToString().ToLowerInvariant();
                var text = finding.Text.ReplaceLineEndings("\\n");
                context.Output.WriteLine(
                    $"{diagnosis,-DiagnosisWidth} {finding.Subject,-SubjectWidth} {text}");
            }

            if (loaded.Settings is null)
            {
                return ExitCodes.Usage;
            }

            var hasProblem = findings.Any(finding => finding.Diagnosis == Diagnosis.Problem);
            return hasProblem ? ExitCodes.Refused : ExitCodes.Good;
        });
        return command;
    }
}
