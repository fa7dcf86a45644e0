using System.Collections.Immutable;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;

namespace MesosMock.Snapshots.Transfer;

/// <summary>All types of objects that snapshots share and send only once.</summary>
internal static class Shapes
{
    /// <summary>The snapshot format's object types by number. Each type registers itself here, so
    /// this field must be initialized first.</summary>
    public static readonly List<Shape> ByNumber = [];

    public static readonly Shape<ClusterSnapshot> Snapshot = new(ClusterSnapshot.Copy);

    public static readonly Shape<ObservedView> Observed = new(ViewCopies.CopyObserved);

    public static readonly Shape<ClusterView> Cluster = new(ViewCopies.CopyCluster);

    public static readonly Shape<FrameworkView> Framework = new(ViewCopies.CopyFramework);

    public static readonly Shape<AgentView> Agent = new(ViewCopies.CopyAgent);

    public static readonly Shape<TaskView> Task = new(ViewCopies.CopyTask);

    public static readonly Shape<OfferView> Offer = new(ViewCopies.CopyOffer);

    public static readonly Shape<ExecutorView> Executor = new(ViewCopies.CopyExecutor);

    public static readonly Shape<OperationView> Operation = new(ViewCopies.CopyOperation);

    public static readonly Shape<InverseOfferView> InverseOffer = new(ViewCopies.CopyInverseOffer);

    public static readonly Shape<string> Name = new((codec, one) => codec.Text(one));

    public static readonly Shape<TaskInfo> TaskInfo = OfMessage<TaskInfo>();

    public static readonly Shape<AgentInfo> AgentInfo = OfMessage<AgentInfo>();

    public static readonly Shape<FrameworkInfo> FrameworkInfo = OfMessage<FrameworkInfo>();

    public static readonly Shape<ExecutorInfo> ExecutorInfo = OfMessage<ExecutorInfo>();

    public static readonly Shape<ClusterOptions> Options = new(OptionsJson.Of);

    public static readonly Shape<TaskStateOptions> TaskState = new(OptionsJson.Of);

    public static readonly Shape<AgentEmulationOptions> AgentEmulation = new(OptionsJson.Of);

    public static readonly Shape<RoleSettings> Settings = new(RecordCopies.Of);

    public static readonly Shape<Selector> Selector = new(RecordCopies.Of);

    public static readonly Shape<ImmutableHashSet<(FrameworkId Framework, string Name)>>
        ReplacementTasks = new(RecordCopies.Of);

    public static readonly Shape<FrameworkView[]> Frameworks = PageOf(Framework);

    public static readonly Shape<AgentView[]> Agents = PageOf(Agent);

    public static readonly Shape<TaskView[]> Tasks = PageOf(Task);

    public static readonly Shape<OfferView[]> Offers = PageOf(Offer);

    public static readonly Shape<ExecutorView[]> Executors = PageOf(Executor);

    public static readonly Shape<OperationView[]> Operations = PageOf(Operation);

    public static readonly Shape<InverseOfferView[]> InverseOffers = PageOf(InverseOffer);

    public static readonly Shape<FrameworkWait> Wait = new(RecordCopies.Of);

    public static readonly Shape<FrameworkWait[]> Waits = PageOf(Wait);

    public static readonly Shape<HeldMessageView> HeldMessage = new(TrafficCopies.Of);

    public static readonly Shape<HeldMessageView[]> HeldMessages = PageOf(HeldMessage);

    public static readonly Shape<Finding> Finding = new(RecordCopies.Of);

    public static readonly Shape<LintView> Lint = new(RecordCopies.Of);

    public static readonly Shape<ActionStory> Story = new(StoryCopies.Of);

    public static readonly Shape<StoryExcerpt> Excerpt = new(StoryCopies.CopyExcerpt);

    public static readonly Shape<ActionLogView> ActionLog = new(StoryCopies.Of);

    public static readonly Shape<LoggedAction> Action = new(StoryCopies.Of);

    public static readonly Shape<SchedulerView> Scheduler = new(SchedulerCopies.Of);

    public static readonly Shape<BreakView> Breaks = new(TrafficCopies.CopyBreaks);

    public static readonly Shape<EndedOfferView> EndedOffer = new(OfferCopies.CopyEndedOffer);

    public static readonly Shape<Lane> Lane = new(TimelineCopies.CopyLane);

    private static Shape<T> OfMessage<T>()
        where T : class, IWireMessage<T> => new((codec, one) => codec.Message(one));

    private static Shape<T[]> PageOf<T>(Shape<T> shape)
        where T : class => new((codec, page) => codec.Page(shape, page));
}

/// <summary>How one type of shared snapshot object is serialized for a remote console.</summary>
internal abstract class Shape
{
    protected Shape()
    {
        Number = (byte)Shapes.ByNumber.Count;
        Shapes.ByNumber.Add(this);
    }

    /// <summary>The object type's number in the snapshot format.</summary>
    public byte Number { get; }

    /// <summary>Visits the properties of an object; creates one when reading.</summary>
    public abstract object Walk(ViewCodec codec, object? source);
}

/// <summary>How one type of shared snapshot object is serialized for a remote console.</summary>
/// <param name="copy">Visits the object's properties.</param>
internal sealed class Shape<T>(Copy<T> copy) : Shape
    where T : class
{
    public override object Walk(ViewCodec codec, object? source) => copy(codec, (T?)source);
}
