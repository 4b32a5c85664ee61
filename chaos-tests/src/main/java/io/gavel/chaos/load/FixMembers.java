package io.gavel.chaos.load;

import io.gavel.chaos.load.FixMember.Terms;
import io.gavel.client.GavelOperator;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.schema.Role;
import io.gavel.trading.fix.SessionDefinition;
import org.agrona.CloseHelper;
import quickfix.FixVersions;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.ops.cli.VenueOptions.done;

/**
 * Three firms that trade by FIX through two gateways. One has two sessions for orders, which prefer different gateways,
 * and a drop copy. One has cancel on disconnect. One has desks, and sends mass cancels.
 */
public final class FixMembers implements AutoCloseable
{
    /** Of the session that has cancel on disconnect. */
    public static final Duration COUNTDOWN = Duration.ofSeconds(20);

    private static final long PAUSE_MS = 25;

    private final GavelOperator admin;
    private final List<LocalClientGateway> gateways;
    private final Path logs;
    private final long seed;
    private final List<FixMember> all = new ArrayList<>();
    private FixMember guarded;

    /** Nobody is there until {@link #open()}. The engines write their messages into the directory {@code logs}. */
    public FixMembers(
        final GavelOperator admin, final List<LocalClientGateway> gateways, final Path logs, final long seed)
    {
        this.admin = admin;
        this.gateways = gateways;
        this.logs = logs;
        this.seed = seed;
    }

    /** Adds the firms and their sessions, and lets them trade. */
    public void open() throws InterruptedException
    {
        final int twin = firm("twin");
        // A drop copy begins at its first logon.
        add(new Terms("TWIN-COPY", FixVersions.BEGINSTRING_FIX44, true, List.of(), false), twin, gateways, 0)
            .awaitAdmission();
        add(new Terms("TWIN1", FixVersions.BEGINSTRING_FIX44, false, List.of(), false), twin, gateways, 0);
        add(new Terms("TWIN2", FixVersions.BEGINSTRING_FIXT11, false, List.of(), false), twin, gateways.reversed(), 0);
        guarded = add(new Terms("GUARDED", FixVersions.BEGINSTRING_FIX42, false, List.of(), false), firm("guarded"),
            gateways, (int)COUNTDOWN.toSeconds());
        add(new Terms("DESKS", FixVersions.BEGINSTRING_FIX44, false, List.of("CASH", "ALGO", "RETAIL"), true),
            firm("desks"), gateways, 0);
        all.forEach(member -> member.trade(PAUSE_MS));
    }

    private int firm(final String name) throws InterruptedException
    {
        final int participantId = (int)done(admin.addParticipant(name, FixMember.PASSWORD.toCharArray(), Role.TRADER));
        TradingLoad.fundedAccount(admin, participantId);

        return participantId;
    }

    private FixMember add(final Terms terms, final int participantId, final List<LocalClientGateway> addresses,
        final int countdownSeconds) throws InterruptedException
    {
        final SessionDefinition session = new SessionDefinition().withVenueTags().password(FixMember.PASSWORD);
        session.compId = terms.name();
        session.participantId = participantId;
        session.isDropCopy = terms.isDropCopy();
        session.cancelOnDisconnectSeconds = countdownSeconds;
        done(admin.defineFixSession(session.compId, participantId, session.toBytes()));
        all.add(new FixMember(terms, participantId, addresses, logs, seed + all.size()));

        return all.getLast();
    }

    public List<FixMember> all()
    {
        return List.copyOf(all);
    }

    /** The one with cancel on disconnect. It always has an open order. */
    public FixMember guarded()
    {
        return guarded;
    }

    /** Each sends many requests at once. */
    public void burst()
    {
        all.forEach(FixMember::burst);
    }

    /** Waits until each has been served so many more times. */
    public void awaitAnswersOfEach(final int more) throws InterruptedException
    {
        final List<Integer> before = all.stream().map(FixMember::answered).toList();
        for (int i = 0; i < all.size(); i++)
        {
            all.get(i).awaitAnswered(before.get(i) + more);
        }
    }

    /** They send no more, and stay logged on. */
    public void rest() throws InterruptedException
    {
        for (final FixMember member : all)
        {
            member.rest();
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(all);
    }
}
