package io.gavel.chaos.simulation;

/** What is counted: faults that were made, and states that they led to. A run that never got there proves nothing. */
public enum CoverageEvent
{
    INGRESS_LOST("message to the venue lost"),
    INGRESS_TWICE("message to the venue came twice"),
    INGRESS_REORDERED("message overtaken before it was sequenced"),
    INGRESS_LATE("message to the venue late by up to seconds"),
    INGRESS_IGNORED("message to a node that did not lead, or of no session"),
    SEND_REFUSED("client's send refused by back pressure"),
    EGRESS_REFUSED("leader's message to a client dropped"),
    EGRESS_TWICE("message to a client came twice"),
    EGRESS_LATE("message to a client late"),
    LEADER_KILLED("leader killed"),
    FOLLOWER_KILLED("follower killed"),
    TWO_KILLED("two nodes killed at once"),
    ALL_KILLED("all nodes killed"),
    LEADER_DEPOSED("leader deposed, alive"),
    KILLED_CATCHING_UP("node killed while it caught up"),
    REPLICA_PAUSED("replica paused"),
    CLOCK_FORWARD("clock jumped forward"),
    CLOCK_BACK("clock jumped back"),
    LOG_TIME_WENT_BACK("time of a log entry before that of its predecessor"),
    ENTRIES_LOST("uncommitted entry lost with its leader"),
    ENTRIES_INHERITED("uncommitted entry committed by the next leader"),
    SNAPSHOT_WRITTEN("snapshot written"),
    SNAPSHOT_INTERRUPTED("node killed while it wrote a snapshot"),
    SNAPSHOT_LOADED("replica started from a snapshot"),
    OLDER_SNAPSHOT_LOADED("replica started from an older snapshot"),
    STARTED_FROM_LOG("replica started from the beginning of the log"),
    TORN_SNAPSHOT_REFUSED("torn snapshot refused"),
    SESSION_DROPPED("session dropped by the client's side"),
    SESSION_TIMED_OUT("session closed by time-out through the log"),
    SESSIONS_CLOSED_BY_RESTART("session closed by the restart of all nodes"),
    NEW_LEADER_MISSED("client missed the news of a new leader"),
    OPEN_SESSION_LOST("session opened that its client never heard of"),
    BROKER_CRASHED("broker crashed and came back with its last report"),
    BROKER_CRASHED_IN_LISTENER("broker crashed before it kept a report"),
    TAKEN_OVER("connection taken over by a second process"),
    CLIENT_FENCED("client fenced off"),
    UNKNOWN_MADE("command unknown after a crash or a take-over"),
    RESOLVED_EXECUTED("unknown command resolved: executed"),
    RESOLVED_NOT_EXECUTED("unknown command resolved: not executed"),
    JOURNAL_KILLED("broker killed while its journal was written"),
    JOURNAL_LEFT_OUT("command whose call was cut short and that the journal does not have"),
    RECOVERED_EXECUTED("command of a dead process told from its journal: executed"),
    RECOVERED_NOT_EXECUTED("command of a dead process told from its journal: not executed"),
    RECOVERED_AGAIN("command told again, as a process died over it"),
    REPORT_AGAIN("report delivered again, as a process died over it"),
    RESUMED("resume executed"),
    REPORTS_SENT_AGAIN("resume that sent missed reports again"),
    COMMAND_EXECUTED("command executed"),
    COMMAND_REPEATED("repeated command not executed again"),
    COMMAND_GAP("command ahead of its sequence refused"),
    COMMAND_FENCED("command of a fenced session refused"),
    COMMAND_NOT_RESUMED("command before the resume refused"),
    COMMAND_ANSWERED("command answered"),
    QUERY_ANSWERED("query answered"),
    TRADED("trade"),
    AUCTION_UNCROSSED("auction uncrossed"),
    STOP_TRIGGERED("stop order triggered"),
    TRADE_BUSTED("trade busted"),
    PAYMENT_CHANGED("deposit or withdrawal made or changed"),
    MASS_CANCELED("order cancelled by a mass cancel"),
    DISCONNECT_CANCELED("order cancelled by cancel on disconnect"),
    DEAD_MAN_CANCELED("order cancelled by the dead man's timer"),
    TIMER_FIRED("timer fired through the log"),
    TIMER_CANCEL_LATE("timer cancelled too late for the cluster"),
    TIMER_STALE("timer fired that was not wanted any more"),
    STATE_COMPARED("state hash of a replica compared"),
    STATE_HASHED("hash of the state logged by the operator"),

    // From here on those of a venue with shards.
    SHARD_MESSAGE("message executed by a shard"),
    SHARD_ANSWER("command answered through the router"),
    SHARD_MESSAGE_LOST("message lost"),
    SHARD_MESSAGE_TWICE("message doubled"),
    SHARD_MESSAGE_LATE("message late"),
    SHARD_LINK_CUT("client cut off from a shard"),
    SHARD_DOWN("shard without a leader"),
    SHARD_RESTARTED("shard restarted from a snapshot, and compared with a replica"),
    SHARD_RESTORED("other shard restored"),
    SHARD_0_RESTORED("shard 0 restored"),
    SHARD_RESTORED_TOGETHER("shard restored while one was not reconciled"),
    SHARD_BETTER_COPY("shard restored from a better copy than the time before"),
    SHARD_ADDED_LATE("shard added during faults"),
    SHARD_ADD_CANCELLED("adding of a shard taken back"),
    COURIER_KILLED("courier killed"),
    FUNDS_SENT("funds sent"),
    FUNDS_NEEDED("order answered by NEEDS_FUNDS"),
    DEBT_MADE("debt made by a restore or a reversal"),
    DEBT_PAID("debt paid"),
    ASSET_MOVED("asset moved with its holders"),
    SHARD_TRADE("side of a trade"),
    SHARD_BUST("trade busted"),
    SHARD_ENTITLEMENT("holder reached by a split or a dividend"),
    DEPOSIT_REVERSED("credited deposit reversed"),
    WITHDRAWAL_COMPLETED("withdrawal completed"),
    WITHDRAWAL_MADE_AGAIN("withdrawal made again after a restore had lost it"),
    PAYMENT_FUNDS_NEEDED("payment answered by NEEDS_FUNDS"),
    REBATE_PAID("rebate paid"),
    /** @deprecated the simulation does not count it, as the comparison with one engine is a test of its own. */
    @Deprecated
    TWIN_COMPARED("command compared with one engine"),
    PLACE_COMPARED("place in the one sequence compared with a naive merge");

    private final String text;

    CoverageEvent(final String text)
    {
        this.text = text;
    }

    /** What happened: in words. */
    public String text()
    {
        return text;
    }
}
