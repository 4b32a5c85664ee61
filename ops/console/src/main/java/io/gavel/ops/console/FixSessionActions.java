package io.gavel.ops.console;

import io.gavel.client.Participant;
import io.gavel.http.ApiException;
import io.gavel.ops.action.FixSessionChanges;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.Role;
import io.gavel.trading.fix.FixVersion;
import io.gavel.trading.fix.SessionDefinition;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Adds, changes and removes FIX sessions. The console makes each password, and shows it once. */
final class FixSessionActions
{
    private static final int SECONDS_MAX = 3_600;
    private static final Field COMP_ID = Field.text("compId", "The firm's CompID", "its SenderCompID, as ACME");
    private static final Field VENUE_COMP_ID = Field.text("venueCompId", "The venue's CompID", "empty for GAVEL");
    private static final Field KIND = Field.choice("kind", "It is for", (Object[])Kind.values());
    private static final Field VERSIONS = Field.text("versions", "FIX versions", "empty for FIX42, FIX44, FIX50SP2");
    private static final Field ADDRESSES = Field.text("addresses", "From these addresses", "empty for all");
    private static final Field CERTIFICATE =
        Field.text("certificate", "SHA-256 of the firm's certificate", "empty for none");
    private static final Field HEARTBEAT = Field.text("heartbeat", "Heartbeat in seconds", "empty for the firm's own");
    private static final Field RESET_TIME = Field.text("resetTime", "Daily reset (UTC)", "as 22:00; empty for never");
    private static final Field CANCEL_AFTER =
        Field.text("cancelOnDisconnect", "Cancel ALL orders after so many seconds away", "empty for never");
    private static final Field TAGS = Field.choice("tags", "Tags in its reports", (Object[])Tags.values());
    private static final String LOGON = "logon";

    private enum Kind
    {
        ORDERS, DROP_COPY
    }

    private enum Tags
    {
        STANDARD, ALSO_THE_VENUES
    }

    private enum Logon
    {
        AS_BEFORE, NEW_PASSWORD, ONLY_KEYS
    }

    private FixSessionActions()
    {
    }

    static List<Action> all()
    {
        return List.of(
            new Action("add-fix-session", "Add a FIX session", Role.OPERATOR,
                withSettings(COMP_ID, Field.choice(LOGON, "Logon", Logon.NEW_PASSWORD, Logon.ONLY_KEYS)),
                FixSessionActions::add),
            new Action("change-fix-session", "Change a FIX session", Role.OPERATOR,
                withSettings(Field.choice(LOGON, "Logon", (Object[])Logon.values())), FixSessionActions::change),
            new Action("remove-fix-session", "Remove a FIX session", Role.OPERATOR, List.of(),
                FixSessionActions::remove));
    }

    private static List<Field> withSettings(final Field... first)
    {
        return Stream.concat(Stream.of(first),
            Stream.of(KIND, VENUE_COMP_ID, VERSIONS, TAGS, ADDRESSES, CERTIFICATE, HEARTBEAT, RESET_TIME, CANCEL_AFTER))
            .toList();
    }

    /** Its form begins with the session's settings. */
    static Cell changeButton(final SessionDefinition session)
    {
        return Cell.button("Change", "change-fix-session", COMP_ID.name(), session.compId,
            KIND.name(), session.isDropCopy ? Kind.DROP_COPY : Kind.ORDERS, VENUE_COMP_ID.name(), session.venueCompId,
            VERSIONS.name(), FixSessionChanges.versions(session), ADDRESSES.name(), String.join(",", session.addresses),
            TAGS.name(), session.sendsVenueTags ? Tags.ALSO_THE_VENUES : Tags.STANDARD,
            CERTIFICATE.name(), session.certificateSha256, HEARTBEAT.name(), orNull(session.heartbeatSeconds),
            RESET_TIME.name(), session.resetTime, CANCEL_AFTER.name(), orNull(session.cancelOnDisconnectSeconds));
    }

    static Cell removeButton(final String compId)
    {
        return Cell.button("Remove", "remove-fix-session", COMP_ID.name(), compId);
    }

    private static Integer orNull(final int seconds)
    {
        return seconds == 0 ? null : seconds;
    }

    private static Plan add(final Call call) throws InterruptedException
    {
        final SessionDefinition session = new SessionDefinition();
        session.compId = call.text(COMP_ID.name());
        ApiException.check(
            !FixSessionChanges.exists(call.client(), session.compId), "there is a FIX session " + session.compId);
        return define(call, RiskActions.participant(call), session, true);
    }

    private static Plan change(final Call call) throws InterruptedException
    {
        final String compId = call.text(COMP_ID.name());
        final SessionDefinition session =
            FixSessionChanges.find(call.client(), compId).orElseThrow(() -> unknown(compId));
        final Participant owner = Call.await(call.client().directory().participant(session.participantId))
            .orElseThrow(() -> unknown(compId));
        return define(call, owner, session, false);
    }

    private static Plan define(
        final Call call, final Participant owner, final SessionDefinition session, final boolean isNew)
    {
        session.isDropCopy = call.choice(KIND.name(), Kind.class) == Kind.DROP_COPY;
        session.venueCompId =
            call.has(VENUE_COMP_ID.name()) ? call.text(VENUE_COMP_ID.name()) : new SessionDefinition().venueCompId;
        session.versions = versions(call);
        if (call.has(TAGS.name()))
        {
            session.sendsVenueTags = call.choice(TAGS.name(), Tags.class) == Tags.ALSO_THE_VENUES;
        }
        session.addresses = call.words(ADDRESSES.name());
        session.certificateSha256 = fingerprint(call);
        session.heartbeatSeconds = seconds(call, HEARTBEAT);
        session.resetTime = call.optional(RESET_TIME.name());
        session.cancelOnDisconnectSeconds = seconds(call, CANCEL_AFTER);
        final Logon logon = call.choice(LOGON, Logon.class);
        if (logon == Logon.NEW_PASSWORD)
        {
            final String password = Secrets.random();
            session.password(password);
            call.showOnce("Password", password);
        }
        else if (logon == Logon.ONLY_KEYS)
        {
            session.passwordHash = null;
        }
        return call.plan(FixSessionChanges.define(owner, session, isNew), session.compId, outcome -> outcome);
    }

    private static Set<FixVersion> versions(final Call call)
    {
        final Set<FixVersion> all = EnumSet.allOf(FixVersion.class);
        final List<String> named =
            call.words(VERSIONS.name()).stream().map(word -> word.toUpperCase(Locale.ROOT)).toList();
        ApiException.check(all.stream().map(FixVersion::name).toList().containsAll(named),
            VERSIONS.name() + ": expected some of " + all);
        all.removeIf(version -> !named.isEmpty() && !named.contains(version.name()));
        return all;
    }

    // OpenSSL prints one in capitals, with colons.
    private static String fingerprint(final Call call)
    {
        return call.has(CERTIFICATE.name()) ?
            call.text(CERTIFICATE.name()).replace(":", "").toLowerCase(Locale.ROOT) : null;
    }

    private static int seconds(final Call call, final Field field)
    {
        return call.has(field.name()) ? (int)call.number(field.name(), 0, SECONDS_MAX) : 0;
    }

    private static Plan remove(final Call call) throws InterruptedException
    {
        final String compId = call.text(COMP_ID.name());
        if (!FixSessionChanges.exists(call.client(), compId))
        {
            throw unknown(compId);
        }
        return call.plan(FixSessionChanges.remove(compId), "remove " + compId, outcome -> Call.verified(
            !FixSessionChanges.exists(call.client(), compId), "The FIX session " + compId + " is removed."));
    }

    private static ApiException unknown(final String compId)
    {
        return new ApiException(404, "UNKNOWN_SESSION", "the venue has no FIX session " + compId);
    }
}
