using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Limits of the lists whose cost grows faster than their length: each task or conversion copies
/// what is left of an agent's resources, and each task of a group looks at the others. Differs from
/// Mesos, which has no such limits. Validation returns an error text, or null.
/// </summary>
internal static class CallLimits
{
    public const string CutMark = "... (cut by the mock)";

    /// <summary>The most characters that the error messages for one call may repeat, summed over
    /// all refused tasks or operations.</summary>
    public const int RepeatedTextMax = 10_000_000;

    private const int CutLengthMin = 500;
    private const int ConvertedMax = 2_000;
    private const int GroupTasksMax = 2_000;
    private const int LaunchResourcesMax = 50_000;
    private const int CopiedValuesMax = 25_000_000;

    /// <summary>Checks the operations of an ACCEPT against the mock's size limits.</summary>
    public static string? Validate(Repeated<OfferOperation> operations)
    {
        var size = default(Size);
        foreach (var operation in operations)
        {
            size.Add(operation);
        }

        return size.Validate();
    }

    /// <summary>Checks the resources of an operator's call against the mock's size
    /// limits.</summary>
    public static string? Validate(Protocol.V1.Master.Call call)
    {
        var size = default(Size);
        size.AddConverted(call.ReserveResources?.Source);
        size.AddConverted(call.ReserveResources?.Resources);
        size.AddConverted(call.UnreserveResources?.Resources);
        size.AddConverted(call.CreateVolumes?.Volumes);
        size.AddConverted(call.DestroyVolumes?.Volumes);
        return size.Validate();
    }

    /// <summary>Truncates a long error message that is repeated in the status updates of many
    /// tasks.</summary>
    public static string Cut(string message, int copies)
    {
        var lengthMax = Math.Max(CutLengthMin, RepeatedTextMax / Math.Max(copies, 1));
        if (message.Length <= lengthMax)
        {
            return message;
        }

        var end = char.IsLowSurrogate(message[lengthMax]) ? lengthMax - 1 : lengthMax;
        return $"{message[..end]}{CutMark}";
    }

    private struct Size
    {
        private long _converted;
        private long _tasks;
        private long _groupTasks;
        private long _largestLaunch;

        // The number of ranges and set items in the call's resources.
        private long _values;

        public readonly string? Validate() =>
            Check(_converted, ConvertedMax, "resources in the reservations and volumes of a call")
            ?? Check(_groupTasks, GroupTasksMax, "tasks in the task groups of a call")
            ?? Check(_largestLaunch, LaunchResourcesMax, "resources of a task or a task group")
            ?? Check(
                (_tasks + _converted) * _values,
                CopiedValuesMax,
                "for the tasks and reservations of a call times its ranges and set items");

        public void Add(OfferOperation operation)
        {
            AddConverted(operation.Reserve?.Source);
            AddConverted(operation.Reserve?.Resources);
            AddConverted(operation.Unreserve?.Resources);
            AddConverted(operation.Create?.Volumes);
            AddConverted(operation.Destroy?.Volumes);
            if (operation is { GrowVolume: not null } or { ShrinkVolume: not null })
            {
                _converted++;
            }

            foreach (var task in operation.Launch?.TaskInfos ?? [])
            {
                _largestLaunch = Math.Max(_largestLaunch, AddTask(task));
            }

            if (operation.LaunchGroup is { } group)
            {
                AddGroup(group);
            }
        }

        public void AddConverted(Repeated<Resource>? resources) =>
            _converted += AddValues(resources ?? []);

        private static string? Check(long count, int max, string what) =>
            count > max ? $"The mock's limit is {max} {what}, but this call has {count}" : null;

        private void AddGroup(OfferOperationLaunchGroup group)
        {
            var resources = AddValues(group.Executor.Resources);
            foreach (var task in group.TaskGroup.Tasks)
            {
                resources += AddTask(task);
            }

            _groupTasks += group.TaskGroup.Tasks.Count;
            _largestLaunch = Math.Max(_largestLaunch, resources);
        }

        /// <returns>The number of resources.</returns>
        private int AddTask(TaskInfo task)
        {
            _tasks++;
            return AddValues(task.Resources) + AddValues(task.Executor?.Resources ?? []);
        }

        /// <returns>The number of resources.</returns>
        private int AddValues(Repeated<Resource> resources)
        {
            foreach (var resource in resources)
            {
                _values += (resource.Ranges?.Range.Count ?? 0) + (resource.Set?.Item.Count ?? 0);
            }

            return resources.Count;
        }
    }
}
