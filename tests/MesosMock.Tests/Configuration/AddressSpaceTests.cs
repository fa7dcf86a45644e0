namespace MesosMock.Tests.Configuration;

public sealed class AddressSpaceTests
{
    [Fact]
    public void The_shared_dotnet_runtime_needs_more_address_space_than_the_native_build()
    {
        string[] limits = ["Max address space  2147483648  2147483648  bytes"];

        Assert.Null(AddressSpace.FindProblem(limits, jobs: 11, isNative: true));
        Assert.Contains("3040 MB", AddressSpace.FindProblem(limits, jobs: 11, isNative: false));
    }

    [Fact]
    public void The_required_virtual_address_space_grows_with_the_number_of_parallel_jobs()
    {
        string[] limits = ["Max address space  2147483648  unlimited  bytes"];

        Assert.Null(AddressSpace.FindProblem(limits, jobs: 11));
        Assert.Contains("needs 3400 MB", AddressSpace.FindProblem(limits, jobs: 100));
    }

    [Theory]
    [InlineData("Max address space         unlimited            unlimited            bytes", null)]
    [InlineData("Max address space         4294967296           unlimited            bytes", null)]
    [InlineData("Max address space         1024000000           unlimited  bytes", "976 MB")]
    [InlineData("Max open files            1024                 4096                 files", null)]
    public void A_virtual_address_space_limit_that_is_too_low_is_reported_at_startup(
        string line, string? expected)
    {
        var problem = AddressSpace.FindProblem(["Limit  Soft Limit  Hard Limit  Units", line]);

        Assert.Equal(expected is null, problem is null);
        Assert.Contains(expected ?? "", problem ?? "", StringComparison.Ordinal);
    }
}
