package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Place;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.table.Lists;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SnapshotLoggedActionDecoder;

import java.util.List;

/** Finds the place that a command means by an asset and a version of its symbol. It changes nothing. */
final class Versions
{
    // Versions from here down count the actions of the asset itself, for a symbol that it no longer has.
    private static final int BEFORE_FIRST_ACTION = -2;

    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final ActionLog log;
    private final PaymentChecks checks;
    private final Doubts doubts;

    Versions(final CommandContext context, final PaymentChecks checks)
    {
        this.context = context;
        this.checks = checks;
        venue = context.venue;
        custody = venue.custody();
        log = venue.assets().actionLog();
        doubts = new Doubts(venue);
    }

    /** How a version relates to the actions that the venue has. */
    enum Kind
    {
        NOT_GIVEN, KNOWN, AHEAD, UNREACHABLE
    }

    /** @param assetId the asset that had the symbol at that version. */
    record Version(Kind kind, int assetId, long afterSeq)
    {
    }

    Version read(final int assetId, final int field)
    {
        final int number = Fields.given(field);
        if (0 == number || !venue.assets().exists(assetId) || isDistrusted(assetId))
        {
            return now(Kind.NOT_GIVEN, assetId);
        }
        if (number >= log.versionOf(assetId))
        {
            return now(number == log.versionOf(assetId) ? Kind.KNOWN : Kind.AHEAD, assetId);
        }
        final List<SnapshotLoggedActionDecoder> own = log.after(assetId, 0);
        final int index = BEFORE_FIRST_ACTION - number;
        final SnapshotLoggedActionDecoder next = index >= 0 && index < own.size() ?
            own.get(index) : log.endOf(venue.assets().symbols().symbol(assetId), number);
        final boolean isReachable = checks.arePaymentsPlaced() && null != next &&
            venue.assets().decimals(next.assetId()) == venue.assets().decimals(assetId);

        return !isReachable ? now(Kind.UNREACHABLE, assetId) :
            isDistrusted(next.assetId()) ? now(Kind.NOT_GIVEN, assetId) : before(next);
    }

    /** The same for a report on a payment that the venue has; null for one that it lacks. */
    Version read(final int assetId, final int field, final Payment known)
    {
        if (null != known && isDistrusted(known.instruction().assetId()))
        {
            return now(Kind.NOT_GIVEN, assetId);
        }

        return read(null == known || checks.arePaymentsPlaced() ? assetId : known.instruction().assetId(), field);
    }

    /** A completion names no symbol. So it means the newest version of that number since the request. */
    Version ofCompletion(final Payment withdrawal, final int field)
    {
        final int assetId = withdrawal.instruction().assetId();
        final Version named = read(assetId, field);
        if (!checks.arePaymentsPlaced() || Kind.NOT_GIVEN == named.kind || field == log.versionOf(assetId))
        {
            return named;
        }
        Version found = Kind.AHEAD == named.kind ? named : now(Kind.NOT_GIVEN, assetId);
        for (final var action : log.after(assetId, venue.lineage().events().seq(withdrawal.paymentId())))
        {
            final SnapshotLoggedActionDecoder end = log.endOf(action.symbol(), field);
            found = null != end && end.actionId() == action.actionId() ? before(action) : found;
        }

        return found;
    }

    private boolean isDistrusted(final int assetId)
    {
        return null != custody.asset(assetId) && doubts.isRenumbered(assetId, custody.asset(assetId).reconciledEpoch);
    }

    private Version now(final Kind kind, final int assetId)
    {
        return new Version(kind, assetId, venue.eventSeq());
    }

    private static Version before(final SnapshotLoggedActionDecoder action)
    {
        return new Version(Kind.KNOWN, action.assetId(), action.beginSeq() - 1);
    }

    /** Whether a report gives an asset's present version, which rules out those that had its symbol before. */
    boolean namesOnly(final int assetId, final int field)
    {
        return field == log.versionOf(assetId) && !doubts.isRenumbered(assetId, 0);
    }

    /** Why a payment that the venue lacks can't be booked at a version; else NONE. */
    RejectReason checkNew(final Version version, final boolean takesMoney)
    {
        return Kind.AHEAD == version.kind || doubts.isAmbiguous(version.assetId, context.participantId()) ?
            RejectReason.NOT_RECONCILED :
            takesMoney && Kind.UNREACHABLE == version.kind ? RejectReason.CORPORATE_ACTION_MISSED : RejectReason.NONE;
    }

    /**
     * Whether the money of a known payment moved after an action that a restore has lost. It waits only while staff
     * may be repeating actions, as its version could also be that of an earlier symbol.
     */
    boolean awaitsAction(final Payment known, final Version version)
    {
        final int assetId = known.instruction().assetId();

        return Kind.AHEAD == version.kind &&
            (checks.isUnreconciled(assetId) || FundingTerms.NONE == custody.custodianOf(assetId));
    }

    /** @param isRestated whether the payment is surely from before a restore. */
    Place placeOfNew(final Version version, final boolean isRestated)
    {
        if (!checks.arePaymentsPlaced())
        {
            return Place.NONE;
        }
        final int assetId = version.assetId;
        final boolean mayBeLost =
            isRestated || custody.asset(assetId).payers.isDue(context.participantId(), venue.lineage().epoch());
        final boolean isGuess = checks.isUnreconciled(assetId) || mayBeLost && doubts.hasActionSinceRestore(assetId);
        // What a custodian reports after its list is new. It has read that version from a venue that may lack actions.
        final boolean mayBeTooLow =
            isGuess && !mayBeLost && checks.isOfCustodian() && version.afterSeq == venue.eventSeq();
        final Place.Basis stated = mayBeTooLow ? Place.Basis.LAST_SO_FAR : Place.Basis.STATED;

        return new Place(version.afterSeq, 0,
            Kind.KNOWN == version.kind ? stated : isGuess ? Place.Basis.GUESSED : Place.Basis.ASSUMED);
    }

    /** The place of a known payment whose money moves. No split meets an open payment, so it crosses none. */
    Place placeOfMove(final Payment known, final Version version)
    {
        final int assetId = known.instruction().assetId();
        final Version unstated = now(Kind.NOT_GIVEN, assetId);
        final Place wanted = placeOfNew(assetId == version.assetId ? version : unstated, false);
        if (!checks.arePaymentsPlaced() || known.place().isProvisional())
        {
            return wanted;
        }
        final long ownSeq = placeOf(known).afterSeq();
        long seq = wanted.afterSeq();
        for (final var split : Lists.all(log.after(assetId, 0), (each) -> ActionLog.termsOf(each).isSplit()))
        {
            seq = split.beginSeq() > ownSeq ? Math.min(seq, split.beginSeq() - 1) : Math.max(seq, split.beginSeq());
        }

        return new Place(seq, 0, wanted.basis());
    }

    Place placeOf(final Payment payment)
    {
        return placeOf(venue, payment);
    }

    static Place placeOf(final Venue venue, final Payment payment)
    {
        return 0 != payment.place().afterSeq() ? payment.place() :
            new Place(venue.lineage().events().seq(payment.changeId()), 0, Place.Basis.STATED);
    }
}
