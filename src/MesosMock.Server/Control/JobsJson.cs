using System.Text.Json;
using MesosMock.Protocol.V1;

namespace MesosMock.Server.Control;

/// <summary>Writes the account of jobs, alike for the control API and for reports.</summary>
internal static class JobsJson
{
    public const string Member = "jobs";

    /// <summary>Writes the member <c>jobs</c>, which is null without an account.</summary>
    public static void Write(JobsView? jobs, Utf8JsonWriter json)
    {
        if (jobs is null)
        {
            json.WriteNull(Member);
            return;
        }

        json.WriteStartObject(Member);
        json.WriteString("text"u8, JobsText.Of(jobs));
        json.WriteBoolean("alike"u8, jobs.AreAlike);
        WriteCount("finished", jobs.Finished);
        WriteCount("retried", jobs.Retried);
        WriteCount("lost", jobs.Lost);
        WriteCount("twice", jobs.Twice);
        WriteCount("waiting", jobs.Waiting);
        json.WriteStartObject("tasks"u8);
        json.WriteNumber("live"u8, jobs.RunningTasks);
        json.WriteNumber("finished"u8, jobs.FinishedTasks);
        json.WriteNumber("failed"u8, jobs.FailedTasks);
        json.WriteNumber("killed"u8, jobs.KilledTasks);
        json.WriteEndObject();
        json.WriteObjects("listed", jobs.Listed, job => Write(job, json));
        json.WriteEndObject();

        void WriteCount(string name, long count) =>
            json.WriteNumberOrNull(name, jobs.AreAlike ? null : count);
    }

    private static void Write(JobView job, Utf8JsonWriter json)
    {
        json.WriteString("name"u8, job.Name);
        json.WriteString("state"u8, JournalJson.NameOf(job.Fate));
        json.WriteNumber("failures"u8, job.Failures);
        json.WriteString("text"u8, JobsText.Of(job));
        json.WriteObjects("launches", job.Launches, launch => Write(launch, json));
    }

    private static void Write(JobLaunchView launch, Utf8JsonWriter json)
    {
        json.WriteString("task_id"u8, launch.Task);
        json.WriteString("agent"u8, launch.Agent is "" ? null : launch.Agent);
        json.WriteString(
            "state"u8, launch.State is { } state ? EnumNames<TaskState>.Name(state) : null);
        json.WriteString("launched_at"u8, JournalJson.TimeOf(launch.At));
        json.WriteString("ended_at"u8, launch.EndedAt is { } end ? JournalJson.TimeOf(end) : null);
        json.WriteString("text"u8, JobsText.Of(launch));
    }
}
