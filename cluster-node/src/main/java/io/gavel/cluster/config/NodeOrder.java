package io.gavel.cluster.config;

import io.gavel.cluster.logon.NodeKeys;
import io.gavel.venue.ScramSha256;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;

/**
 * One step of a change of members, which a tool posts to a node's status port. It is signed with a key that comes from
 * the nodes' configuration, because it has to work without a leader. It names a random ticket that the node gives out
 * for one step, so it can't be repeated, or sent to another node.
 *
 * @param seat what {@link Step#HOLD} and {@link Step#TAKE} are to store; the other steps ignore it.
 */
public record NodeOrder(Step step, Seat seat)
{
    public static final String PATH = "/members/step";

    /** What a node is to do. */
    public enum Step
    {
        /** The leader has all nodes take a snapshot. */
        SNAPSHOT,
        /** A node that copies makes a data directory from its copy, to join the venue as it goes on. */
        PREPARE,
        /** The same, to begin a new epoch. */
        PREPARE_EPOCH,
        /** A node stops, and stays stopped also after a restart. */
        HOLD,
        /** A node takes a seat. One that runs goes on running, unless it is retired. */
        TAKE,
        /** The same for a node that replaces one whose log it does not have. It votes once it has caught up. */
        TAKE_IN_DOUBT,
        /** A node that is held, prepared or waiting goes on as before. */
        RESUME,
        /** A node stops and starts, within its process. */
        RESTART,
        /** As {@link #PREPARE_EPOCH}, and the venue is closed until an operator opens it. */
        PREPARE_CLOSED
    }

    /** The request's body: a line with the signature, and then properties. */
    public String signed(final NodeKeys keys, final String ticket)
    {
        final String text = "step=" + step + "\n" + seat.text();
        return signature(keys.current(), ticket, text) + "\n" + text;
    }

    /**
     * Nothing where the signature is not that of this ticket and an accepted key.
     *
     * @throws IllegalArgumentException where what is signed is no order that this build knows.
     */
    public static Optional<NodeOrder> read(final String body, final NodeKeys nodeKeys, final String ticket)
    {
        final String[] parts = body.split("\n", 2);
        if (parts.length < 2 || nodeKeys.accepted().noneMatch((key) -> MessageDigest.isEqual(
            parts[0].getBytes(StandardCharsets.UTF_8),
            signature(key, ticket, parts[1]).getBytes(StandardCharsets.UTF_8))))
        {
            return Optional.empty();
        }
        try
        {
            final Properties keys = new Properties();
            keys.load(new StringReader(parts[1]));
            return Optional.of(new NodeOrder(Step.valueOf(keys.getProperty("step", "")), Seat.of(keys)));
        }
        catch (final IOException e)
        {
            throw new IllegalArgumentException(e);
        }
    }

    private static String signature(final byte[] key, final String ticket, final String text)
    {
        return HexFormat.of().formatHex(
            ScramSha256.hmac(ScramSha256.hmac(key, "change of members"), ticket + "\n" + text));
    }
}
