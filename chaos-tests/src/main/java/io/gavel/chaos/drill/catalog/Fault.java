package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.fault.BridgedNetwork;
import io.gavel.chaos.fault.PoweredDisk;
import io.gavel.chaos.fault.SlowSyncs;
import io.gavel.chaos.fault.WallClock;
import java.util.Optional;

/** What the drill {@code mixed} can make go wrong. {@link FaultyVenue} begins and mends each. */
enum Fault
{
    KILL("kill -9", Part.PROCESS, Effect.DEAD),
    PAUSE("a pause", Part.PROCESS, Effect.UNABLE),
    /** So long that the node ends when it goes on. */
    LONG_PAUSE("a long pause", Part.PROCESS, Effect.UNABLE),
    CUT("a cut both ways", Part.LINK, Effect.UNABLE),
    /** Clients and gateways still reach the node. */
    CUT_FROM_PEERS("a cut from the other nodes", Part.LINK, Effect.UNABLE),
    CUT_OUT("a cut of outgoing packets", Part.LINK, Effect.UNABLE),
    CUT_IN("a cut of incoming packets", Part.LINK, Effect.UNABLE),
    FULL_DISK("a full disk", Part.DISK, Effect.DEAD),
    POWER_CUT("a power cut", Part.DISK, Effect.DEAD),
    /** The node is killed, and comes back without any data. */
    BLANK_DISK("a lost disk", Part.DATA, Effect.DEAD),
    STALLED_DISK("3 s a sync", Part.SYNCS, Effect.UNABLE),
    SLOW_DISKS("120 ms a sync", Part.SYNCS, Effect.NONE),
    LOST_PACKETS("a loss of 2 % of the packets", Part.PACKETS, Effect.NONE),
    LATE_PACKETS("a delay of packets by 3 to 5 ms", Part.PACKETS, Effect.NONE),
    CLOCK_AHEAD("a clock that is a minute ahead", Part.CLOCK, Effect.NONE),
    CLOCK_BEHIND("a clock that is a minute behind", Part.CLOCK, Effect.NONE),
    KILLED_READERS("kill -9 of the market data gateway and the reporter", Part.READERS, Effect.NONE);

    /** What a fault takes hold of. A part of a node has one fault at a time, so that each can be mended alone. */
    enum Part
    {
        PROCESS, LINK, DISK, DATA, SYNCS, PACKETS, CLOCK, READERS
    }

    /** What becomes of a node while the fault lasts. */
    enum Effect
    {
        /** It has to go on working. */
        NONE,
        /** It does not count towards a majority that works. */
        UNABLE,
        /** The same, and nobody starts its process. */
        DEAD
    }

    final String text;
    final Part part;
    final Effect effect;

    Fault(final String text, final Part part, final Effect effect)
    {
        this.text = text;
        this.part = part;
        this.effect = effect;
    }

    /** Whether it never strikes one node alone. */
    boolean isOfWholeVenue()
    {
        return this == SLOW_DISKS || part == Part.PACKETS || part == Part.READERS;
    }

    /** Whether a node may end by itself for it. Aeron ends one whose threads have stood still for ten seconds. */
    boolean mayEndNode()
    {
        return this == PAUSE || this == LONG_PAUSE || this == STALLED_DISK || this == FULL_DISK;
    }

    /** Why this machine can't make it: a sentence, or nothing. */
    Optional<String> unavailable()
    {
        return switch (part)
        {
            case LINK -> BridgedNetwork.unavailable();
            case DISK -> PoweredDisk.unavailable();
            case SYNCS -> SlowSyncs.unavailable();
            case CLOCK -> WallClock.unavailable();
            case PROCESS, DATA, PACKETS, READERS -> Optional.empty();
        };
    }
}
