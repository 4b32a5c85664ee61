package io.gavel.engine.query;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Destinations;
import io.gavel.engine.account.FundingDays;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.admin.Permissions;
import io.gavel.engine.funding.Doubts;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.table.Lists;
import io.gavel.schema.DestinationReplyEncoder;
import io.gavel.schema.FundingTermsReplyEncoder;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentQueryDecoder;
import io.gavel.schema.PaymentReplyEncoder;
import io.gavel.schema.PaymentView;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;
import io.gavel.venue.HistoryCursor;

import java.util.ArrayList;
import java.util.List;

/** Answers the questions on payments, funding terms and destinations, a bounded page at a time. */
final class FundingQueries
{
    private static final int PAGE_PAYMENTS = 16;
    // Payments that one page looks at, so that no query holds trading up for long.
    private static final int PAGE_LOOKS = 4_096;

    private final Venue venue;
    private final Custody custody;
    private final Participant asker;
    private final boolean seesAll;
    private final boolean forgets;
    // Of the page of payments that is being gathered.
    private final List<Payment> found = new ArrayList<>();
    private int looks;
    private long nextCursor;
    private boolean hasMore;
    private boolean hasGap;

    /** For one query. */
    FundingQueries(final Venue venue, final Participant asker)
    {
        this.venue = venue;
        this.asker = asker;
        custody = venue.custody();
        seesAll = Permissions.seesAll(asker.role());
        forgets = venue.behaviour().has(Feature.FORGOTTEN_PAYMENTS);
    }

    /** Gathers a page. Gives why there is none; else NONE. */
    RejectReason find(final PaymentQueryDecoder query)
    {
        final boolean isTrader = Role.TRADER == asker.role();
        final int view = query.viewRaw();
        final int kind = query.kindRaw();
        final boolean isKind = PaymentKind.NULL_VAL.value() == kind || PaymentKind.DEPOSIT.value() == kind ||
            PaymentKind.WITHDRAWAL.value() == kind;
        final int viewMax =
            (venue.behaviour().has(Feature.PLACED_PAYMENTS) ? PaymentView.UNPLACED : PaymentView.OPEN).value();
        final boolean isOfOthers = view >= PaymentView.CHANGED.value() && view <= viewMax ||
            PaymentView.OF_TRADER.value() == view && query.participantId() != asker.participantId();
        final boolean mayAsk = seesAll || Role.CUSTODIAN == asker.role() || isTrader && !isOfOthers;
        final boolean isWellFormed = isKind && view >= PaymentView.BY_ID.value() && view <= viewMax;
        final RejectReason reason = check(mayAsk, isWellFormed);
        if (RejectReason.NONE == reason)
        {
            gather(query);
        }
        final boolean asksForOne = PaymentView.BY_ID.value() == view || PaymentView.BY_REFERENCE.value() == view;

        return RejectReason.NONE == reason && asksForOne && found.isEmpty() ? RejectReason.UNKNOWN_PAYMENT : reason;
    }

    private RejectReason check(final boolean mayAsk, final boolean isWellFormed)
    {
        if (!mayAsk)
        {
            return RejectReason.NOT_PERMITTED;
        }
        if (0 != venue.shards().ownId)
        {
            return RejectReason.WRONG_SHARD;
        }
        return isWellFormed ? RejectReason.NONE : RejectReason.MALFORMED_COMMAND;
    }

    private void gather(final PaymentQueryDecoder query)
    {
        final Payments payments = custody.payments();
        final long cursor = query.cursor();
        nextCursor = cursor;
        switch (query.view())
        {
            case BY_ID -> look(query, payments.getWithTerms(cursor), 0);
            case BY_REFERENCE -> look(query, deposit(query.assetId(), query.reference()), 0);
            case OF_TRADER -> gatherHistory(query, payments);
            case CHANGED ->
            {
                payments.forEachChanged(cursor, (each) -> look(query, each, each.changeId()));
                hasGap = Math.max(0, cursor) < payments.gaps.changeId;
                nextCursor = hasGap && !hasMore ? Math.max(nextCursor, payments.gaps.changeId) : nextCursor;
            }
            case UNPLACED ->
                payments.forEachProvisional(query.assetId(), cursor, (row, each) -> look(query, each, row + 1));
            default -> gatherOpen(query, payments);
        }
    }

    private void gatherHistory(final PaymentQueryDecoder query, final Payments payments)
    {
        final int ownerId = query.participantId();
        final long cursor = query.cursor();
        hasGap = null != venue.participants().get(ownerId) && payments.gaps.has(ownerId, query.kind());
        if (forgets && !HistoryCursor.isOfRow(cursor))
        {
            payments.forEachBelowId(ownerId, HistoryCursor.paymentId(cursor),
                (each) -> look(query, each, HistoryCursor.below(each.paymentId())));
        }
        else
        {
            payments.forEachOf(
                ownerId, cursor <= 0 ? Long.MAX_VALUE : cursor - 1, (row, each) -> look(query, each, row + 1));
        }
    }

    private void gatherOpen(final PaymentQueryDecoder query, final Payments payments)
    {
        if (forgets)
        {
            payments.firstOpen(query.cursor(), PAGE_PAYMENTS + 1, (each) -> isWanted(query, each)).all()
                .forEachLong((row) -> look(query, payments.at((int)row), row + 1));
        }
        else
        {
            payments.forEachOpen(query.cursor(), (row, each) -> look(query, each, row + 1));
        }
    }

    // The asker's own, else the newest. A custodian must not take another's for a deposit that it has reported.
    private Payment deposit(final int assetId, final String reference)
    {
        final Payment named = Lists.last(custody.payments().deposits(assetId, reference),
            (each) -> isShown(each, custody.isOfKnownCustodian(each)), null);

        return null == named ? null : custody.payments().getWithTerms(named.paymentId());
    }

    private boolean isShown(final Payment payment, final boolean isOnlyForItsCustodian)
    {
        if (Role.CUSTODIAN != asker.role())
        {
            return seesAll || payment.instruction().participantId() == asker.participantId();
        }
        final boolean isOwned =
            venue.behaviour().has(Feature.OWNED_PAYMENTS) && FundingTerms.NONE != payment.custodianId();
        final boolean isOfItsAsset = custody.custodianOf(payment.instruction().assetId()) == asker.participantId();

        return isOwned ? payment.custodianId() == asker.participantId() || isOfItsAsset && !isOnlyForItsCustodian :
            isOfItsAsset;
    }

    // Gives false, and leaves the payment to the next page, where this one is full.
    private boolean look(final PaymentQueryDecoder query, final Payment payment, final long cursorAfter)
    {
        hasMore = PAGE_PAYMENTS == found.size() || PAGE_LOOKS == looks++;
        if (hasMore || null == payment)
        {
            return false;
        }
        nextCursor = cursorAfter;
        if (isWanted(query, payment))
        {
            found.add(payment);
        }

        return true;
    }

    // A custodian takes the open payments for its own unfinished work.
    private boolean isWanted(final PaymentQueryDecoder query, final Payment payment)
    {
        final boolean isOfAsset = 0 == query.assetId() || query.assetId() == payment.instruction().assetId();
        final boolean isOfKind = PaymentKind.NULL_VAL == query.kind() || query.kind() == payment.instruction().kind();
        if (!isOfAsset || !isOfKind)
        {
            return false;
        }
        return (PaymentView.UNPLACED != query.view() || new Doubts(venue).isUnplaced(payment)) &&
            isShown(payment, PaymentView.OPEN == query.view());
    }

    /** Writes the page that {@link #find} has gathered. */
    PaymentReplyEncoder payments(final PaymentReplyEncoder reply)
    {
        reply.forgottenChangeId(hasGap ? custody.payments().gaps.changeId : 0)
            .forgottenNs(hasGap ? custody.payments().gaps.changedNs : 0);
        final PaymentReplyEncoder.PaymentsEncoder rows =
            reply.nextCursor(nextCursor).more((short)(hasMore ? 1 : 0)).paymentsCount(found.size());
        for (final Payment payment : found)
        {
            final int at = reply.limit();
            rows.next();
            payment.encode(reply.buffer(), at);
        }

        return reply;
    }

    FundingTermsReplyEncoder terms(final int afterAssetId, final FundingTermsReplyEncoder reply)
    {
        final int[] ids =
            venue.assets().ids().after(afterAssetId, Queries.PAGE_ROWS, (id) -> null != custody.asset(id));
        final FundingTermsReplyEncoder.TermsEncoder rows =
            reply.nextAssetId(Queries.PAGE_ROWS == ids.length ? ids[ids.length - 1] : 0).termsCount(ids.length);
        final boolean hasPayers = venue.behaviour().has(Feature.OWNED_PAYMENTS);
        for (final int id : ids)
        {
            final Custody.FundedAsset asset = custody.asset(id);
            final FundingDays.Day today = custody.days().today(asker.participantId(), id, venue.timeNs());
            final int epoch = venue.lineage().epoch();
            final int at = reply.limit();
            final boolean isDue = hasPayers && asset.payers.isDue(asker.participantId(), epoch);
            rows.next().unreconciledEpoch(asset.reconciledEpoch == epoch && !isDue ? 0 : epoch)
                .assetVersion(hasPayers ? venue.assets().actionLog().versionOf(id) : 0)
                .awaitsStaff((short)(hasPayers && asset.payers.awaitsStaff(epoch) ? 1 : 0))
                .awaitsCustodian((short)(hasPayers && asset.payers.awaitsCustodian(epoch) ? 1 : 0))
                .askerIsDue((short)(isDue ? 1 : 0)).unheardCustodianId(seesAll ? asset.payers.unheardId() : 0)
                .withdrawnTodayMinor(today.outMinor()).creditedTodayMinor(today.inMinor());
            asset.terms.encode(reply.buffer(), at);
            if (!seesAll && asset.terms.custodianId() != asker.participantId())
            {
                rows.custodianDayLimitMinor(FundingTerms.NONE);
            }
        }

        return reply;
    }

    /** Why the asker gets no list of a participant's destinations; else NONE. */
    RejectReason checkDestinations(final int participantId)
    {
        return !seesAll && (Role.TRADER != asker.role() || participantId != asker.participantId()) ?
            RejectReason.NOT_PERMITTED :
            0 != venue.shards().ownId ? RejectReason.WRONG_SHARD :
            null == venue.participants().get(participantId) ? RejectReason.UNKNOWN_PARTICIPANT : RejectReason.NONE;
    }

    DestinationReplyEncoder destinations(final int participantId, final DestinationReplyEncoder reply)
    {
        final List<Destinations.Destination> all = custody.destinations().of(participantId);
        final DestinationReplyEncoder.DestinationsEncoder rows = reply.destinationsCount(all.size());
        all.forEach((each) -> rows.next().registeredNs(each.registeredNs())
            .usableNs(each.registeredNs() + custody.asset(each.assetId()).terms.destinationWaitNs())
            .assetId(each.assetId()).address(each.address()).tag(each.tag()));

        return reply;
    }
}
