package io.gavel.cluster.config;

import io.aeron.CncFileDescriptor;
import io.gavel.cluster.logon.ArchiveGuard;
import io.gavel.cluster.logon.FollowerKeys;
import io.gavel.cluster.logon.NodeKeys;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.settings.Settings;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;

import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/**
 * Configuration of a node: one properties file, and system properties of the same names, which win. The settings are
 * those of {@link NodeSetting}; {@link #conclude()} checks them all once.
 */
public final class NodeContext
{
    private static final int KEY_EDITS_OF_A_SLIP = 2;
    private static final Set<NodeSetting> SECRETS = Set.of(NodeSetting.OPERATOR_VERIFIER, NodeSetting.FILL_VERIFIER,
        NodeSetting.NODE_KEY, NodeSetting.ACCEPTED_NODE_KEY, NodeSetting.FOLLOWER_KEY,
        NodeSetting.PREVIOUS_FOLLOWER_KEY);

    private final Map<NodeSetting, String> given = new EnumMap<>(NodeSetting.class);
    private NodeProfile profile;
    private Members members;
    private Members copiesFrom;
    private Members standby;
    private int nodeId;
    private File dataDir;
    private long dataSpaceMinBytes;
    private int feedsMax;
    private String aeronDir;
    private boolean allowsIpc;
    private boolean hasStatusOnAllAddresses;
    private ScramSha256.Verifier operatorVerifier;
    private ScramSha256.Verifier fillVerifier;
    private NodeKeys nodeKeys;
    private FollowerKeys followerKeys;
    private NodeTimeouts timeouts;
    private NodeThreads threads;
    private CpuPinning pinning;
    private NodeSizes sizes;
    private NodeNetwork network;
    private NodeRetention retention;
    private OtherProcesses processes;

    /**
     * Reads the file, and the system properties over it.
     *
     * @return a context that is not concluded yet.
     * @throws ConfigurationException where the file cannot be read or holds an unknown key.
     */
    public static NodeContext load(final Path file)
    {
        return load(file, System.getProperties());
    }

    static NodeContext load(final Path file, final Properties overrides)
    {
        final Properties properties = Settings.read("configuration file", file, ConfigurationException::new);
        final NodeContext context = new NodeContext();
        for (final String key : properties.stringPropertyNames())
        {
            final NodeSetting setting = NodeSetting.byKey(key);
            if (null == setting)
            {
                throw new ConfigurationException("configuration file " + file + ": unknown key " + key +
                    ", did you mean " + NodeSetting.nearest(key).key() + "?");
            }
            context.set(setting, properties.getProperty(key));
        }
        return context.override(overrides);
    }

    private NodeContext override(final Properties overrides)
    {
        for (final String key : overrides.stringPropertyNames())
        {
            final NodeSetting setting = NodeSetting.byKey(key);
            if (null != setting)
            {
                set(setting, overrides.getProperty(key));
            }
            else if (key.startsWith("gavel."))
            {
                // Other parts of the venue have system properties of their own: only what looks like a slip is refused.
                final NodeSetting nearest = NodeSetting.nearest(key);
                if (NodeSetting.edits(key, nearest.key()) <= KEY_EDITS_OF_A_SLIP)
                {
                    throw new ConfigurationException("system property -D" + key + "=" + overrides.getProperty(key) +
                        " is unknown, did you mean " + nearest.key() + "?");
                }
            }
        }
        return this;
    }

    /** Gives a setting. */
    public NodeContext set(final NodeSetting setting, final String value)
    {
        given.put(setting, value);
        return this;
    }

    /**
     * Checks every setting, and makes the data directory.
     *
     * @throws ConfigurationException at the first mistake: the key, the value, and what to change.
     */
    public NodeContext conclude()
    {
        concludeSettings();
        DataDirectory.check(dataDir, dataSpaceMinBytes);
        // One that is out of reach is no mistake: the node starts, and tries on.
        if (null != retention.coldDir() && retention.coldDir().toFile().exists() &&
            !retention.coldDir().toFile().isDirectory())
        {
            DataDirectory.checkWritable(NodeSetting.COLD_DIR, retention.coldDir().toFile());
        }
        return this;
    }

    /** As {@link #conclude()}, but leaves the data directory alone: for a tool that must change nothing. */
    public NodeContext concludeSettings()
    {
        profile = NodeProfile.SMALL;
        profile = text(NodeSetting.PROFILE).oneOf(NodeProfile.class);
        concludeMembers();
        operatorVerifier = verifier(NodeSetting.OPERATOR_VERIFIER);
        fillVerifier = text(NodeSetting.FILL_VERIFIER).text().isEmpty() ? null : verifier(NodeSetting.FILL_VERIFIER);
        nodeKeys = new NodeKeys(
            operatorVerifier, key(NodeSetting.NODE_KEY, "node"), key(NodeSetting.ACCEPTED_NODE_KEY, "node"));
        followerKeys = new FollowerKeys(operatorVerifier, key(NodeSetting.FOLLOWER_KEY, "follower"),
            key(NodeSetting.PREVIOUS_FOLLOWER_KEY, "follower"));
        timeouts = NodeTimeouts.conclude(this);
        threads = NodeThreads.conclude(this);
        pinning = CpuPinning.conclude(this);
        sizes = NodeSizes.conclude(this);
        network = NodeNetwork.conclude(this);
        hasStatusOnAllAddresses = text(NodeSetting.STATUS_ALL_ADDRESSES).bool();
        feedsMax = text(NodeSetting.FEEDS_MAX).integer(1, ArchiveGuard.FEEDS_MAX);
        retention = NodeRetention.conclude(this);
        processes = OtherProcesses.conclude(this);
        concludeDirectories();
        concludeIpc();
        return this;
    }

    private String key(final NodeSetting setting, final String owner)
    {
        final String key = text(setting).text().strip();
        if (!key.matches("([0-9a-f]{64})?"))
        {
            throw new ConfigurationException(setting.key() + ": expected " + setting.form() +
                " in lower case, as './gavel credential " + owner + " --new' prints them");
        }
        return key;
    }

    private void concludeMembers()
    {
        final String text = text(NodeSetting.MEMBERS).text();
        members = Settings.parsed(() -> Members.parse(text),
            e -> new ConfigurationException(NodeSetting.MEMBERS.key() + "=" + text + ": " + e.getMessage(), e));
        copiesFrom = optionalMembers(NodeSetting.COPIES_FROM);
        standby = optionalMembers(NodeSetting.STANDBY);
        nodeId = text(NodeSetting.NODE_ID).integer(0, Integer.MAX_VALUE);
        if (nodeId >= members.nodes().size())
        {
            throw new ConfigurationException(NodeSetting.NODE_ID.key() + "=" + nodeId + " is not among the " +
                members.nodes().size() + " members: expected 0 to " + (members.nodes().size() - 1) +
                ", or add the node to " + NodeSetting.MEMBERS.key());
        }
    }

    private Members optionalMembers(final NodeSetting setting)
    {
        final String text = text(setting).text();
        return Settings.parsed(() -> text.isEmpty() ? Members.NONE : Members.parse(text),
            e -> new ConfigurationException(setting.key() + "=" + text + ": " + e.getMessage(), e));
    }

    String both(final NodeSetting a, final NodeSetting b)
    {
        return a.key() + "=" + text(a).text() + " with " + b.key() + "=" + text(b).text();
    }

    private void concludeDirectories()
    {
        dataSpaceMinBytes = text(NodeSetting.DATA_SPACE_MIN).bytes(0, 1L << 50);
        dataDir = new File(text(NodeSetting.DATA_DIR).text()).getAbsoluteFile();
        aeronDir = text(NodeSetting.AERON_DIR).text();
        if (!aeronDir.isEmpty())
        {
            aeronDir = new File(aeronDir).getAbsolutePath();
            checkAeronDir();
        }
        final Path cold = retention.coldDir();
        if (null != cold && (cold.startsWith(dataDir.toPath().normalize()) ||
            !aeronDir.isEmpty() && cold.startsWith(aeronDir)))
        {
            throw new ConfigurationException(NodeSetting.COLD_DIR.key() + "=" + cold + " is within a directory that " +
                "a rebuild or a start replaces: give it one outside " + NodeSetting.DATA_DIR.key() + " and " +
                NodeSetting.AERON_DIR.key());
        }
    }

    private void concludeIpc()
    {
        allowsIpc = text(NodeSetting.IPC).bool();
        if (allowsIpc && threads.sleeps())
        {
            throw new ConfigurationException(both(NodeSetting.IPC, NodeSetting.IDLE) +
                ": shared memory wakes no sleeping thread, so choose spin, yield or backoff");
        }
        if (allowsIpc && aeronDir.isEmpty())
        {
            throw new ConfigurationException(NodeSetting.IPC.key() + "=true needs " + NodeSetting.AERON_DIR.key() +
                ": give a directory in /dev/shm, and name it to the clients");
        }
    }

    private void checkAeronDir()
    {
        if (dataDir.toPath().startsWith(Path.of(aeronDir)))
        {
            throw new ConfigurationException(NodeSetting.AERON_DIR.key() + "=" + aeronDir + " holds " +
                NodeSetting.DATA_DIR.key() + "=" + dataDir +
                ", and is wiped at every start: give it a directory of its own");
        }
        final File file = new File(aeronDir);
        if (file.exists() && !file.isDirectory())
        {
            throw new ConfigurationException(NodeSetting.AERON_DIR.key() + "=" + aeronDir +
                " is not a directory: give one, or a path that does not exist yet");
        }
        final String[] names = file.list();
        if (null != names && names.length > 0 && !new File(file, CncFileDescriptor.CNC_FILE).exists())
        {
            throw new ConfigurationException(NodeSetting.AERON_DIR.key() + "=" + aeronDir + " holds " + names[0] +
                ", which is no media driver's, and is wiped at every start: give it a directory of its own");
        }
    }

    boolean isGiven(final NodeSetting setting)
    {
        return given.containsKey(setting);
    }

    SettingText text(final NodeSetting setting)
    {
        final String value = given.get(setting);
        return new SettingText(setting, null != value ? value : setting.defaultValue(profile));
    }

    /** Those whose health the node passes on. */
    public OtherProcesses processes()
    {
        return processes;
    }

    /** The nodes of the venue: all of them. */
    public Members members()
    {
        return members;
    }

    /** The venue that this node copies until it is a member; no nodes where it is a member from the start. */
    public Members copiesFrom()
    {
        return copiesFrom;
    }

    /** The nodes of the standby region; none where there is no such region. */
    public Members standby()
    {
        return standby;
    }

    /** This node's address: one of the members. */
    public Members.Node node()
    {
        return members.nodes().get(nodeId);
    }

    /** Where its status, metrics and probes are served. */
    public InetSocketAddress statusAddress()
    {
        final int port = node().statusPort();
        return hasStatusOnAllAddresses ? new InetSocketAddress(port) : new InetSocketAddress(node().host(), port);
    }

    /** Where log, snapshots and events are kept: a directory that exists. */
    public File dataDir()
    {
        return dataDir;
    }

    /** Where to measure the room for the node's files. */
    public File dataDisk()
    {
        return NodeFiles.diskOf(dataDir);
    }

    /** Where the driver's buffers are: an absolute path; empty for a new directory at each start. */
    public String aeronDir()
    {
        return aeronDir;
    }

    /** Whether clients may log on through the driver's directory. */
    boolean allowsIpc()
    {
        return allowsIpc;
    }

    /** The profile whose defaults hold: small or production. */
    public NodeProfile profile()
    {
        return profile;
    }

    public ScramSha256.Verifier operatorVerifier()
    {
        return operatorVerifier;
    }

    /** Null where the node has none. */
    public ScramSha256.Verifier fillVerifier()
    {
        return fillVerifier;
    }

    private ScramSha256.Verifier verifier(final NodeSetting setting)
    {
        return Settings.parsed(() -> ScramSha256.Verifier.parse(text(setting).text()),
            e -> new ConfigurationException(setting.key() + ": " + e.getMessage(), e));
    }

    public NodeKeys nodeKeys()
    {
        return nodeKeys;
    }

    public FollowerKeys followerKeys()
    {
        return followerKeys;
    }

    public NodeTimeouts timeouts()
    {
        return timeouts;
    }

    /** The free space below which the node does not start. */
    public long dataSpaceMinBytes()
    {
        return dataSpaceMinBytes;
    }

    /** How many feeds the archive serves at one time, where there is memory for them. */
    public int feedsMax()
    {
        return feedsMax;
    }

    public NodeThreads threads()
    {
        return threads;
    }

    public CpuPinning pinning()
    {
        return pinning;
    }

    public NodeSizes sizes()
    {
        return sizes;
    }

    public NodeRetention retention()
    {
        return retention;
    }

    public NodeNetwork network()
    {
        return network;
    }

    /** The settings as they hold, one a line, secrets left out. */
    @Override
    public String toString()
    {
        final StringBuilder text = new StringBuilder();
        for (final NodeSetting setting : NodeSetting.values())
        {
            if (!SECRETS.contains(setting))
            {
                final String value = given.get(setting);
                text.append(setting.key()).append('=')
                    .append(null != value ? value : setting.defaultValue(profile)).append('\n');
            }
        }
        return text.toString();
    }
}
