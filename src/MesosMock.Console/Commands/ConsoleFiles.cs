using System.Text;
using MesosMock.Client.Files;

namespace MesosMock.Console.Commands;

/// <summary>Writes the files that a user asks for, and shows the result.</summary>
internal static class ConsoleFiles
{
    public static void Write(Intent.Write write, ConsoleApp app)
    {
        try
        {
            var place = Path.GetFullPath(write.Path);
            if (!write.Replaces && Path.Exists(place))
            {
                app.AskToReplace(write, place);
                return;
            }

            var kind = write.Replaces ? OutputKind.Any : OutputKind.Empty;
            UserFile.Write(place, kind, Encoding.UTF8.GetBytes(write.Text));
            app.CompleteWrite(write, place);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or ArgumentException or NotSupportedException)
        {
            // Only report the write error, since the user can choose another file.
            app.Context.Refuse($"{write.Path} cannot be written: {UserFile.CauseOf(error)}");
        }
    }

    public static void Export(ScenarioSource source, ConsoleOptions options, ConsoleApp app)
    {
        var (scenario, problem) = options.Export(source);
        try
        {
            var place = Path.GetFullPath(source.Path);
            if (Path.Exists(place))
            {
                problem = $"{source.Path} exists; choose another name";
            }
            else if (!Directory.Exists(Path.GetDirectoryName(place)))
            {
                problem = "there is no such directory";
            }

            if (scenario is not null && problem.Length == 0)
            {
                UserFile.Write(place, OutputKind.Empty, Encoding.UTF8.GetBytes(scenario.Text));
                app.Context.Verdicts.MarkExported(source);
                ScenarioExport.Complete(scenario, place, app.Context);
                return;
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or ArgumentException or NotSupportedException)
        {
            // Only report the write error, since the user can choose another file.
            problem = $"{source.Path} cannot be written: {UserFile.CauseOf(error)}";
        }

        app.Context.Refuse(problem);
    }
}
