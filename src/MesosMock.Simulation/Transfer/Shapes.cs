using System.Collections.Immutable;
using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Transfer;

/// <summary>All types of objects that snapshots share and send only once. A new type needs a new
/// number.</summary>
internal static class Shapes
{
    /// <summary>The snapshot format's object types by number; null for unused numbers. Each type
    /// registers itself here, so this field must be initialized first.</summary>
    public static readonly Shape?[] ByNumber = new Shape?[byte.MaxValue + 1];

    public static readonly Shape<ClusterSnapshot> Snapshot = new(1, ClusterSnapshot.Copy);

    public static readonly Shape<ClusterView> Cluster =
        new(2, (codec, view) => new ClusterView(codec, view));

    public static readonly Shape<FrameworkView> Framework =
        new(3, (codec, view) => new FrameworkView(codec, view));

    public static readonly Shape<AgentView> Agent =
        new(4, (codec, view) => new AgentView(codec, view));

    public static readonly Shape<TaskView> Task =
        new(5, (codec, view) => new TaskView(codec, view));

    public static readonly Shape<OfferView> Offer =
        new(6, (codec, view) => new OfferView(codec, view));

    public static readonly Shape<ExecutorView> Executor =
        new(7, (codec, view) => new ExecutorView(codec, view));

    public static readonly Shape<OperationView> Operation =
        new(8, (codec, view) => new OperationView(codec, view));

    public static readonly Shape<InverseOfferView> InverseOffer =
        new(9, (codec, view) => new InverseOfferView(codec, view));

    public static readonly Shape<string> Name =
        new(10, (codec, one) => codec.Text(one));

    public static readonly Shape<TaskInfo> TaskInfo = OfMessage<TaskInfo>(11);

    public static readonly Shape<AgentInfo> AgentInfo = OfMessage<AgentInfo>(12);

    public static readonly Shape<FrameworkInfo> FrameworkInfo = OfMessage<FrameworkInfo>(13);

    public static readonly Shape<ExecutorInfo> ExecutorInfo = OfMessage<ExecutorInfo>(14);

    public static readonly Shape<ClusterOptions> Options = new(15, OptionsJson.Of);

    public static readonly Shape<TaskStateOptions> TaskState = new(16, OptionsJson.Of);

    public static readonly Shape<AgentEmulationOptions> AgentEmulation = new(17, OptionsJson.Of);

    public static readonly Shape<RoleSettings> Settings = new(18, RecordCopies.Of);

    public static readonly Shape<Selector> Selector = new(19, RecordCopies.Of);

    public static readonly Shape<ImmutableHashSet<(FrameworkId Framework, string Name)>>
        ReplacementTasks = new(20, RecordCopies.Of);

    public static readonly Shape<FrameworkView[]> Frameworks = PageOf(21, Framework);

    public static readonly Shape<AgentView[]> Agents = PageOf(22, Agent);

    public static readonly Shape<TaskView[]> Tasks = PageOf(23, Task);

    public static readonly Shape<OfferView[]> Offers = PageOf(24, Offer);

    public static readonly Shape<ExecutorView[]> Executors = PageOf(25, Executor);

    public static readonly Shape<OperationView[]> Operations = PageOf(26, Operation);

    public static readonly Shape<InverseOfferView[]> InverseOffers = PageOf(27, InverseOffer);

    public static readonly Shape<string[]> Names = PageOf(28, Name);

    public static readonly Shape<FrameworkWait> Wait = new(29, RecordCopies.Of);

    public static readonly Shape<FrameworkWait[]> Waits = PageOf(30, Wait);

    public static readonly Shape<HeldMessageView> HeldMessage = new(31, TrafficCopies.Of);

    public static readonly Shape<HeldMessageView[]> HeldMessages = PageOf(32, HeldMessage);

    public static readonly Shape<Finding> Finding = new(33, RecordCopies.Of);

    public static readonly Shape<LintView> Lint = new(34, RecordCopies.Of);

    public static readonly Shape<ActionStory> Story = new(35, StoryCopies.Of);

    public static readonly Shape<SchedulerView> Scheduler = new(36, SchedulerCopies.Of);

    public static readonly Shape<BreakView> Breaks = new(37, TrafficCopies.CopyBreaks);

    public static readonly Shape<EndedOfferView> EndedOffer = new(38, OfferCopies.CopyEndedOffer);

    public static readonly Shape<Lane> Lane = new(39, TimelineCopies.CopyLane);

    private static Shape<T> OfMessage<T>(byte number)
        where T : class, IWireMessage<T> => new(number, (codec, one) => codec.Message(one));

    private static Shape<T[]> PageOf<T>(byte number, Shape<T> shape)
        where T : class => new(number, (codec, page) => codec.Page(shape, page));
}

/// <summary>How one type of shared snapshot object is serialized for a remote console.</summary>
internal abstract class Shape
{
    protected Shape(byte number)
    {
        Invariant.Holds(Shapes.ByNumber[number] is null);
        Shapes.ByNumber[number] = this;
        Number = number;
    }

    /// <summary>The object type's number in the snapshot format; never reused for another
    /// type.</summary>
    public byte Number { get; }

    /// <summary>Visits the properties of an object; creates one when reading.</summary>
    public abstract object Walk(ViewCodec codec, object? source);
}

/// <summary>How one type of shared snapshot object is serialized for a remote console.</summary>
/// <param name="number">The shape's number in the format; never reused for another type.</param>
/// <param name="copy">Visits the object's properties.</param>
internal sealed class Shape<T>(byte number, Copy<T> copy) : Shape(number)
    where T : class
{
    public override object Walk(ViewCodec codec, object? source) => copy(codec, (T?)source);
}

/// <summary>Names of properties in a readable form.</summary>
internal static partial class PropertyNames
{
    /// <summary>Extracts a property's name from the C# expression that gives its value.</summary>
    /// <param name="expression">For example <c>source?.TaskEnds</c>.</param>
    /// <returns>For example <c>task ends</c>; empty if there is no property.</returns>
    public static string Of(string expression)
    {
        var property = AfterSource().Match(expression).Groups[1].Value;
        return JsonNamingPolicy.SnakeCaseLower.ConvertName(property).Replace('_', ' ');
    }

    // Matches the first word after "source": Id in "source?.Id.Value".
    [GeneratedRegex("source[^A-Za-z]*([A-Za-z]+)")]
    private static partial Regex AfterSource();
}
