package io.gavel.ops.console;

import io.gavel.client.AdminReport;
import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.http.ApiException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.console.AuditTrail.Outcome;
import io.gavel.ops.console.Sessions.Session;
import io.gavel.schema.LogonKind;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;

import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import static io.gavel.ops.console.Identity.refusal;

/** Finds the provider's people at the venue, and gives them sessions. For any thread. */
final class SingleSignOn
{
    final ProviderSettings settings;
    final Provider provider;
    final ProviderWatch watch;
    /** Null where the provider gives the fresh proof. */
    final ProviderFactors factors;

    private final Sessions sessions;
    private final OwnLogon console;
    private final AuditTrail audit;

    SingleSignOn(final Console.Settings all, final Sessions sessions, final OwnLogon console, final AuditTrail audit)
    {
        settings = new ProviderSettings(all.singleSignOn);
        if (settings.asksFactor && all.factors == null)
        {
            throw new CommandFailure(
                all.singleSignOn + ": fresh.proof=factor needs --factor-key-file", Errors.WRONG_ARGUMENT, null);
        }
        this.sessions = sessions;
        this.console = Objects.requireNonNull(console, "single sign-on needs the console's own password");
        this.audit = audit;
        provider = new Provider(settings);
        watch = new ProviderWatch(provider, settings.outage, sessions, audit);
        factors = settings.asksFactor ? new ProviderFactors(all, this, console, sessions, audit) : null;
    }

    /** Adds a newcomer. While the venue is away, it is empty for those who came lately, and refuses all others. */
    Optional<StaffLogon> find(final Identity identity)
    {
        try
        {
            final StaffLogon logon = ConsoleRoutes.refusing(() -> admit(identity));
            return Optional.of(factors == null ? logon : factors.agreed(logon));
        }
        catch (final ApiException e)
        {
            if (e.httpStatus() != 503)
            {
                throw e;
            }
            sessions.requireNewestAccess();
            if (sessions.known().nameFrom(origin(identity)).isEmpty())
            {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Begins a session that lasts while the provider confirms him. */
    Session logOn(final Identity identity, final Optional<StaffLogon> found, final String address) throws IOException
    {
        // The provider may only have recognised his browser, so this is not fresh.
        final Proof proof = factors == null ? new Proof(Proof.PROVIDER, Instant.EPOCH) :
            new Proof(Proof.FACTOR, Instant.EPOCH, found.map(StaffLogon::factorId).orElse(0L));
        proof.holdUntil(sessions.now().plus(settings.outage));
        final Pass pass = new Pass(console, () -> admit(identity));
        found.ifPresent(pass::holder);
        final String name = found.map(StaffLogon::name).or(() -> sessions.known().nameFrom(origin(identity)))
            .orElseThrow(Person::venueAway);
        final Session session = sessions.vouch(name, identity.role(), pass, proof);
        watch.add(session, identity, address);
        if (session.person().isConnected())
        {
            sessions.known().remember(session.person(), Secrets.random(), origin(identity));
        }
        return session;
    }

    /** For the audit trail's row of a logon. */
    static String note(final Identity identity)
    {
        return "By single sign-on as " + identity.name() + ", subject " + identity.subject() + ".";
    }

    private String origin(final Identity identity)
    {
        return settings.issuer + " " + identity.subject();
    }

    private StaffLogon admit(final Identity identity)
    {
        final Role role = identity.role();
        final String wanted = identity.nameForVenue();
        final StaffDesk desk = console.desk("single sign-on");
        final String name = spelledAsAtVenue(wanted, identity, Call.await(desk.list()).logons());
        final AdminReport report =
            Call.await(desk.admit(name, settings.issuer.getValue(), identity.subject().getValue(), role));
        if (report.rejectReason() == RejectReason.DUPLICATE_NAME)
        {
            // A made-up name would let somebody who also has a password approve his own withdrawal.
            throw refusal("the venue has somebody else named " + name + ": ask an operator");
        }
        if (report.rejectReason() == RejectReason.NOT_PERMITTED)
        {
            throw refusal("the venue has disabled " + name + ", or taken him off its staff");
        }
        return Call.await(desk.find((int)OwnLogon.result(report)))
            .orElseThrow(() -> refusal("the venue has taken " + name + " off its staff"));
    }

    // The venue hands a name over only as it is spelled there, but takes any other case of it for a clash.
    private String spelledAsAtVenue(final String name, final Identity identity, final List<StaffLogon> staff)
    {
        final Optional<StaffLogon> same = ofProvider(name, staff);
        final boolean hasSignedOn = same.filter(logon -> !logon.isUnclaimed()).isPresent();
        if (!hasSignedOn && settings.nameDomain.isEmpty() && identity.name().contains("@"))
        {
            // Rita of any domain must not become rita, and the real one must not become a second operator.
            final String beforeDomain = Identity.fitted(identity.name().substring(0, identity.name().indexOf('@')));
            ofProvider(beforeDomain, staff).filter(logon -> logon.isUnclaimed() && !logon.isDisabled())
                .ifPresent(logon ->
                {
                    throw refusal("the venue keeps the name " + logon.name() + " for somebody of the provider, and " +
                        "can't tell whether that is " + identity.name() + ": have an operator set name.domain");
                });
        }
        return same.map(StaffLogon::name).orElse(name);
    }

    // The first rules allowed names that differ only in case.
    private static Optional<StaffLogon> ofProvider(final String name, final List<StaffLogon> staff)
    {
        return staff.stream().filter(each -> each.kind() == LogonKind.PROVIDER && each.name().equalsIgnoreCase(name))
            .max(Comparator.comparing(each -> each.name().equals(name)));
    }

    /** Takes a fresh authentication, if it is that of the session's own person. */
    void proveAgain(final Session session, final Identity identity, final String address)
    {
        final String name = session.person().name();
        if (!watch.subjectOf(session).orElseThrow(() -> refusal("the session has ended meanwhile: log on"))
            .equals(identity.subject()))
        {
            throw refusal("the session is of " + name + ", but somebody else has signed in");
        }
        if (identity.role() != session.person().role())
        {
            throw refusal("the provider's groups now make " + name + " " + identity.role());
        }
        audit.note(name, address, "Prove again", "single sign-on", Outcome.DONE, "");
        session.proof().holdUntil(sessions.now().plus(settings.outage));
        session.proof().renew(sessions.now());
    }
}
