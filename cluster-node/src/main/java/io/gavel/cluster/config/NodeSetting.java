package io.gavel.cluster.config;

import java.util.stream.Stream;

/**
 * The settings of a node: the key in the configuration file and of the system property, the kind of its value, and its
 * default in each profile. The comments are the text of docs/reference/configuration.md.
 */
public enum NodeSetting
{
    /** Chooses the default values of all other keys. */
    PROFILE("gavel.profile", "small or production", "small", "small"),

    /** This node's position in gavel.members, counted from 0. */
    NODE_ID("gavel.node.id", "a number from 0", null, null),

    /** All nodes of the venue. */
    MEMBERS("gavel.members", "host:port[,host:port...] in the order of the node ids", null, null),

    /** Confirms that nodes have moved to other addresses: the list that the data directory has stored. */
    MEMBERS_PREVIOUS("gavel.members.previous", "host:port[,host:port...]", "", ""),

    /** Has a node without a log copy the venue of these members, until it is made a member or is promoted. */
    COPIES_FROM("gavel.copies.from", "host:port[,host:port...]", "", ""),
    /** The nodes of the standby region. Once they are promoted, this node stops for good. */
    STANDBY("gavel.standby", "host:port[,host:port...]", "", ""),
    /** Where the log, the snapshots and the events are kept. */
    DATA_DIR("gavel.data.dir", "a directory", null, null),

    /** Where the media driver keeps its buffers; wiped at every start. By default a new directory. */
    AERON_DIR("gavel.aeron.dir", "a directory", "", ""),

    /** Whether clients on this machine may use shared memory. Needs gavel.aeron.dir, and a gavel.idle that polls. */
    IPC("gavel.ipc", "true or false", "false", "false"),

    /** Whether the status port listens on all addresses of the machine, IPv6 too, and not only on the node's. */
    STATUS_ALL_ADDRESSES("gavel.status.all.addresses", "true or false", "false", "false"),

    /** The metrics ports of the processes that status asks through this node. Those of ./gavel up need no entry. */
    PROCESSES("gavel.processes", "name=host:port[,name=host:port...]", "", ""),

    /** Checks the first operator's password until that is changed. All nodes need the same one. */
    OPERATOR_VERIFIER("gavel.operator.verifier", "SCRAM-SHA-256$iterations:salt$storedKey:serverKey", null, null),

    /** On a new shard's nodes: checks the only password that logs on there until the shard is filled. */
    FILL_VERIFIER("gavel.fill.verifier", "SCRAM-SHA-256$iterations:salt$storedKey:serverKey", "", ""),

    /** Lets the nodes log on to each other. All nodes need the same one. By default it is taken from the verifier. */
    NODE_KEY("gavel.node.key", "64 hexadecimal digits", "", ""),

    /** A node key that this node accepts too, while the nodes are given a new one. */
    ACCEPTED_NODE_KEY("gavel.node.key.accepted", "64 hexadecimal digits", "", ""),

    /** Lets event readers read the events. All nodes need the same one. By default it is derived from the verifier. */
    FOLLOWER_KEY("gavel.follower.key", "64 hexadecimal digits", "", ""),

    /** A follower key that works too, while the event readers are given a new one. */
    PREVIOUS_FOLLOWER_KEY("gavel.follower.key.previous", "64 hexadecimal digits", "", ""),

    /** A follower that hears nothing from the leader for so long calls an election. */
    LEADER_HEARTBEAT_TIMEOUT("gavel.leader.heartbeat.timeout", "a duration such as 500ms", "400ms", "1s"),

    /** How often an idle leader sends a heartbeat to the other nodes. */
    LEADER_HEARTBEAT_INTERVAL("gavel.leader.heartbeat.interval", "a duration such as 100ms", "100ms", "200ms"),

    /** How long a candidate waits for votes. It doubles while elections run out of time. */
    ELECTION_TIMEOUT("gavel.election.timeout", "a duration such as 250ms", "200ms", "500ms"),

    /** How long a starting node waits for all members before a majority is enough. */
    STARTUP_CANVASS_TIMEOUT("gavel.startup.canvass.timeout", "a duration such as 2s", "2s", "10s"),

    /** How long a majority waits for absent nodes after a power cut, before it gives up what only those may have. */
    POWER_CUT_WAIT("gavel.power.cut.wait", "a duration such as 60s", "60s", "60s"),

    /** How long all nodes and servers must have run a new release before its rules are activated; up to 30d. */
    ACTIVATION_WAIT("gavel.activation.wait", "a duration such as 30s or 24h", "30s", "30s"),

    /** A client session that is silent for so long is closed. */
    SESSION_TIMEOUT("gavel.session.timeout", "a duration such as 10s", "10s", "10s"),

    /** Client sessions at one time; fewer if /dev/shm is small. A quarter, up to 8, are for the venue's staff alone. */
    SESSIONS_MAX("gavel.sessions.max", "a number from 1 to 65536", "1024", "8192"),

    /** Client sessions of one participant at one time. */
    SESSIONS_PER_PARTICIPANT_MAX("gavel.sessions.per.participant.max", "a number from 1 to 65536", "16", "16"),

    /** Feeds that the node serves at one time; fewer if they would fill half of /dev/shm, at 48 MiB each. */
    FEEDS_MAX("gavel.feeds.max", "a number from 1 to 512", "128", "128"),

    /** Term length of the replicated log. The leader drops a message that is longer than an eighth of it. */
    LOG_TERM_LENGTH("gavel.log.term.length", "a power of two from 64k to 1g", "16m", "64m"),

    /** Longest term that a caller's stream may have. 1m is always allowed. */
    INGRESS_TERM_LENGTH("gavel.ingress.term.length", "a power of two from 64k to 1g", "1m", "2m"),

    /** Term length of what a session is sent; twice what may wait for a client that does not keep up. */
    EGRESS_TERM_LENGTH("gavel.egress.term.length", "a power of two from 64k to 1g", "2m", "4m"),

    /** Length of one file of a recording. */
    SEGMENT_LENGTH("gavel.archive.segment.length", "a power of two from 16m to 1g", "16m", "128m"),

    /** Whether what is written is forced to the disk before it counts as written. */
    DURABILITY("gavel.durability", "page-cache or sync", "sync", "sync"),

    /** Threads of the media driver. */
    DRIVER_THREADING("gavel.driver.threading", "SHARED, SHARED_NETWORK or DEDICATED", "SHARED", "DEDICATED"),

    /** Threads of the archive. */
    ARCHIVE_THREADING("gavel.archive.threading", "SHARED or DEDICATED", "SHARED", "DEDICATED"),

    /** What idle threads do. With sleep they wake each other; it means backoff unless driver and archive are SHARED. */
    IDLE("gavel.idle", "sleep, backoff, yield, spin or noop", "sleep", "spin"),

    /** The longest park of the backoff idle strategy. */
    IDLE_PARK_MAX("gavel.idle.park.max", "a duration from 1us to 100ms", "500us", "100us"),

    /** The CPUs that the busy threads get for themselves, one each. */
    CPU_PIN("gavel.cpu.pin", "none, auto, or CPUs such as 2-5,8", "none", "auto"),

    /** Whether files of the driver are sparse until they are used. Those of sessions always are. */
    SPARSE_FILES("gavel.sparse.files", "true or false", "true", "false"),

    /** The longest UDP payload that the node sends; less if its interface needs that. Off loopback, 1216 by default. */
    MTU("gavel.mtu", "a number of bytes from 1024 to 32k, a multiple of 32", "8k", "1408"),

    /**
     * Socket buffers and windows, bytes. Where the system allows it, receive buffers have up to 8 MiB, and the log's
     * window at least 1 MiB.
     */
    SOCKET_BUFFER_LENGTH("gavel.socket.buffer.length", "a number of bytes such as 2m", "128k", "2m"),

    /** Free space below which a node does not start. */
    DATA_SPACE_MIN("gavel.data.space.min", "a number of bytes such as 256m", "256m", "4g"),

    /** Whether the node takes snapshots and deletes by itself. Auto: in a new venue, and not in an upgraded one. */
    RETENTION("gavel.retention", "auto, on or off", "auto", "auto"),

    /** The nodes take a snapshot each time the log has grown by this much. */
    SNAPSHOT_LOG_SIZE("gavel.snapshot.log.size", "a size from 64k, or unlimited", "1g", "4g"),

    /** The nodes take a snapshot after this time, if the log has grown. */
    SNAPSHOT_INTERVAL("gavel.snapshot.interval", "an age or unlimited", "1h", "1h"),

    /** Log and snapshots that are older than this are deleted. */
    LOG_KEEP_AGE("gavel.log.keep.age", "an age or unlimited", "7d", "7d"),

    /** How much log a node keeps. */
    LOG_KEEP_SIZE("gavel.log.keep.size", "a size or unlimited", "4g", "64g"),

    /** How much space all kept snapshots may take together. */
    SNAPSHOT_KEEP_SIZE("gavel.snapshot.keep.size", "a size or unlimited", "2g", "32g"),

    /** Events that are older than this leave the data directory. */
    EVENTS_KEEP_AGE("gavel.events.keep.age", "an age or unlimited", "30d", "30d"),

    /** How much space events may take in the data directory. */
    EVENTS_KEEP_SIZE("gavel.events.keep.size", "a size or unlimited", "8g", "256g"),

    /** Log, and events, that a node or a consumer that is behind may hold beyond the limits. */
    HOLD_SIZE("gavel.hold.size", "a size or unlimited", "8g", "128g"),

    /** A consumer that is silent for so long is forgotten. */
    HOLD_AGE("gavel.hold.age", "an age or unlimited", "30d", "30d"),

    /** Where old events go, compressed. By default they are deleted. */
    COLD_DIR("gavel.events.cold.dir", "a directory", "", ""),

    /** Files in gavel.events.cold.dir that are older than this are deleted. */
    COLD_KEEP_AGE("gavel.events.cold.keep.age", "an age or unlimited", "365d", "365d"),

    /** How much space the files in gavel.events.cold.dir may take together. */
    COLD_KEEP_SIZE("gavel.events.cold.keep.size", "a size or unlimited", "unlimited", "unlimited"),

    /** How long a node waits for a peer that can fill a hole in its event stream. */
    EVENT_REFILL_TIMEOUT("gavel.event.refill.timeout", "a duration such as 30s", "30s", "120s"),

    /** How long at most the start of a node waits for its warm-up, which runs beside it. */
    WARM_UP("gavel.warm.up", "a duration up to 60s, or 0ms for no warm-up", "500ms", "500ms");

    private final String key;
    private final String form;
    private final String small;
    private final String production;

    NodeSetting(final String key, final String form, final String small, final String production)
    {
        this.key = key;
        this.form = form;
        this.small = small;
        this.production = production;
    }

    /** Name in the file and of the system property. */
    public String key()
    {
        return key;
    }

    /** What a value looks like, for a person: form and unit. */
    public String form()
    {
        return form;
    }

    /** The value where none is given: null where the setting has no default and must be given. */
    public String defaultValue(final NodeProfile profile)
    {
        return NodeProfile.PRODUCTION == profile ? production : small;
    }

    /** The setting of a key: null where there is none. */
    public static NodeSetting byKey(final String key)
    {
        return Stream.of(values()).filter(setting -> setting.key.equals(key)).findFirst().orElse(null);
    }

    /** The known key that is most like a wrong one: the setting with the fewest edits between the keys. */
    public static NodeSetting nearest(final String key)
    {
        NodeSetting best = PROFILE;
        int bestEdits = Integer.MAX_VALUE;
        for (final NodeSetting setting : values())
        {
            final int edits = edits(key, setting.key);
            if (edits < bestEdits)
            {
                bestEdits = edits;
                best = setting;
            }
        }
        return best;
    }

    /** Letters to insert, delete or change to make one text of the other. */
    static int edits(final String a, final String b)
    {
        int[] previous = new int[b.length() + 1];
        int[] current = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++)
        {
            previous[j] = j;
        }
        for (int i = 1; i <= a.length(); i++)
        {
            current[0] = i;
            for (int j = 1; j <= b.length(); j++)
            {
                final int change = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                current[j] = Math.min(change, 1 + Math.min(previous[j], current[j - 1]));
            }
            final int[] swap = previous;
            previous = current;
            current = swap;
        }
        return previous[b.length()];
    }
}
