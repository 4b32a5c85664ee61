package io.gavel.ops.console;

import io.gavel.client.AdminReport;
import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.factor.FactorStore;
import io.gavel.gateway.republish.ApiException;
import io.gavel.schema.LogonKind;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.venue.Epochs;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** Holds staff's second factors against the venue, which knows who needs one, and whose enrolment counts. */
final class FactorLogons
{
    private final OwnLogon console;
    private final Sessions sessions;
    private final FactorTable table;
    private final AuditTrail audit;

    /** Somebody whose password was right, as he was then. The enrolment is 0 where he had no factor. */
    record Claim(String name, Role role, long enrolment, Predicate<StaffLogon> hasSamePassword)
    {
    }

    FactorLogons(final Console.Settings settings, final OwnLogon console, final Sessions sessions,
        final AuditTrail audit)
    {
        this.audit = audit;
        this.console = Objects.requireNonNull(console, "second factors need the console's own password");
        this.sessions = sessions;
        table = new FactorTable(settings);
    }

    /** Checks the password of somebody who needs a factor. Empty for all others, whose password the venue checks. */
    Optional<Claim> claim(final String name, final String password)
    {
        final Optional<StaffLogon> found;
        try
        {
            found = ask(desk -> desk.find(name));
        }
        catch (final ApiException e)
        {
            // Whatever is wrong with the console's own logon, the emergency logon must go on to the venue.
            return Optional.ofNullable(sessions.known().roleOf(name + KnownPeople.WITH_FACTOR, password))
                .map(role -> new Claim(
                name, role, table.enrolmentInUse(name), logon -> logon.hasPassword(password.toCharArray())))
                .filter(claim -> claim.enrolment != 0);
        }
        final Optional<StaffLogon> person =
            found.filter(logon -> logon.kind() == LogonKind.PERSON).map(logon -> agreed(logon, password));
        return person.filter(StaffLogon::needsPass).map(logon ->
        {
            if (!logon.hasPassword(password.toCharArray()))
            {
                throw Sessions.wrongLogon();
            }
            return new Claim(
                name, logon.role(), logon.factorId(), now -> Arrays.equals(now.keyStart(), logon.keyStart()));
        });
    }

    /**
     * Mends what a restore of the venue has lost of a person's factors, and gives his logon as it is then. Factors that
     * were reset are deleted here, so the restored venue names them in vain. Those that it lacks are told to it again.
     */
    private StaffLogon agreed(final StaffLogon logon, final String password)
    {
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
        if (!isLost || !logon.hasPassword(password.toCharArray()))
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
    }

    /** Refuses a claim that no longer holds. While the venue is away, the pass finds that out later. */
    FactorStore storeFor(final Claim claim)
    {
        final Optional<Optional<StaffLogon>> answer = unlessAway(desk -> desk.find(claim.name));
        answer.ifPresent(found -> unchanged(claim, claim.enrolment, found));
        return new FactorStore()
        {
            @Override
            public Row read(final String owner)
            {
                return table.read(owner, claim.enrolment);
            }

            // The venue then refuses a row that still has the code. While it is away, people must still get in.
            @Override
            public boolean renewsIdOnRecovery()
            {
                return answer.isPresent();
            }

            @Override
            public boolean replace(final String owner, final Row next, final String news)
            {
                if (next.enrolment() == claim.enrolment)
                {
                    return table.replace(owner, next);
                }
                // The old row's version decides a race with another request.
                if (claim.enrolment != 0 &&
                    !table.replace(owner, new Row(next.version(), claim.enrolment, read(owner).state())))
                {
                    return false;
                }
                changeEnrolment(claim, next);
                return true;
            }
        };
    }

    // The venue may take a command whose answer is lost. So a row is written before it, and deleted only after it.
    private void changeEnrolment(final Claim claim, final FactorStore.Row next)
    {
        final int id = unchanged(claim, claim.enrolment, ask(desk -> desk.find(claim.name))).participantId();
        if (next.enrolment() != 0)
        {
            table.replace(claim.name, next);
        }
        final AdminReport report = ask(desk -> desk.setFactor(id, claim.enrolment, next.enrolment()));
        if (report.isRejected())
        {
            table.delete(claim.name, next.enrolment());
        }
        ApiException.check(report.rejectReason() != RejectReason.INVALID_ROLE,
            "the first operator must change the password that the nodes' configuration gave him first");
        OwnLogon.result(report);
        onTaken(claim.name, next.enrolment(), report);
        sessions.onAccessChanged(claim.name, sessions.now().toEpochMilli());
        sessions.endAllOf(claim.name, null);
    }

    boolean isDemanded()
    {
        return unlessAway(StaffDesk::list).map(staff -> staff.isDemanded()).orElse(true);
    }

    /** For somebody who has just shown a factor of this enrolment. */
    Sessions.Session logOn(final Claim claim, final long enrolment)
    {
        final Pass pass = new Pass(console, () -> unchanged(claim, enrolment, ask(desk -> desk.find(claim.name))));
        return sessions.vouch(claim.name, claim.role, pass, new Proof(Proof.FACTOR, sessions.now(), enrolment));
    }

    private static StaffLogon unchanged(final Claim claim, final long enrolment, final Optional<StaffLogon> found)
    {
        if (found.filter(logon -> logon.kind() != LogonKind.PERSON).isPresent())
        {
            throw new ApiException(403, "NOT_PERMITTED", "a " + found.get().kind() + " logon has no second factor");
        }
        return found.filter(logon -> logon.role() == claim.role && logon.factorId() == enrolment && !logon.isDisabled())
            .filter(claim.hasSamePassword)
            .orElseThrow(() -> new ApiException(403, "NOT_PERMITTED", "your logon has changed: log on again"));
    }

    private <T> T ask(final Function<StaffDesk, CompletableFuture<T>> question)
    {
        return ConsoleRoutes.refusing(() -> Call.await(question.apply(console.desk("second factor"))));
    }

    private <T> Optional<T> unlessAway(final Function<StaffDesk, CompletableFuture<T>> question)
    {
        try
        {
            return Optional.of(ask(question));
        }
        catch (final ApiException e)
        {
            if (e.httpStatus() != 503)
            {
                throw e;
            }
            return Optional.empty();
        }
    }
}
