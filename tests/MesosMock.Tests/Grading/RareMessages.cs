using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Grading;

/// <summary>A message from the master that the test framework ignores or crashes on, once an
/// injected failure has begun.</summary>
/// <param name="Message">A state, an event type or an <see cref="HttpAnswer"/>.</param>
/// <param name="Crashes">Whether the framework exits.</param>
internal sealed record Gap(object Message, bool Crashes = false);

internal sealed record HttpAnswer(int Status, bool IsToSubscribe);

/// <summary>How the test framework handles operations, inverse offers, and the states that it is
/// set to miss.</summary>
internal sealed partial class FlawedFramework
{
    // The framework has ignored the status of these operations, and so waits for another one.
    private readonly HashSet<OperationId?> _answered = [];
    private double _askForOperationsAt;

    private void HandleUnlessMissed(TaskStatusInfo status)
    {
        var slot = _slots.Find(slot => slot.Task == status.TaskId);
        var hasGap = Traits.OddWork is null || Traits.OddWork == slot?.Name;
        if (!hasGap || !Misses(status.State))
        {
            Handle(status);
        }
        else if (slot is not null)
        {
            slot.Due = Never;
        }
    }

    private void OnRareEvent(Event message)
    {
        if (message.UpdateOperationStatus is { } update)
        {
            OnOperation(update.Status);
        }
        else if (Traits.HasExtras && message.InverseOffers is { InverseOffers: var offers })
        {
            Send(CallType.AcceptInverseOffers, call => call with
            {
                AcceptInverseOffers =
                    new() { InverseOfferIds = [.. offers.Select(offer => offer.Id)] },
            });
        }
    }

    private void OnOperation(OperationStatus status)
    {
        var slot = _slots.Find(slot => slot.Operation == status.OperationId);
        var isOpen = status.State
            is OperationState.Pending or OperationState.Recovering or OperationState.Unreachable;
        if (Misses(status.State))
        {
            _answered.Add(status.OperationId);
        }
        else if (slot is not null && !isOpen)
        {
            slot.Operation = null;
            slot.IsReserved = status.State == OperationState.Finished;
            _reviveAt = 0;
            Save();
        }

        if (status is { Uuid: { } uuid, OperationId: { } id })
        {
            Send(CallType.AcknowledgeOperationStatus, call => call with
            {
                AcknowledgeOperationStatus =
                    new() { AgentId = status.AgentId, OperationId = id, Uuid = uuid.Value },
            });
        }
    }

    private void ReserveOrLaunch(WorkSlot slot, WireOffer offer)
    {
        if (Traits.Design != Design.Reserving || slot.IsReserved)
        {
            Launch(slot, offer);
            return;
        }

        _offers.Remove(offer);
        _askForOperationsAt = Now + AskAgain;
        slot.Operation = new($"reserve-{++_launches}");
        slot.Agent = offer.AgentId;
        Save();
        var reserve = new OfferOperation
        {
            Type = OfferOperationType.Reserve,
            Id = slot.Operation,
            Reserve = new() { Resources = [TaskDesign.Disk] },
        };
        var isAnswered = Send(CallType.Accept, call => call with
        {
            Accept = new() { OfferIds = [offer.Id], Operations = [reserve] },
        });
        if (!isAnswered)
        {
            Decline(offer);
        }
    }

    private void AskForOperations()
    {
        if (Now < _askForOperationsAt)
        {
            return;
        }

        _askForOperationsAt = Now + AskAgain;
        foreach (var slot in _slots)
        {
            if (slot.Operation is { } id && !_answered.Contains(id))
            {
                Send(CallType.ReconcileOperations, call => call with
                {
                    ReconcileOperations =
                        new() { Operations = [new() { OperationId = id, AgentId = slot.Agent }] },
                });
            }
        }
    }
}
