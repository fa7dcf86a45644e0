using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The processes of the masters, and each master's view of the election. Candidates form a
/// queue, and the first one leads (src/zookeeper/contender.cpp and detector.cpp).</summary>
internal sealed class MasterGroup
{
    private readonly Simulator _simulator;
    private readonly MasterProcess[] _all;
    private readonly List<MasterProcess> _succession;

    // The leader that failed, while the next one is not elected yet.
    private MasterProcess? _failedLeader;
    private bool _isFailureUnnoticed;
    private Instant _electedAt;

    public MasterGroup(Simulator simulator)
    {
        _simulator = simulator;
        int[] ports = [simulator.Options.Port, .. simulator.Options.FollowerPorts];
        _all = [.. ports.Select((port, index) => new MasterProcess(index + 1, port, simulator))];
        _succession = [.. _all];
        _electedAt = simulator.Now;
    }

    public IReadOnlyList<MasterProcess> All => _all;

    /// <summary>The master that leads, or will when the election is over.</summary>
    public MasterProcess Leader => _succession[0];

    /// <summary>The followers that can be elected, the next one first.</summary>
    public IEnumerable<MasterProcess> Candidates =>
        _succession.Skip(1).Where(master => !master.IsLost);

    /// <summary>The number of active faults that block leader election, so that no master knows a
    /// leader.</summary>
    public int OutagesOfElection { get; set; }

    /// <summary>The leader's process ends, and the next candidate will be elected.</summary>
    /// <param name="wanted">The number of the next leader, if that is a candidate.</param>
    /// <param name="isUnnoticed">Whether followers redirect to the old leader until the
    /// election.</param>
    public void Fail(int wanted, bool isUnnoticed)
    {
        var oldLeader = Leader;
        var successor = FindSuccessor(wanted) ?? oldLeader;
        _succession.Remove(oldLeader);
        oldLeader.IsDown = true;
        if (successor.IsDown)
        {
            Restart(successor);
        }

        MoveToFront(successor);

        // No election is needed if the failed leader is its own successor.
        _failedLeader = successor == oldLeader ? null : oldLeader;
        _isFailureUnnoticed = isUnnoticed;
        _electedAt = _simulator.Now;
    }

    /// <summary>Ends the election, if one is under way.</summary>
    public void Elect()
    {
        if (_failedLeader is not null)
        {
            _failedLeader = null;
            _electedAt = _simulator.Now;
            Leader.Note("is elected");
        }
    }

    /// <summary>Restarts a master that is down, with a new id, at the end of the queue of
    /// candidates.</summary>
    public void Restart(MasterProcess master)
    {
        if (!master.IsDown)
        {
            return;
        }

        if (master == _failedLeader)
        {
            Elect();
        }

        master.Start();
        _succession.Add(master);
        if (_all.Length > 1)
        {
            master.Note("starts again");
        }
    }

    public MasterView View(bool isRecovering) => new(Leader.Info, Leader.StartedAt, _electedAt)
    {
        All = [.. _all.Select(master => StatusOf(master, isRecovering))],
    };

    /// <summary>The master to lead next; null if no other one can.</summary>
    private MasterProcess? FindSuccessor(int wanted)
    {
        var wantedCandidate = Candidates.FirstOrDefault(master => master.Number == wanted);
        var nextInLine = Candidates.FirstOrDefault();
        var restartable = _all.FirstOrDefault(master => master.IsDown && !master.IsLost);
        return wantedCandidate ?? nextInLine ?? restartable;
    }

    private void MoveToFront(MasterProcess master)
    {
        _succession.Remove(master);
        _succession.Insert(0, master);
    }

    /// <summary>A master's state, and the master that it believes to be the leader, if
    /// any.</summary>
    private (MasterState State, MasterProcess? Leader) FindStateAndLeader(
        MasterProcess master, bool isRecovering)
    {
        if (master.Deposed is not null)
        {
            return (MasterState.Deposed, master);
        }

        if (master.IsDown)
        {
            return (MasterState.Down, null);
        }

        if (OutagesOfElection > 0)
        {
            return (MasterState.Following, null);
        }

        if (master.IsLost)
        {
            return (MasterState.Following, master.OldLeader);
        }

        if (_failedLeader is not null)
        {
            return (MasterState.Following, _isFailureUnnoticed ? _failedLeader : null);
        }

        if (master != Leader)
        {
            return (MasterState.Following, Leader);
        }

        return (isRecovering ? MasterState.Recovering : MasterState.Leading, master);
    }

    private MasterStatus StatusOf(MasterProcess master, bool isRecovering)
    {
        var (state, leader) = FindStateAndLeader(master, isRecovering);

        // A dead leader stays first in the election queue until its ZooKeeper session has expired.
        var line = _failedLeader is null ? _succession : [_failedLeader, .. _succession];
        var index = line.IndexOf(master);
        int? place = index < 0 ? null : index;
        return new MasterStatus(master.Number, master.Info, state, leader?.Number, place);
    }
}

internal sealed class MasterProcess
{
    private readonly Simulator _simulator;
    private readonly int _port;

    public MasterProcess(int number, int port, Simulator simulator)
    {
        Number = number;
        _port = port;
        _simulator = simulator;
        StartedAt = simulator.Now;
        Info = Describe();
    }

    public int Number { get; }

    public MasterInfo Info { get; private set; }

    public Instant StartedAt { get; private set; }

    /// <summary>How often the master was started again.</summary>
    public int Restarts { get; private set; }

    /// <summary>
    /// Whether the master has lost the leadership, and was not started again yet.
    /// </summary>
    public bool IsDown { get; set; }

    /// <summary>The state that this master keeps in a split brain; null outside one.</summary>
    public DeposedMaster? Deposed { get; set; }

    /// <summary>Whether the master no longer learns the results of elections.</summary>
    public bool IsLost { get; set; }

    /// <summary>The last leader that a master knew before it stopped learning of elections; null
    /// for none.</summary>
    public MasterProcess? OldLeader { get; set; }

    public void Start()
    {
        Deposed?.End();
        Restarts++;
        Info = Describe();
        StartedAt = _simulator.Now;
        IsDown = false;
        Deposed = null;
    }

    /// <summary>Logs what happens to this master.</summary>
    public void Note(string words)
    {
        var name = _simulator.Options.FollowerPorts.Count == 0
            ? Info.Id
            : $"{Number} (port {_port})";
        _simulator.Emit(
            new Effect.Note(NoteLevel.Information, $"Master {name} {words}") { IsOfMaster = true });
    }

    private MasterInfo Describe()
    {
        var subject = (ulong)(Number - 1) + _simulator.Options.MasterIdOffset;
        var id = _simulator.Random.UuidText("master", subject, Restarts);
        return MasterInfos.Of(_simulator.Options, id, _port);
    }
}
