using Xunit.Abstractions;

namespace MesosMock.TestSupport;

/// <summary>Marks a test class that takes a large part of its tier's time.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class LongTestsAttribute : Attribute;

/// <summary>Starts the classes with <see cref="LongTestsAttribute"/> first, so that none runs alone
/// at the end. TestProject.props names this class.</summary>
public sealed class LongTestsFirst : ITestCollectionOrderer
{
    public IEnumerable<ITestCollection> OrderTestCollections(
        IEnumerable<ITestCollection> testCollections) => testCollections.OrderByDescending(IsLong);

    // xunit ends the name of a class's own collection with the name of the class.
    private static bool IsLong(ITestCollection collection)
    {
        var type = collection.TestAssembly.Assembly.GetType(collection.DisplayName.Split(' ')[^1]);
        return type?.GetCustomAttributes(typeof(LongTestsAttribute)).Any() == true;
    }
}
