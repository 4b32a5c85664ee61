package io.gavel.ops.console;

import io.gavel.client.AdminReport;
import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.factor.FactorStore;
import io.gavel.http.ApiException;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Epochs;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps the console's table of second factors in step with the venue, which knows whose enrolment counts. It serves
 * people with a password and those of an identity provider alike. For any thread.
 */
final class Enrolments
{
    private final OwnLogon console;
    private final Sessions sessions;
    private final AuditTrail audit;
    private final FactorTable table;
    private final FactorPeers peers;

    Enrolments(final Console.Settings settings, final OwnLogon console, final Sessions sessions, final AuditTrail audit)
    {
        this.console = console;
        this.sessions = sessions;
        this.audit = audit;
        table = new FactorTable(settings);
        peers = new FactorPeers(settings);
    }

    /** For when the venue can't say. 0 where he has none. */
    long inUse(final String name)
    {
        return table.enrolmentInUse(name);
    }

    /**
     * Mends what a restore of the venue has lost of a person's factors, and gives his logon as it is then. Factors that
     * were reset are deleted here, so the restored venue names them in vain. Those that it lacks are told to it again.
     *
     * @param isHimself whether the caller has shown the person's password, or has signed on as him.
     */
    StaffLogon agreed(final StaffLogon logon, final BooleanSupplier isHimself)
    {
        peers.share(logon.name());
        final FactorTable.Taken taken = table.taken(logon.name()).orElse(null);
        if (taken == null)
        {
            return logon;
        }
        if (audit.lastFactorReset(logon.participantId()) > taken.eventId())
        {
            table.delete(logon.name(), taken.enrolment());
            return logon;
        }

        final boolean isLost = taken.enrolment() != logon.factorId() && epochs().isLost(taken.eventId());
        if (!isLost || !isHimself.getAsBoolean())
        {
            return logon;
        }
        final AdminReport report =
            ask(desk -> desk.setFactor(logon.participantId(), logon.factorId(), taken.enrolment()));
        OwnLogon.result(report);
        onTaken(logon.name(), taken.enrolment(), report);
        return ask(desk -> desk.find(logon.name())).orElseThrow(Sessions::wrongLogon);
    }

    private Epochs epochs()
    {
        return ConsoleRoutes.refusing(() -> Call.await(console.epochs()));
    }

    private void onTaken(final String name, final long enrolment, final AdminReport report)
    {
        table.noteTaken(name, new FactorTable.Taken(enrolment, epochs().id(report.eventSeq())));
        table.keepOnly(name, enrolment);
        peers.share(name);
    }

    /**
     * The factors of one enrolment.
     *
     * @param logon        asks the venue for the person, and throws where he has changed.
     * @param isVenueThere whether the venue has just answered.
     */
    FactorStore store(final long enrolment, final Supplier<StaffLogon> logon, final boolean isVenueThere)
    {
        return new FactorStore()
        {
            @Override
            public Row read(final String owner)
            {
                peers.share(owner);
                return table.read(owner, enrolment);
            }

            // The venue then refuses a row that still has the code. While it is away, people must still get in.
            @Override
            public boolean renewsIdOnRecovery()
            {
                return isVenueThere;
            }

            @Override
            public boolean replace(final String owner, final Row next, final String news)
            {
                if (next.enrolment() == enrolment)
                {
                    final boolean isReplaced = table.replace(owner, next);
                    peers.share(owner);
                    return isReplaced;
                }
                // The old row's version decides a race with another request.
                if (enrolment != 0 &&
                    !table.replace(owner, new Row(next.version(), enrolment, table.read(owner, enrolment).state())))
                {
                    return false;
                }
                change(logon.get(), next);
                return true;
            }
        };
    }

    // The venue may take a command whose answer is lost. So a row is written before it, and deleted only after it.
    private void change(final StaffLogon logon, final FactorStore.Row next)
    {
        final String name = logon.name();
        if (next.enrolment() != 0)
        {
            table.replace(name, next);
        }
        final AdminReport report =
            ask(desk -> desk.setFactor(logon.participantId(), logon.factorId(), next.enrolment()));
        if (report.isRejected())
        {
            table.delete(name, next.enrolment());
        }
        ApiException.check(report.rejectReason() != RejectReason.INVALID_ROLE,
            "the first operator must change the password that the nodes' configuration gave him first");
        OwnLogon.result(report);
        onTaken(name, next.enrolment(), report);

        if (FactorStore.areOfSameFactors(logon.factorId(), next.enrolment()))
        {
            ask(desk -> desk.find(name)).ifPresent(sessions::onRecoveryCodeUsed);
            return;
        }
        sessions.onAccessChanged(name, sessions.now().toEpochMilli());
        sessions.endAllOf(name, null);
    }

    <T> T ask(final Function<StaffDesk, CompletableFuture<T>> question)
    {
        return ConsoleRoutes.refusing(() -> Call.await(question.apply(console.desk("second factor"))));
    }
}
