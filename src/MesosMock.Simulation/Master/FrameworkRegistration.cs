using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// How frameworks subscribe, fail over, disconnect and are removed (src/master/master.cpp,
/// Master::subscribe, _subscribe, failoverFramework, disconnect, removeFramework).
/// </summary>
internal sealed class FrameworkRegistration(Simulator simulator)
{
    // Longer failover timeouts are cut to this, which no simulation reaches.
    private const double FailoverSecondsMax = 1e11;

    /// <summary>Handles a SUBSCRIBE that already got a 200: a refusal is an ERROR event.</summary>
    public void Subscribe(string streamId, Call call)
    {
        if (!FaultInjector.Intercepts(simulator.Faults.Streams, streamId, call))
        {
            SubscribeWithoutFaults(streamId, call);
        }
    }

    public void SubscribeWithoutFaults(string streamId, Call call)
    {
        if (simulator.Masters.IsRecovering)
        {
            // The master failed after it accepted this SUBSCRIBE, so just end the stream.
            simulator.EndStream(streamId);
            return;
        }

        var subscribe = simulator.MissingCapabilities.Read(call.Subscribe!); // validated before
        var info = subscribe.FrameworkInfo;
        var id = string.IsNullOrEmpty(info.Id?.Value) ? null : info.Id;
        simulator.Metrics.Count(id is null
            ? MasterCounter.MessagesRegisterFramework
            : MasterCounter.MessagesReregisterFramework);

        var refusal = SubscriptionRules.Refuse(
            simulator, info, subscribe.SuppressedRoles, subscribe.OfferConstraints);
        if (refusal is null && !simulator.InternalStreams.Contains(streamId))
        {
            refusal = Caller.Of(info.Principal, simulator).RefuseRegistration(info);
        }

        if (refusal is not null)
        {
            Refuse(streamId, info, refusal);
        }
        else if (id is null)
        {
            Register(streamId, adopted: null, subscribe);
        }
        else
        {
            SubscribeWithId(streamId, id.Value, subscribe);
        }
    }

    /// <summary>Handles an UPDATE_FRAMEWORK call (src/master/master.cpp,
    /// Master::updateFramework).</summary>
    public CallReply Update(Framework framework, UpdateFrameworkCall call)
    {
        var info = call.FrameworkInfo;
        if (SubscriptionRules.RefuseInfo(simulator, info) is { } invalid)
        {
            return CallReply.BadRequest($"Supplied FrameworkInfo is not valid: {invalid.Message}");
        }

        if (FrameworkUpdateValidation.Validate(framework.Info, info) is { } forbidden)
        {
            return CallReply.BadRequest($"FrameworkInfo update is not valid: {forbidden}");
        }

        var refusal = SubscriptionRules.RefuseRoles(
            simulator, info, call.SuppressedRoles, call.OfferConstraints);
        if (refusal is not null)
        {
            return CallReply.BadRequest($"'UpdateFramework' call is not valid: {refusal.Message}");
        }

        if (Caller.Of(framework, simulator).RefuseRegistration(info) is { } unauthorized)
        {
            return CallReply.Forbidden(unauthorized.Message);
        }

        var hasChanged = !FrameworkUpdateValidation.AreSame(framework.Info, info);
        framework.Update(info);
        RoleSubscriptions.Apply(simulator, framework, call.SuppressedRoles, call.OfferConstraints);
        if (hasChanged)
        {
            simulator.OperatorStreams?.Publish(OperatorEvents.FrameworkUpdated(framework));
            simulator.StatusUpdateManager.ResendAll(framework);
        }

        return CallReply.Done;
    }

    /// <summary>
    /// A master recovers a framework that ran before it led: from an agent, or from the framework
    /// itself (src/master/master.cpp, Master::recoverFramework).
    /// </summary>
    /// <returns>The framework; null if the master knew it, or if there is none.</returns>
    /// <param name="id">The framework's id.</param>
    /// <param name="info">The FrameworkInfo that the framework sent; null if an agent reports the
    /// framework.</param>
    public Framework? Recover(FrameworkId id, FrameworkInfo? info = null)
    {
        if (simulator.FrameworkTable.Recover(id) is not { } framework)
        {
            return null;
        }

        framework.Update(info ?? framework.Info);
        simulator.OperatorStreams?.Publish(OperatorEvents.FrameworkAdded(framework));
        return framework;
    }

    public void OnStreamClosed(string streamId)
    {
        FaultInjector.OnStreamClosed(simulator.Faults.Streams, streamId);
        simulator.Faults.Shapes.Forget(streamId);

        // After a scheduler failover, the old stream belongs to no framework.
        if (simulator.FrameworkTable.FindByStream(streamId) is { } framework)
        {
            Disconnect(framework);
        }
    }

    public void Cut(Framework framework, StreamCut how)
    {
        if (framework.StreamId is { } stream)
        {
            simulator.Emit(new Effect.Cut(stream, how));
            OnStreamClosed(stream);
        }
    }

    /// <summary>Disconnects a framework when the master fails. The next master does not remove it,
    /// however long it stays disconnected (MESOS-4659).</summary>
    public void OnMasterFailed(Framework framework, StreamCut how)
    {
        if (framework.StreamId is { } stream && simulator.InternalStreams.Contains(stream))
        {
            // A framework that runs inside the simulator keeps its stream in a master failover, as
            // if it had reconnected at once.
            simulator.Offers.DiscardAll(framework);
            framework.RegisteredAt = simulator.Now;
            framework.ReregisteredAt = simulator.Now;
            return;
        }

        Cut(framework, how);
        StopWaitingFor(framework);
        framework.IsRecovered = true;
        framework.RegisteredAt = default;
        framework.ReregisteredAt = default;
    }

    /// <summary>Drops what a master failover loses of a framework: its ended tasks and its
    /// registration. The framework is recovered later if an agent runs it.</summary>
    public void ForgetRecord(Framework framework, bool runsOnAgent)
    {
        var endedTasks = framework.UnreachableTasks.Concat(framework.CompletedTasks)
            .Where(task => task.Stage != TaskStage.TemporarilyLost)
            .Where(task => !task.Agent.TasksLostByMaster.Contains(task))
            .ToArray();
        foreach (var task in endedTasks)
        {
            TaskTable.Forget(task);
        }

        if (framework.IsConnected)
        {
            return;
        }

        if (runsOnAgent)
        {
            simulator.FrameworkTable.Await(framework);
            return;
        }

        foreach (var subscription in framework.Roles)
        {
            simulator.Allocator.Remove(subscription);
        }

        simulator.FrameworkTable.Forget(framework);
    }

    public void CloseStream(Framework framework)
    {
        if (framework.StreamId is { } stream)
        {
            simulator.EndStream(stream);
            Disconnect(framework);
        }
    }

    /// <summary>Sends an ERROR to a connected framework and ends its stream.</summary>
    public void Fail(Framework framework, string message)
    {
        simulator.Send(framework, Error(message));
        CloseStream(framework);
    }

    public void StopWaitingFor(Framework framework) =>
        simulator.Timers.Cancel(framework.FailoverTimer);

    /// <summary>Removes a framework after its TEARDOWN, an operator's teardown, or its failover
    /// timeout.</summary>
    public void Remove(Framework framework)
    {
        if (framework.StreamId is { } stream)
        {
            simulator.EndStream(stream);
        }

        simulator.Messages.OnDisconnected(framework);
        StopWaitingFor(framework);
        simulator.Offers.DiscardAll(framework);
        foreach (var task in framework.Tasks.Concat(framework.UnreachableTasks).ToArray())
        {
            RemoveTask(framework, task);
        }

        simulator.Executors.ForgetAll(framework.Executors);
        simulator.Operations.DropAll(framework.Operations);
        simulator.Maintenance.InverseOffers.ClearFilters(framework);
        foreach (var subscription in framework.Roles)
        {
            simulator.Allocator.Remove(subscription);
        }

        framework.UnregisteredAt = simulator.Now;
        simulator.FrameworkTable.Complete(framework);
        simulator.Offers.History.OnRemoved(framework);
        simulator.Agents.CheckDrains();
        simulator.Note(
            framework, $"Removed framework {framework.Id.Value} ({framework.Info.Name})");
        simulator.OperatorStreams?.Publish(OperatorEvents.FrameworkRemoved(framework));
    }

    public void Refuse(string streamId, FrameworkInfo info, MasterRefusal refusal)
    {
        simulator.Warn($"Refusing subscription of framework '{info.Name}': {refusal.Message}");
        simulator.Observers.OnSubscribeInvalid(streamId, refusal.Kind);
        simulator.SendTo(streamId, Error(refusal.Message));
        simulator.EndStream(streamId);
    }

    private void SubscribeWithId(string streamId, FrameworkId id, SubscribeCall subscribe)
    {
        var info = subscribe.FrameworkInfo;
        if (simulator.FrameworkTable.TryFind(id, out var framework))
        {
            if (FrameworkUpdateValidation.ValidatePrincipal(framework.Info, info) is { } error)
            {
                Refuse(streamId, info, new MasterRefusal(RefusalKind.PrincipalChanged, error));
                return;
            }

            Resubscribe(framework, streamId, subscribe);
            return;
        }

        var recovered = Recover(id, info);
        if (recovered is null)
        {
            Register(streamId, id, subscribe);
        }
        else
        {
            Resubscribe(recovered, streamId, subscribe);
        }
    }

    private static Event Error(string message) =>
        new() { Type = EventType.Error, Error = new() { Message = message } };

    /// <summary>Generates a framework id, skipping ids that frameworks brought from an earlier
    /// master.</summary>
    private FrameworkId NewId()
    {
        while (true)
        {
            var id = simulator.Ids.NewFrameworkId();
            if (!simulator.FrameworkTable.Known.Contains(id)
                && !simulator.FrameworkTable.WasRemoved(id))
            {
                return id;
            }
        }
    }

    /// <summary>
    /// Registers a framework. One with an id that this master does not know is first added as
    /// recovered, and then connected (src/master/master.cpp, Master::_subscribe, recoverFramework).
    /// </summary>
    private void Register(string streamId, FrameworkId? adopted, SubscribeCall subscribe)
    {
        var id = adopted ?? NewId();
        var info = subscribe.FrameworkInfo with { Id = id };
        var framework = new Framework(id, info, registeredAt: default)
        {
            // Operators first see a framework with an earlier master's id as recovered, and without
            // registration times.
            IsRecovered = adopted is not null,
        };
        simulator.FrameworkTable.Add(framework);
        if (adopted is not null)
        {
            simulator.OperatorStreams?.Publish(OperatorEvents.FrameworkAdded(framework));
        }

        framework.IsRecovered = false;
        framework.RegisteredAt = simulator.Now;
        framework.ReregisteredAt = simulator.Now;

        Connect(framework, streamId);
        simulator.Note(framework, $"Subscribed framework {id.Value} ({framework.Info.Name})");
        simulator.OperatorStreams?.Publish(adopted is null
            ? OperatorEvents.FrameworkAdded(framework)
            : OperatorEvents.FrameworkUpdated(framework));

        RoleSubscriptions.Apply(
            simulator, framework, subscribe.SuppressedRoles, subscribe.OfferConstraints);
        simulator.Allocator.RunFor(framework);
    }

    /// <summary>
    /// A known framework resubscribes, or a second client takes its place: user and checkpoint
    /// stay, everything else is taken from this SUBSCRIBE.
    /// </summary>
    private void Resubscribe(Framework framework, string streamId, SubscribeCall subscribe)
    {
        var wasConnected = framework.IsConnected;
        framework.Update(FrameworkUpdateValidation.PreserveImmutableFields(
            framework.Info, subscribe.FrameworkInfo));

        // The framework's roles are updated first, so that offers of a dropped role are rescinded
        // on the old stream.
        RoleSubscriptions.Apply(
            simulator, framework, subscribe.SuppressedRoles, subscribe.OfferConstraints);
        if (framework.StreamId is { } oldStream)
        {
            simulator.Send(framework, Error(SubscriptionRules.FailedOver));
            simulator.EndStream(oldStream);
            simulator.Messages.OnDisconnected(framework);
            simulator.Offers.DiscardAll(framework);
        }

        framework.ReregisteredAt = simulator.Now;
        if (framework.IsRecovered)
        {
            framework.RegisteredAt = simulator.Now;
        }

        framework.IsRecovered = false;
        Connect(framework, streamId);
        var change = wasConnected ? "failed over" : "subscribed again";
        simulator.Note(
            framework, $"Framework {framework.Id.Value} ({framework.Info.Name}) {change}");
        simulator.OperatorStreams?.Publish(OperatorEvents.FrameworkUpdated(framework));
        simulator.StatusUpdateManager.ResendAll(framework);
        if (!wasConnected)
        {
            simulator.Allocator.RunFor(framework);
        }
    }

    private void Connect(Framework framework, string streamId)
    {
        simulator.FrameworkTable.Bind(framework, streamId);
        framework.IsPhantom = simulator.InternalStreams.Contains(streamId);
        framework.IsCopied = false;
        simulator.PendingStatuses.RemoveAll(framework.Tasks, framework.Operations);
        StopWaitingFor(framework);
        framework.Metrics.CountCall(CallType.Subscribe);
        simulator.Metrics.CountCall(CallType.Subscribe);
        FaultInjector.Opened(simulator.Faults.Streams, framework);
        simulator.Send(framework, new()
        {
            Type = EventType.Subscribed,
            Subscribed = new()
            {
                FrameworkId = framework.Id,
                HeartbeatIntervalSeconds = simulator.Options.HeartbeatInterval.TotalSeconds,
                MasterInfo = simulator.Master.Info,
            },
        });
        simulator.Send(framework, new() { Type = EventType.Heartbeat });
    }

    private void Disconnect(Framework framework)
    {
        simulator.Note(
            framework, $"Framework {framework.Id.Value} ({framework.Info.Name}) disconnected");
        foreach (var subscription in framework.Roles)
        {
            subscription.Slots.ClearFilters();
        }

        simulator.Maintenance.InverseOffers.ClearFilters(framework);

        // The rescinded offers count in the metrics, although the RESCINDs would go to a closed
        // stream.
        framework.Metrics.OffersRescinded += framework.Offers.Count;
        simulator.FrameworkTable.Unbind(framework);
        simulator.Messages.OnDisconnected(framework);
        framework.DisconnectedAt = simulator.Now;
        simulator.PendingStatuses.RemoveAll(framework.Tasks, framework.Operations);
        simulator.Offers.DiscardAll(framework);
        simulator.Allocator.Reconsider(framework);

        var timeout = framework.Info.FailoverTimeout;
        var seconds = timeout > 0 ? Math.Min(timeout, FailoverSecondsMax) : 0;
        var removeAt = simulator.Now + TimeSpan.FromSeconds(seconds);
        framework.FailoverTimer ??= new FailoverTimer(framework);
        simulator.Timers.Set(framework.FailoverTimer, removeAt);
    }

    private void RemoveTask(Framework framework, ClusterTask task)
    {
        var status = simulator.Statuses.FromMaster(
            task,
            TaskState.Killed,
            TaskStatusReason.FrameworkRemoved,
            $"Framework {framework.Id.Value} removed");
        simulator.TaskLifecycle.Stop(task);
        simulator.StatusUpdateManager.Drop(task);
        simulator.Tasks.Update(task, status, TaskState.Killed);
        simulator.Tasks.Complete(task);
    }
}

/// <summary>
/// Removes a framework that did not resubscribe (src/master/master.cpp,
/// Master::frameworkFailoverTimeout). A framework has only one such timer, set only while it is
/// disconnected, so that endless reconnecting does not fill the memory.
/// </summary>
internal sealed class FailoverTimer(Framework framework) : Timer
{
    public override void Fire(Simulator simulator)
    {
        var id = framework.Id.Value;
        simulator.Note(framework, $"Framework failover timeout, removing framework {id}");
        framework.HasTimedOut = true;
        simulator.Frameworks.Remove(framework);
    }
}
