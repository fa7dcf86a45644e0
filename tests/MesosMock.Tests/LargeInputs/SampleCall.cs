using System.Text.Json.Nodes;

namespace MesosMock.Tests.LargeInputs;

/// <summary>A sample call that passes validation, so that its repeated fields are actually
/// processed.</summary>
/// <param name="Api">The last word of the call's protobuf package.</param>
/// <param name="Name">The field that holds the call's body.</param>
/// <param name="Json">The call's body, with single quotes.</param>
/// <param name="Lists">A pattern for the paths of the lists that are made long.</param>
/// <param name="Variant">What distinguishes this sample from others for the same lists.</param>
internal sealed record SampleCall(
    string Api, string Name, string Json, string Lists = "", string Variant = "")
{
    public static readonly string[] Apis = ["scheduler", "master", "executor", "agent"];

    private const string Agent = "'agent_id':{'value':'M-S0'}";
    private const string Amount = "'type':'SCALAR','scalar':{'value':32}";
    private const string Cpus = "{'name':'cpus'," + Amount + "}";
    private const string Named = "{'name':'x#'," + Amount + "}";
    private const string Revocable = "{'name':'x#','revocable':{}," + Amount + "}," + Cpus;
    private const string Names = "{'name':'names','type':'SET','set':{'item':['x#']}}";
    private const string Command = "'command':{'value':'x'}";

    private const string Port =
        "{'name':'ports','type':'RANGES','ranges':{'range':[{'begin':'#','end':'#'}]}}";

    private const string Reserved = "{'name':'cpus'," + Amount + ",'reservations':["
        + "{'type':'DYNAMIC','role':'web','labels':{'labels':[{'key':'x#'}]}}]}";

    private const string Volume = "{'name':'disk'," + Amount
        + ",'reservations':[{'type':'STATIC','role':'web'}],"
        + "'disk':{'persistence':{'id':'x#'},'volume':{'mode':'RW','container_path':'x#'}}}";

    private const string Executor = "'executor':{'executor_id':{'value':'x#'}," + Command + "}";

    private const string Framework = "'user':'user','name':'demo','roles':['x#'],"
        + "'capabilities':[{'type':'MULTI_ROLE'}]";

    private const string Guarantees =
        "'quota_configs':[{'role':'x#','guarantees':{'x#':{'value':1}}}]";

    private const string Status = "{'task_id':{'value':'t'},'state':'TASK_RUNNING',"
        + "'source':'SOURCE_EXECUTOR','uuid':'#KFT6KXnXD5ebFXyw=='}";

    private static readonly SampleCall[] Written =
    [
        new("scheduler", "subscribe", "{'framework_info':{" + Framework + "}}"),
        new("scheduler", "update_framework",
            "{'framework_info':{'id':{'value':'M-0000'}," + Framework + "}}"),
        Launch(Cpus, Command, @"^(?!.*\.(executor|launch_group|(un)?reserve|create|destroy)\.)"),
        Launch(Cpus, Executor, @"task_infos($|\.executor)", "executors"),
        Launch(Port, Command, @"task_infos(\.resources(\.ranges.range)?)?$", "ports"),
        Launch(Names, Command, @"task_infos\.resources(\.set.item)?$", "sets"),
        Launch(Named, Command, @"task_infos(\.resources)?$", "names"),
        Launch(Revocable, Command, @"task_infos\.resources$", "revocable"),
        Launch(Volume, Command, @"task_infos\.resources$", "volumes"),
        Group(Cpus, "x#", "operations$|launch_group", "groups"),
        Group(Cpus, "one", "operations$", "one executor"),
        Group(Port, "x#", "tasks$", "ports"),
        Group(Named, "x#", "tasks$", "names"),
        .. Conversions("reserve", "resources", Reserved),
        .. Conversions("unreserve", "resources", Reserved),
        .. Conversions("create", "volumes", Volume),
        .. Conversions("destroy", "volumes", Volume),
        new("master", "update_quota", "{'force':true,'quota_configs':[{'role':'x#'}]}"),
        new("master", "update_quota", "{" + Guarantees + "}", "configs$", "names"),
        new("master", "update_quota", "{'force':true," + Guarantees + "}", "configs$", "forced"),
        new("master", "set_quota", "{'quota_request':{'force':true,'role':'web'}}"),
        new("executor", "update", "{'status':" + Status + "}"),
    ];

    /// <summary>The sample calls above, plus a call with only the required fields for every other
    /// call type.</summary>
    public static IEnumerable<SampleCall> All => Written.Concat(
        from api in Apis
        from body in CallOf(api).Fields
        where !Written.Any(sample => sample.Api == api && sample.Name == body.Name)
        select new SampleCall(api, body.Name, "null"));

    public FieldDescriptor Body => CallOf(Api).Fields.Single(body => body.Name == Name);

    public static MessageDescriptor CallOf(string api) =>
        Protocol.WireType.All.Single(type => type.Name == $"mesos.v1.{api}.Call").Descriptor;

    /// <summary>Creates a protobuf message as JSON, with the optional fields that validation
    /// demands.</summary>
    public static JsonNode CreateMessage(string name) => Read(name.Split('.')[^1] switch
    {
        "Resource" => Named,
        "TaskStatus" => Status,
        "MachineID" => "{'hostname':'x#'}",
        "Window" => "{'machine_ids':[{'hostname':'x#'}]}",
        "WeightInfo" => "{'role':'x#'}",
        "Variable" => "{'value':'x'}",
        "Volume" => "{'host_path':'/x#'}",
        "NetworkInfo" => "{'name':'x#'}",
        "CheckInfo" => "{'type':'COMMAND'}",
        "CommandInfo" => "{'value':'x'}",
        "ResourceQuantities" => "{'quantities':{'x#':{'value':1}}}",
        "RoleConstraints" => "{'groups':[" + CreateMessage("Group") + "]}",
        "Group" => "{'attribute_constraints':[{'selector':{'pseudoattribute_type':'HOSTNAME'},"
            + "'predicate':{'text_not_matches':{'regex':'x#.*'}}}]}",
        _ => "{}",
    });

    public JsonNode Parse() => Read(
        $"{{'type':'{Name.ToUpperInvariant()}','{Name}':{Json},"
        + (Api == "scheduler" ? "" : "'framework_id':{'value':'M-0000'},")
        + "'executor_id':{'value':'x'}}");

    private static JsonNode Read(string json) =>
        JsonNode.Parse(json.Replace('\'', '"'))!; // always an object

    private static string TaskOf(string resource, string runner) =>
        $"{{'name':'x#','task_id':{{'value':'x#'}},{Agent},{runner},'resources':[{resource}]}}";

    private static SampleCall Launch(
        string resource, string runner, string lists, string variant = "") =>
        Accept("launch", $"'task_infos':[{TaskOf(resource, runner)}]", lists, variant);

    private static SampleCall Group(string resource, string id, string lists, string variant)
    {
        var needs = $"{Cpus},{Cpus.Replace("cpus", "mem")},{Cpus.Replace("cpus", "disk")}";
        var body = "'executor':{'type':'DEFAULT','framework_id':{'value':'M-0000'},"
            + $"'executor_id':{{'value':'{id}'}},'resources':[{needs}]}},"
            + $"'task_group':{{'tasks':[{TaskOf(resource, Command)}]}}";
        return Accept("launch_group", body, lists, variant);
    }

    private static SampleCall[] Conversions(string name, string list, string resource) =>
    [
        Accept(name, $"'{list}':[{resource}]", $@"operations$|\.{name}\.", name),
        new("master", $"{name}_{list}", $"{{{Agent},'{list}':[{resource}]}}"),
    ];

    private static SampleCall Accept(string name, string body, string lists, string variant)
    {
        var operation = $"{{'type':'{name.ToUpperInvariant()}','{name}':{{{body}}}}}";
        var json = $"{{'offer_ids':[{{'value':'M-O0'}}],'operations':[{operation}]}}";
        return new("scheduler", "accept", json, lists, variant);
    }
}
