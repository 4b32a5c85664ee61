package io.gavel.ops.console;

import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.factor.FactorStore;
import io.gavel.http.ApiException;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;

import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** Logs on people who have a password and a second factor. The venue knows who needs one. */
final class FactorLogons
{
    private final OwnLogon console;
    private final Sessions sessions;
    private final Enrolments enrolments;

    /** Somebody whose password was right, as he was then. The enrolment is 0 where he had no factor. */
    record Claim(String name, Role role, long enrolment, Predicate<StaffLogon> hasSamePassword)
    {
    }

    FactorLogons(final Console.Settings settings, final OwnLogon console, final Sessions sessions,
        final AuditTrail audit)
    {
        this.console = Objects.requireNonNull(console, "second factors need the console's own password");
        this.sessions = sessions;
        enrolments = new Enrolments(settings, console, sessions, audit);
    }

    /** Checks the password of somebody who needs a factor. Empty for all others, whose password the venue checks. */
    Optional<Claim> claim(final String name, final String password)
    {
        final Optional<StaffLogon> found;
        try
        {
            found = enrolments.ask(desk -> desk.find(name));
        }
        catch (final ApiException e)
        {
            // Whatever is wrong with the console's own logon, the emergency logon must go on to the venue.
            return Optional.ofNullable(sessions.roleWhileAway(name + KnownPeople.WITH_FACTOR, password))
                .map(role -> new Claim(
                name, role, enrolments.inUse(name), logon -> logon.hasPassword(password.toCharArray())))
                .filter(claim -> claim.enrolment != 0);
        }
        final Optional<StaffLogon> person = found.filter(logon -> logon.kind() == LogonKind.PERSON)
            .map(logon -> enrolments.agreed(logon, () -> logon.hasPassword(password.toCharArray())));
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

    /** Refuses a claim that no longer holds. While the venue is away, the pass finds that out later. */
    FactorStore storeFor(final Claim claim)
    {
        final Optional<Optional<StaffLogon>> answer = unlessAway(desk -> desk.find(claim.name));
        answer.ifPresent(found -> unchanged(claim, claim.enrolment, found));
        return enrolments.store(claim.enrolment,
            () -> unchanged(claim, claim.enrolment, enrolments.ask(desk -> desk.find(claim.name))), answer.isPresent());
    }

    boolean isDemanded()
    {
        return unlessAway(StaffDesk::list).map(staff -> staff.isDemanded()).orElse(true);
    }

    /** For somebody who has just shown a factor of this enrolment. */
    Sessions.Session logOn(final Claim claim, final long enrolment)
    {
        final Pass pass =
            new Pass(console, () -> unchanged(claim, enrolment, enrolments.ask(desk -> desk.find(claim.name))));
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

    private <T> Optional<T> unlessAway(final Function<StaffDesk, CompletableFuture<T>> question)
    {
        try
        {
            return Optional.of(enrolments.ask(question));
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
