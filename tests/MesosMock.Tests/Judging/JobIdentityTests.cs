namespace MesosMock.Tests.Judging;

/// <summary>Which launches belong to one job, and when jobs cannot be told apart.</summary>
public sealed class JobIdentityTests
{
    private const string Four = "launch a.1=a b.1=b c.1=c d.1=d";

    [Theory]
    [InlineData("x.1=a", 2)]
    [InlineData("x.1=x", 3)]
    public void A_retry_with_a_new_name_is_known_by_its_command(string next, int jobs) =>
        Assert.Equal(jobs, Play($"launch a.1=a b.1=b; fail a.1; launch {next}").Count);

    [Theory]
    [InlineData("a_r2", 2)]
    [InlineData("c_r1", 3)]
    public void A_retry_with_a_shared_name_is_known_by_the_beginning_of_its_id(string id, int jobs)
    {
        var account = Play($"launch job@a_r1=x job@b_r1=y; fail a_r1; launch job@{id}=z");

        Assert.Equal(jobs, account.Count);
    }

    [Theory]
    [InlineData("x.1=a", 4)]
    [InlineData("a.2=a", 5)]
    public void A_command_alone_identifies_a_running_job_only_after_a_retry_was_renamed(
        string retry, int jobs) =>
        Assert.Equal(jobs, Play($"{Four}; fail a.1; launch {retry}; launch y.1=b").Count);

    [Theory]
    [InlineData("convert", 3)]
    [InlineData("sleep\t5", 4)]
    public void Numbered_tasks_with_one_command_are_one_job_unless_they_only_sleep(
        string command, int jobs) =>
        Assert.Equal(jobs, Play($"launch 1=a 2=b 3={command} 4={command}").Count);

    [Theory]
    [InlineData("task-1@1 task-2@2", true)]
    [InlineData("map@1 sum@2", false)]
    public void Jobs_with_numbers_as_ids_are_alike_only_if_their_names_end_with_them(
        string tasks, bool areAlike) =>
        Assert.Equal(areAlike, Play($"launch {tasks}").AreAlike);

    [Theory]
    [InlineData("part.1 part.2", false)]
    [InlineData("part.1 part.2 part.3", true)]
    public void Among_distinct_jobs_it_takes_three_equal_tasks_to_make_a_stage(
        string tasks, bool areAlike) =>
        Assert.Equal(areAlike, Play($"{Four}; launch {tasks}").AreAlike);

    private static JobAccount Play(string script) =>
        new ScriptedRun("kind = 'queue'").Play(script).Jobs;
}
