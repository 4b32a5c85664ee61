package io.gavel.ops.remote;

import io.gavel.client.transport.Gateways;
import io.gavel.cluster.NodeState;
import io.gavel.ops.cli.Output;
import io.gavel.venue.Members;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * What a node tells about itself.
 *
 * @param document as the node sent it; docs/operating/monitor.md describes it.
 */
public record NodeStatus(JsonNode document)
{
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Asks a node: its answer, or nothing where it gives none within two seconds. */
    public static Optional<NodeStatus> of(final Members.Node node) throws InterruptedException
    {
        return json(URI.create("http://" + node.host() + ":" + node.statusPort() + "/status")).map(NodeStatus::new);
    }

    /**
     * Gets a JSON document.
     *
     * @return the document, or nothing where there is no answer within two seconds, or none of status 200.
     */
    public static Optional<JsonNode> json(final URI uri) throws InterruptedException
    {
        return json(uri, null);
    }

    /** The same from a server whose certificate {@code trust} judges. */
    public static Optional<JsonNode> json(final URI uri, final SSLContext trust) throws InterruptedException
    {
        try
        {
            return document(HttpAnswer.get(uri, TIMEOUT, trust));
        }
        catch (final IOException | JacksonException e)
        {
            // No answer is an answer here: the caller shows the node as unreachable.
            return Optional.empty();
        }
    }

    /**
     * The same from a client gateway. Its address says http, also after its operator has left it only TLS.
     *
     * @param certificates the venue's, or null.
     */
    public static Optional<JsonNode> jsonOfGateway(final URI uri, final Path certificates) throws InterruptedException
    {
        final boolean isPlain = "http".equals(uri.getScheme());
        try
        {
            if (isPlain || certificates == null)
            {
                return document(HttpAnswer.get(uri, TIMEOUT));
            }
        }
        catch (final IOException | JacksonException e)
        {
            // A port with TLS alone takes the connection, and then ends it.
            if (certificates == null || e instanceof ConnectException || e instanceof SocketTimeoutException)
            {
                return Optional.empty();
            }
        }
        return json(HttpAnswer.withScheme("https", uri), Gateways.trusting(certificates));
    }

    private static Optional<JsonNode> document(final HttpAnswer answer)
    {
        return answer.status() == 200 ? Optional.of(Output.JSON.readTree(answer.body())) : Optional.empty();
    }

    /** LEADER, FOLLOWER or what else the node is: the role's name. */
    public String role()
    {
        return document.path("role").asString("");
    }

    /** Whether it runs, or what it does instead. */
    public NodeState state()
    {
        return Stream.of(NodeState.values()).filter(state -> state.name().equals(role())).findAny()
            .orElse(NodeState.RUNNING);
    }

    public boolean isRunning()
    {
        return NodeState.RUNNING == state();
    }

    /** The node's list of members, if that has replaced the given one. */
    public Optional<Members> successorOf(final Members members)
    {
        return StreamSupport.stream(document.path("earlierMembers").spliterator(), false)
            .anyMatch(list -> Members.parse(list.asString()).hasSameNodes(members)) ?
            Optional.of(Members.parse(document.path("members").asString())) : Optional.empty();
    }

    /** Whether the node leads: true for the role LEADER. */
    public boolean isLeader()
    {
        return "LEADER".equals(role());
    }

    /** The leadership term: from 0. */
    public long leadershipTermId()
    {
        return longOf("leadershipTermId");
    }

    /** Where the log ends at this node: bytes. */
    public long logPosition()
    {
        return longOf("logPosition");
    }

    /** Up to where a majority has the log: bytes. */
    public long commitPosition()
    {
        return longOf("commitPosition");
    }

    /** Log position of the newest snapshot: bytes, -1 where there is none. */
    public long snapshotLogPosition()
    {
        return longOf("snapshotLogPosition");
    }

    /** Snapshots that this node took since it started: 0 or more. */
    public long snapshotCount()
    {
        return longOf("snapshotCount");
    }

    /** The newest event: its sequence, 0 where there is none. */
    public long eventSeq()
    {
        return longOf("eventSeq");
    }

    /** Client sessions that are open: 0 or more. */
    public long sessions()
    {
        return longOf("sessions");
    }

    /**
     * The state hash of the last HashState command.
     *
     * @return 16 hexadecimal digits, or an empty text where there was no such command.
     */
    public String stateHash()
    {
        return document.path("stateHash").asString("");
    }

    /** The hash of the business part of the same state: 16 hexadecimal digits, empty before the first. */
    public String businessHash()
    {
        return document.path("businessHash").asString("");
    }

    /** The log position at which the state was hashed: bytes, -1 where it was not. */
    public long stateHashLogPosition()
    {
        return longOf("stateHashLogPosition");
    }

    /** The event sequence at which the state was hashed: -1 where it was not. */
    public long stateHashEventSeq()
    {
        return longOf("stateHashEventSeq");
    }

    /** The code that the node runs: a hash of it, or an empty text where the node does not say. */
    public String build()
    {
        return document.path("build").asString("");
    }

    /** The rules that hold at the node: from 1; 0 while it starts, -1 where it does not say. */
    public int behaviourVersion()
    {
        return (int)longOf("behaviourVersion");
    }

    /** The newest rules that the node's build can execute: from 1; -1 where it does not say. */
    public int behaviourVersionMax()
    {
        return (int)longOf("behaviourVersionMax");
    }

    /** The node's process: its id at the operating system of its machine. */
    public long pid()
    {
        return longOf("pid");
    }

    /** Errors that the node counted: 0 or more. */
    public long errors()
    {
        return longOf("errors");
    }

    /** What it keeps, and for whom; a missing node where it is of a release without retention. */
    public JsonNode retention()
    {
        return document.path("retention");
    }

    private long longOf(final String field)
    {
        return document.path(field).asLong(-1);
    }

    /** Whether a power cut or a rebuild may have taken entries from its log, and it has not caught up since. */
    public boolean isLogInDoubt()
    {
        return document.path("logInDoubt").asBoolean();
    }
}
