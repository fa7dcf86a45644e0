namespace MesosMock.Tests.Actions;

/// <summary>Words that a shell has split are joined into one line again.</summary>
public sealed class ActionRequestTests
{
    [Theory]
    [InlineData("tasks kill task:web-1", "tasks", "kill", "task:web-1")]
    [InlineData("tasks kill task:\"Job with spaces\"", "tasks", "kill", "task:Job with spaces")]
    [InlineData("tasks kill task:\"a b\",c", "tasks", "kill", "task:a b,c")]
    [InlineData("tasks kill task:name=\"a b\"", "tasks", "kill", "task:name=a b")]
    [InlineData("tasks kill task(a b)", "tasks", "kill", "task(a b)")]
    [InlineData("tasks force x --message=\"a b=c\"", "tasks", "force", "x", "--message=a b=c")]
    [InlineData("tasks force x \"a b=c\"", "tasks", "force", "x", "a b=c")]
    [InlineData(
        "tasks force x --message=\"error(5) came again\"",
        "tasks", "force", "x", "--message=error(5) came again")]
    [InlineData(
        "tasks force x --message=\"5\"\" disk full\"",
        "tasks", "force", "x", "--message=5\" disk full")]
    public void An_argument_with_spaces_stays_one_argument_in_an_action_line(
        string expected, params string[] words) =>
        Assert.Equal(expected, ActionRequest.ToLine(words));
}
