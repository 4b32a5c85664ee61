package io.gavel.ops.console;

import io.gavel.client.Participant;
import io.gavel.client.StoredFixSession;
import io.gavel.ops.action.FixSessionChanges;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.Role;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.venue.Feature;

import java.util.List;
import java.util.function.Predicate;

/** Lists FIX sessions: those of one trader, or everybody's. */
final class FixSessionsPanel
{
    /** The parameter of the view of participants that lists all sessions after a CompID. */
    static final String AFTER = "fixAfter";
    /** No CompID begins with it, and it sorts before all of them. */
    static final String FIRST = "-";

    private static final int ROWS = 100;

    private FixSessionsPanel()
    {
    }

    static Page ofAll(final Call call)
    {
        final Page page = new Page("FIX sessions", 30);
        final String after = call.text(AFTER);
        final Page.Panel panel = page.panel("FIX sessions").note("To add one, open its trader's page.");
        final List<StoredFixSession> found = fill(panel, call, each -> each.compId().compareTo(after) > 0);
        if (found.size() > ROWS)
        {
            panel.buttons(Cell.link("Next", "participants", AFTER, found.get(ROWS - 1).compId()));
        }
        return page;
    }

    static void addTo(final Page page, final Call call, final Participant trader)
    {
        final Page.Panel panel = page.panel("FIX sessions")
            .buttons(Cell.button("Add a FIX session", "add-fix-session", "participant", trader.name()));
        final int count = fill(panel, call, each -> each.participantId() == trader.participantId()).size();
        if (count > ROWS)
        {
            panel.note("These are the first of " + count + ". ./gavel fix session list has all.");
        }
    }

    // Gives also those that did not fit.
    private static List<StoredFixSession> fill(
        final Page.Panel panel, final Call call, final Predicate<StoredFixSession> isWanted)
    {
        panel.columns("CompID", "Trader", "For", "Versions", "Logon", "From", "");
        if (call.person().role() != Role.OPERATOR)
        {
            panel.empty("Only an operator sees FIX sessions.");
            return List.of();
        }
        if (!Feature.FIX_SESSIONS.isIn(call.client().behaviourVersion()))
        {
            panel.empty("They are shown once the upgrade has ended.");
            return List.of();
        }
        final List<StoredFixSession> found = Call.await(call.client().fixSessions().all()).stream()
            .filter(each -> !each.isRemoved()).filter(isWanted).toList();
        found.stream().limit(ROWS).forEach(each -> row(panel, call, each));
        return found;
    }

    // One definition that can't be read must not hide a trader's page, which has his kill switch.
    private static void row(final Page.Panel panel, final Call call, final StoredFixSession stored)
    {
        final String name = Call.await(call.client().directory().participant(stored.participantId()))
            .map(Participant::name).orElseThrow();
        final Cell trader = Cell.link(name, "participants", "participant", name);
        final Cell remove = FixSessionActions.removeButton(stored.compId());
        try
        {
            final SessionDefinition session = FixSessionChanges.definition(stored);
            panel.row(session.compId, trader, FixSessionChanges.kind(session), FixSessionChanges.versions(session),
                FixSessionChanges.logon(session),
                session.addresses.isEmpty() ? "Anywhere" : String.join(", ", session.addresses),
                List.of(FixSessionActions.changeButton(session), remove));
        }
        catch (final CommandFailure e)
        {
            panel.row(stored.compId(), trader, Cell.badge("Unreadable", Cell.Tone.BAD), null, null, null, remove);
        }
    }
}
