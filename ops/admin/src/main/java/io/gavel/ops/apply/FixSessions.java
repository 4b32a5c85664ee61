package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.action.FixSessionChanges;
import io.gavel.ops.apply.Step.Id;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.schema.Role;
import io.gavel.trading.fix.FixVersion;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.venue.Feature;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/** The FIX sessions. Only an operator can read them. */
final class FixSessions implements Part
{
    private static final String NONE = "none";
    private static final int SECONDS_MAX = 3_600;

    private final GavelClient client;
    private final People people;
    private final Map<String, SessionDefinition> sessions = new TreeMap<>();

    FixSessions(final GavelClient client, final People people)
    {
        this.client = client;
        this.people = people;
    }

    /** Whether a client can read them. */
    static boolean areSeenBy(final GavelClient client) throws InterruptedException
    {
        return Feature.FIX_SESSIONS.isIn(client.behaviourVersion()) &&
            VenueOptions.await(client.self()).role() == Role.OPERATOR;
    }

    private boolean read() throws InterruptedException
    {
        final boolean areSeen = areSeenBy(client);
        if (areSeen)
        {
            FixSessionChanges.all(client).forEach(session -> sessions.put(session.compId, session));
        }
        return areSeen;
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        if (!plan.file().entries(Section.FIX_SESSIONS).isEmpty())
        {
            final boolean areSeen = read();
            plan.checkEach(Section.FIX_SESSIONS, entry ->
            {
                plan.require(Feature.FIX_SESSIONS, entry, "a FIX session");
                if (areSeen)
                {
                    plan(plan, entry, entry.text("compId"));
                }
            });
            if (!areSeen)
            {
                plan.warn("the FIX sessions were not compared, as only an operator sees them");
            }
            plan.noteOthers(Section.FIX_SESSIONS, "FIX session", sessions.keySet());
        }
    }

    private void plan(final Plan plan, final Entry entry, final String compId)
    {
        plan.once(entry, "FIX session " + compId);
        final SessionDefinition now = sessions.get(compId);
        if (entry.flag("removed", false))
        {
            if (now != null)
            {
                plan.add(Stage.FIX_SESSIONS, entry, "remove FIX session " + compId + ", which logs it out",
                    operator -> operator.removeFixSession(compId));
            }
            return;
        }
        final String name = now == null || entry.text("participant") != null ?
            entry.required("participant") : people.name(now.participantId);
        final Id owner = people.named(entry, "participant", name);
        final SessionDefinition session = session(entry, now == null ? new SessionDefinition() : now);
        final boolean hadPassword = session.passwordHash != null;
        final boolean hasPassword = !entry.flag("apiKeyOnly", now != null && !hadPassword);
        if (now != null && owner.known() == now.participantId && hasPassword == hadPassword &&
            settings(session).equals(settings(now)))
        {
            return;
        }
        if (people.role(name) != Role.TRADER)
        {
            throw entry.mistake("participant", name + " is " + people.role(name) + ", expected a TRADER");
        }
        final String file = compId + ".fix-password";
        final boolean getsPassword = hasPassword && !hadPassword;
        session.passwordHash = hasPassword ? session.passwordHash : null;
        if (getsPassword)
        {
            session.password(plan.passwords().of(file));
        }
        // A definition that is too long is a mistake of the file.
        session.toBytes();
        final String sentence = (now == null ? "add" : "log out and change") + " FIX session " + compId + " of " +
            name + (getsPassword ? ", with " + plan.passwords().origin(file) : "");
        plan.add(Stage.FIX_SESSIONS, entry, sentence, operator ->
        {
            session.participantId = (int)owner.get();
            return operator.defineFixSession(compId, session.participantId, session.toBytes());
        });
    }

    private static SessionDefinition session(final Entry entry, final SessionDefinition now)
    {
        final SessionDefinition session = Output.JSON.convertValue(now, SessionDefinition.class);
        session.compId = entry.text("compId");
        session.venueCompId = entry.text("venueCompId", now.venueCompId);
        session.isDropCopy = entry.flag("dropCopy", now.isDropCopy);
        session.versions = new TreeSet<>(entry.parseEach("versions",
            text -> FixVersion.valueOf(text.toUpperCase(Locale.ROOT)), "one of " + EnumSet.allOf(FixVersion.class),
            now.versions));
        session.heartbeatSeconds = entry.whole("heartbeat", 0, SECONDS_MAX, now.heartbeatSeconds);
        session.resetTime = textOrNone(entry, "resetTime", now.resetTime);
        session.isResetOnDisconnect = entry.flag("resetOnDisconnect", now.isResetOnDisconnect);
        session.cancelOnDisconnectSeconds =
            entry.whole("cancelOnDisconnect", 0, SECONDS_MAX, now.cancelOnDisconnectSeconds);
        session.sendsVenueTags = entry.flag("venueTags", now.sendsVenueTags);
        session.addresses = Objects.requireNonNullElse(entry.texts("addresses"), now.addresses);
        session.certificateSha256 = textOrNone(entry, "certificateSha256", now.certificateSha256);
        session.check();
        return session;
    }

    private static String textOrNone(final Entry entry, final String key, final String otherwise)
    {
        return NONE.equalsIgnoreCase(entry.text(key)) ? null : entry.text(key, otherwise);
    }

    /** In the order of the section's keys, from venueCompId to certificateSha256. */
    private static List<Object> settings(final SessionDefinition session)
    {
        return List.of(session.venueCompId, session.isDropCopy, new TreeSet<>(session.versions),
            session.heartbeatSeconds, Objects.requireNonNullElse(session.resetTime, NONE), session.isResetOnDisconnect,
            session.cancelOnDisconnectSeconds, session.sendsVenueTags, session.addresses,
            Objects.requireNonNullElse(session.certificateSha256, NONE));
    }

    @Override
    public void export(final Export export) throws InterruptedException
    {
        read();
        for (final SessionDefinition session : sessions.values())
        {
            final List<Object> row = new ArrayList<>(List.of(session.compId, people.name(session.participantId)));
            row.addAll(settings(session));
            row.add(session.passwordHash == null);
            row.add(null);
            export.add(Section.FIX_SESSIONS, row.toArray());
        }
    }
}
