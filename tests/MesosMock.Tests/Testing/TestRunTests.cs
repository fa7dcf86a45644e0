using System.Reflection.Emit;
using MesosMock.Testing;

namespace MesosMock.Tests.Testing;

/// <summary>Tests the rerun command that the test library prints for a failed test.</summary>
public sealed class TestRunTests
{
    /// <summary>NUnit and MSTest call a set-up method repeatedly by reflection, as this test
    /// does.</summary>
    [Fact]
    public void The_test_name_is_found_through_repeated_reflection_calls()
    {
        var setUp = new Func<string?>(TestRun.FindName).Method;

        for (var i = 0; i < 3; i++)
        {
            Assert.StartsWith($"{GetType().FullName}.The_test", (string?)setUp.Invoke(null, null));
        }
    }

    [Fact]
    public void The_name_of_the_running_test_is_found_behind_a_dynamic_method()
    {
        var stub = new DynamicMethod("Stub", typeof(string), [], restrictedSkipVisibility: true);
        var code = stub.GetILGenerator();
        code.Emit(OpCodes.Call, new Func<string?>(TestRun.FindName).Method);

        // An extra call afterwards prevents a tail call, which would remove this method's stack
        // frame.
        code.Emit(OpCodes.Call, new Func<string, string>(string.Intern).Method);
        code.Emit(OpCodes.Ret);

        Assert.EndsWith("behind_a_dynamic_method", stub.CreateDelegate<Func<string>>()());
    }
}
