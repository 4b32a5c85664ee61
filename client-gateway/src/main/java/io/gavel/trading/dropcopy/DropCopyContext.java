package io.gavel.trading.dropcopy;

import io.gavel.client.GavelClient;
import io.gavel.gateway.projection.Retention;
import io.gavel.trading.groups.GroupsFile;
import io.gavel.trading.records.Coverage;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;

import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** What a drop copy server needs. */
public final class DropCopyContext
{
    private Members members;
    private String host = "127.0.0.1";
    private int port;
    private int readersMax = 64;
    private ArchiveCredentials credentials = ArchiveCredentials.NONE;
    private GavelClient.Context logon;
    private Path directory;
    private String consumer;
    private Retention retention = Retention.DEFAULT;
    private long replayedEventsMax = 2_000_000;
    private SSLContext tls;
    private Coverage coverage = Coverage.ALL;
    private GroupsFile groups;
    private Gatekeeper gatekeeper;

    /** Defaults: on loopback, any free port. */
    public DropCopyContext()
    {
    }

    /** The venue. Required. */
    public DropCopyContext members(final Members nodes)
    {
        members = nodes;
        return this;
    }

    /** By what it reads the events. */
    public DropCopyContext credentials(final ArchiveCredentials follower)
    {
        credentials = follower;
        return this;
    }

    ArchiveCredentials credentials()
    {
        return credentials;
    }

    /**
     * Has it log on, as a gateway or an operator, to tell further shards what it has read. So it goes on when one of
     * them dies. By default it has no session.
     */
    public DropCopyContext logon(final GavelClient.Context session)
    {
        logon = session;
        return this;
    }

    GavelClient.Context logon()
    {
        return logon;
    }

    /** Where to listen; 127.0.0.1 by default. What crosses a network should have {@link #tls}. */
    public DropCopyContext host(final String address)
    {
        host = address;
        return this;
    }

    /**
     * Where to listen; 0, for any that is free, by default.
     *
     * @param number 0 to 65535.
     */
    public DropCopyContext port(final int number)
    {
        port = number;
        return this;
    }

    /**
     * Connections at one time; 64 by default.
     *
     * @param count of readers, those who have not logged on included; &gt; 0.
     */
    public DropCopyContext readersMax(final int count)
    {
        readersMax = count;
        return this;
    }

    /** Where the records outlast the process. By default they are temporary, and begin with the newest events. */
    public DropCopyContext directory(final Path ofRecords)
    {
        directory = ofRecords;
        return this;
    }

    /** How long an execution is kept; 0 for ever. */
    public DropCopyContext recordsDays(final int days)
    {
        return retention(new Retention(days, retention.bytes()));
    }

    /** How much the records keep; by default 30 days and 16 GiB, and all in records of an earlier release. */
    public DropCopyContext retention(final Retention limits)
    {
        retention = limits;
        return this;
    }

    /** Whose executions it records; everybody's by default. */
    public DropCopyContext coverage(final Coverage recorded)
    {
        coverage = recorded;
        return this;
    }

    Coverage coverage()
    {
        return coverage;
    }

    /** Where the drop copies of other participants are, to tell their readers. */
    public DropCopyContext groups(final GroupsFile file)
    {
        groups = file;
        return this;
    }

    /** The address of a drop copy that has a participant, as far as it is known. */
    Optional<URI> addressOf(final int participantId)
    {
        return Optional.ofNullable(groups).flatMap(file -> file.of(participantId))
            .map(group -> group.addressesFor(participantId).get(0).resolve(DropCopyServer.PATH));
    }

    /** About how many of the newest events temporary records begin with. */
    DropCopyContext replayedEventsMax(final long events)
    {
        replayedEventsMax = events;
        return this;
    }

    /** Records in a directory begin with all that the venue has. */
    long replayedEventsMax()
    {
        return null == directory ? replayedEventsMax : Long.MAX_VALUE;
    }

    /** Its name as a consumer that holds the nodes' retention back, or "none". With a directory it has a default. */
    public DropCopyContext consumer(final String name)
    {
        consumer = name;
        return this;
    }

    String consumer()
    {
        return consumer;
    }

    /** Serves only over TLS, with this certificate; without TLS by default. */
    public DropCopyContext tls(final SSLContext certificate)
    {
        tls = certificate;
        return this;
    }

    SSLContext tls()
    {
        return tls;
    }

    /** Who decides about readers, instead of the cluster. */
    DropCopyContext gatekeeper(final Gatekeeper other)
    {
        gatekeeper = other;
        return this;
    }

    Members members()
    {
        return Objects.requireNonNull(members, "members");
    }

    String host()
    {
        return host;
    }

    int port()
    {
        return port;
    }

    int readersMax()
    {
        return readersMax;
    }

    Path directory()
    {
        return directory;
    }

    Retention retention()
    {
        return retention;
    }

    Gatekeeper gatekeeper()
    {
        return gatekeeper;
    }
}
