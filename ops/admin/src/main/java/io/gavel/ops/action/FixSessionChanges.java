package io.gavel.ops.action;

import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.client.StoredFixSession;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Role;
import io.gavel.trading.fix.FixVersion;
import io.gavel.trading.fix.SessionDefinition;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads, defines and removes FIX sessions. The caller makes a password and shows it, so no outcome has one. */
public final class FixSessionChanges
{
    private FixSessionChanges()
    {
    }

    /** Those that are not removed, by CompID. */
    public static List<SessionDefinition> all(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.fixSessions().all()).stream().filter(each -> !each.isRemoved())
            .map(FixSessionChanges::definition).toList();
    }

    public static Optional<SessionDefinition> find(final GavelClient client, final String compId)
        throws InterruptedException
    {
        return stored(client, compId).map(FixSessionChanges::definition);
    }

    /** Whether there is such a session, even if its definition can't be read. */
    public static boolean exists(final GavelClient client, final String compId) throws InterruptedException
    {
        return stored(client, compId).isPresent();
    }

    private static Optional<StoredFixSession> stored(final GavelClient client, final String compId)
        throws InterruptedException
    {
        return VenueOptions.await(client.fixSessions().find(compId)).filter(each -> !each.isRemoved());
    }

    /** @throws CommandFailure where this release can't read it. */
    public static SessionDefinition definition(final StoredFixSession stored)
    {
        try
        {
            return SessionDefinition.of(stored.definition());
        }
        catch (final IllegalArgumentException e)
        {
            throw new CommandFailure("this release can't read the FIX session " + stored.compId() +
                ": use a newer one, or run ./gavel fix session remove " + stored.compId(), e);
        }
    }

    /**
     * Adds a session, or replaces all of its definition.
     *
     * @param session gets the owner's id.
     */
    public static Change define(final Participant owner, final SessionDefinition session, final boolean isNew)
    {
        if (owner.role() != Role.TRADER)
        {
            throw new IllegalArgumentException(owner.name() + " is " + owner.role() + ", expected a TRADER");
        }
        session.participantId = owner.participantId();
        final byte[] definition = session.toBytes();
        final String name = "FIX session " + session.compId;
        final List<String> reach = new ArrayList<>(List.of("Its settings: " + settings(session) + "."));
        if (!isNew)
        {
            reach.add("A gateway logs it out. Its sequence numbers and its orders stay.");
        }
        return Change.of(owner.name() + " will have the " + (isNew ? "new " : "changed ") + name + ".", reach,
            operator -> operator.defineFixSession(session.compId, owner.participantId(), definition),
            new Change.Outcome(document(session), "the " + name + " is " + (isNew ? "added" : "changed")));
    }

    public static Change remove(final String compId)
    {
        return Change.of("The FIX session " + compId + " will be removed.",
            List.of("A gateway logs it out. Its orders stay, unless it cancels on disconnect."),
            operator -> operator.removeFixSession(compId),
            new Change.Outcome(Output.object().put("compId", compId).put("removed", true), "removed " + compId));
    }

    public static ObjectNode document(final SessionDefinition session)
    {
        final ObjectNode document = Output.JSON.valueToTree(session);
        document.remove("passwordHash");
        return document.put("hasPassword", session.passwordHash != null);
    }

    /** All that somebody must know to allow a session. */
    static String settings(final SessionDefinition session)
    {
        final List<String> parts = new ArrayList<>(List.of(kind(session), "to " + session.venueCompId,
            versions(session), "logon by " + logon(session),
            "from " + (session.addresses.isEmpty() ? "any address" : String.join(",", session.addresses))));
        if (session.certificateSha256 != null)
        {
            parts.add("certificate " + session.certificateSha256);
        }
        if (session.heartbeatSeconds != 0)
        {
            parts.add("heartbeat " + session.heartbeatSeconds + " s");
        }
        if (session.resetTime != null)
        {
            parts.add("reset at " + session.resetTime + " UTC");
        }
        if (session.isResetOnDisconnect)
        {
            parts.add("reset on disconnect");
        }
        if (session.cancelOnDisconnectSeconds != 0)
        {
            parts.add("cancels all of the trader's orders after " + session.cancelOnDisconnectSeconds + " s away");
        }
        if (session.sendsVenueTags)
        {
            parts.add("with the venue's own tags");
        }
        return String.join("; ", parts);
    }

    public static String kind(final SessionDefinition session)
    {
        return session.isDropCopy ? "drop copy" : "orders";
    }

    public static String versions(final SessionDefinition session)
    {
        return session.versions.stream().sorted().map(FixVersion::name).collect(Collectors.joining(","));
    }

    public static String logon(final SessionDefinition session)
    {
        return (session.passwordHash == null ? "key" : "password or key") +
            (session.certificateSha256 == null ? "" : ", with certificate");
    }
}
