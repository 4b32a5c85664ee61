package io.gavel.cluster.backup;

import io.aeron.security.CredentialsSupplier;
import io.gavel.cluster.config.RetentionLimits;
import io.gavel.cluster.logon.NodeKeys;
import io.gavel.engine.rule.Limits;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.Members;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;

/** What a {@link Backup} needs to know. */
public final class BackupContext
{
    private volatile Members members;
    private File dir;
    private String operator = Limits.FIRST_OPERATOR_NAME;
    private char[] operatorPassword;
    private ArchiveCredentials nodeKey;
    private String host;
    private int port;
    private boolean followsAnyNode;
    private Duration queryInterval = Duration.ofSeconds(5);
    private PrintStream out = System.err;
    private RetentionLimits retention = RetentionLimits.NONE;
    private String consumer;

    /** Whose log, snapshots and events are copied. */
    public BackupContext members(final Members nodes)
    {
        members = nodes;
        return this;
    }

    /** Where the copy is kept: that is blank, or holds an older copy of the same venue. */
    public BackupContext dir(final File directory)
    {
        dir = directory.getAbsoluteFile();
        return this;
    }

    /** The operator who takes the copy; by default the first one. */
    public BackupContext operator(final String name)
    {
        operator = name;
        return this;
    }

    /** By what this process proves that it may take a copy. */
    public BackupContext operatorPassword(final char[] password)
    {
        operatorPassword = password.clone();
        return this;
    }

    /** Proves instead that this process has the nodes' key. */
    public BackupContext nodeKey(final NodeKeys keys)
    {
        nodeKey = keys.credentials();
        return this;
    }

    /**
     * Where the nodes reach this process.
     *
     * @param address name or address of this machine; null for the one by which it reaches the first node.
     */
    public BackupContext host(final String address)
    {
        host = address;
        return this;
    }

    /** The UDP port on which the nodes answer: 1024..65535, or 0 for any that is free. */
    public BackupContext port(final int number)
    {
        port = number;
        return this;
    }

    /**
     * Whether the leader may be followed as well; the leader has better things to do.
     *
     * @param isAllowed true where there may be no follower.
     */
    public BackupContext followsAnyNode(final boolean isAllowed)
    {
        followsAnyNode = isAllowed;
        return this;
    }

    /** How often new snapshots are asked for: at least a second. */
    public BackupContext queryInterval(final Duration interval)
    {
        queryInterval = interval;
        return this;
    }

    /** What the copy keeps; by default everything. */
    public BackupContext retention(final RetentionLimits limits)
    {
        retention = limits;
        return this;
    }

    /** The name under which the nodes keep what the copy lacks; by default it has none. */
    public BackupContext consumer(final String name)
    {
        consumer = null == name ? null : ConsumerPlace.checkName(name);
        return this;
    }

    /** Where errors are told. */
    public BackupContext out(final PrintStream stream)
    {
        out = stream;
        return this;
    }

    /**
     * Fills in what was not given.
     *
     * @throws BackupException where no address or port can be found.
     */
    BackupContext conclude()
    {
        try
        {
            if (null == host)
            {
                host = members.localAddress();
            }
            if (0 == port)
            {
                try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(host, 0)))
                {
                    port = socket.getLocalPort();
                }
            }
        }
        catch (final IOException e)
        {
            throw new BackupException("no UDP port of " + (null == host ? "this machine" : host) +
                " can be bound (" + e.getMessage() + "): name an address of this machine that the nodes reach", e);
        }
        return this;
    }

    Members members()
    {
        return members;
    }

    File dir()
    {
        return dir;
    }

    ArchiveCredentials credentials()
    {
        return null != nodeKey ? nodeKey : ArchiveCredentials.ofParticipant(operator, operatorPassword);
    }

    CredentialsSupplier logon()
    {
        return null != nodeKey ? nodeKey : new OperatorLogon(operator, operatorPassword);
    }

    String host()
    {
        return host;
    }

    int port()
    {
        return port;
    }

    boolean followsAnyNode()
    {
        return followsAnyNode || 1 == members.nodes().size();
    }

    Duration queryInterval()
    {
        return queryInterval;
    }

    RetentionLimits retention()
    {
        return retention;
    }

    String consumer()
    {
        return consumer;
    }

    PrintStream out()
    {
        return out;
    }
}
