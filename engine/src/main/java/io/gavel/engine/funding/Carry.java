package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.CorporateAction.Terms;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Place;
import io.gavel.engine.table.Lists;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SnapshotLoggedActionDecoder;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.schema.RejectReason.NONE;

/**
 * What one command moves to carry a payment across corporate actions: the shares that splits have made of it, and the
 * cash that it has earned. Each action rounds the payment as it would a balance. What somebody lacks becomes a debt.
 */
final class Carry
{
    private static final int ACTIONS_MAX = 256;
    private static final int OUTSIDE = 0;

    private final Venue venue;
    private final Bookings bookings;
    private final long paymentId;
    private final List<Move> moves = new ArrayList<>();
    private boolean isTooFar;

    /** Cash of an action comes from its payer. Shares come from outside, and have no action. */
    private record Route(int holderId, int assetId, long actionId, Terms terms)
    {
        int payerId()
        {
            return null == terms ? OUTSIDE : terms.payerAccountId();
        }
    }

    /**
     * @param minor         what the holder gets; below zero for what he gives back.
     * @param fractionParts what a split's cash is for, with the same sign.
     */
    private record Move(Route route, BigDecimal minor, long fractionParts)
    {
        int fromId()
        {
            return minor.signum() > 0 ? route.payerId() : route.holderId;
        }
    }

    Carry(final Venue venue, final Bookings bookings, final long paymentId)
    {
        this.venue = venue;
        this.bookings = bookings;
        this.paymentId = paymentId;
    }

    /** Adds what the actions after a place make of a payment, or with the sign -1 takes that back. */
    Carry add(final Payment.Instruction paid, final PaymentStatus status, final Place place, final int sign)
    {
        final long untilSeq = 0 == place.afterSeq() ? 0 : hasMoved(status) ? Long.MAX_VALUE : place.reversedSeq();
        final List<SnapshotLoggedActionDecoder> actions = Lists.all(
            venue.assets().actionLog().after(paid.assetId(), place.afterSeq()), (each) -> each.beginSeq() < untilSeq);
        if (actions.size() > ACTIONS_MAX)
        {
            isTooFar = true;
            return this;
        }
        for (final Move part : parts(paid, sign))
        {
            final BigDecimal direction = BigDecimal.valueOf(part.minor.signum());
            long minor = part.minor.abs().longValueExact();
            for (final SnapshotLoggedActionDecoder action : actions)
            {
                final Terms terms = ActionLog.termsOf(action);
                if (terms.paysCash() && terms.payerAccountId() != part.route.holderId)
                {
                    merge(new Route(part.route.holderId, terms.cashAssetId(), action.actionId(), terms),
                        terms.cashMinor(minor, venue.assets()).multiply(direction),
                        terms.fractionParts(minor) * part.minor.signum());
                }
                minor = terms.quantity(minor, RoundingMode.DOWN);
            }
            if (hasMoved(status))
            {
                merge(part.route, BigDecimal.valueOf(minor).multiply(direction).subtract(part.minor), 0);
            }
        }

        return this;
    }

    /** Takes back the payment's own amount and fee too. */
    void undo(final Payment payment)
    {
        if (hasMoved(payment.status()))
        {
            parts(payment.instruction(), -1).forEach((part) -> merge(part.route, part.minor, 0));
        }
    }

    private static boolean hasMoved(final PaymentStatus status)
    {
        return PaymentStatus.CREDITED == status || PaymentStatus.COMPLETED == status;
    }

    private List<Move> parts(final Payment.Instruction paid, final int sign)
    {
        final long minor = PaymentKind.DEPOSIT == paid.kind() ? paid.amountMinor() : -paid.withFeeMinor();

        return List.of(shares(paid.accountId(), paid.assetId(), sign * minor),
            shares(venue.fees().accountId(), paid.assetId(), sign * paid.feeMinor()));
    }

    private static Move shares(final int holderId, final int assetId, final long minor)
    {
        return new Move(new Route(holderId, assetId, 0, null), BigDecimal.valueOf(minor), 0);
    }

    private void merge(final Route route, final BigDecimal minor, final long fractionParts)
    {
        final Move known =
            Lists.first(moves, (each) -> each.route.equals(route), new Move(route, BigDecimal.ZERO, 0));
        moves.remove(known);
        if (0 != known.minor.add(minor).signum())
        {
            moves.add(new Move(route, known.minor.add(minor), known.fractionParts + fractionParts));
        }
    }

    /**
     * Why it can't be booked now; else NONE.
     *
     * @param ownMinor what the command itself adds to the available balance of the payment's account.
     */
    RejectReason check(final Payment.Instruction paid, final long ownMinor)
    {
        if (moves.isEmpty() && !isTooFar)
        {
            return NONE;
        }
        final List<Move> all = new ArrayList<>(moves);
        all.add(shares(paid.accountId(), paid.assetId(), ownMinor));
        RejectReason reason = !isTooFar && venue.accounts().balances().hasRoomFor(2 * all.size()) &&
            venue.accounts().funds().hasRoomFor(all.size()) ? NONE : RejectReason.TOO_MANY;
        for (int i = 0; NONE == reason && i < all.size(); i++)
        {
            reason = check(all.get(i), all);
        }

        return reason;
    }

    private RejectReason check(final Move move, final List<Move> all)
    {
        final int assetId = move.route.assetId;
        final List<Move> inAsset = Lists.all(all, (each) -> assetId == each.route.assetId);
        final boolean fits = sum(inAsset) <= Ledger.TOTAL_MAX - venue.accounts().funds().debtMinorIn(assetId) &&
            venue.accounts().canDeposit(assetId, sum(inAsset));

        // The log has no payer of an action from before behaviour 13.
        return null != move.route.terms && OUTSIDE == move.route.payerId() ? RejectReason.CORPORATE_ACTION_MISSED :
            venue.corporateAction().freezes(assetId) ? RejectReason.ACTION_UNDER_WAY :
            !fits ? RejectReason.BALANCE_OVERFLOW :
            !bookings.hasRoomForExitBalance(move.route.holderId, assetId) ? RejectReason.TOO_MANY :
            OUTSIDE == move.fromId() ? NONE : bookings.checkLend(
                move.fromId(), assetId, sum(Lists.all(inAsset, (each) -> each.fromId() == move.fromId())));
    }

    // Without their signs, and at most what a long holds.
    private static long sum(final List<Move> some)
    {
        BigDecimal sum = BigDecimal.ZERO;
        for (final Move move : some)
        {
            sum = sum.add(move.minor.abs());
        }

        return sum.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact();
    }

    /**
     * Emits BalanceAdjusted for shares, Transferred for cash, and the events of debts. Holders get theirs before the
     * payment's own booking, and give after it, so that they get no debt on the way.
     */
    void bookAround(final Runnable ownBooking)
    {
        Lists.all(moves, (each) -> each.minor.signum() > 0).forEach(this::book);
        ownBooking.run();
        Lists.all(moves, (each) -> each.minor.signum() < 0).forEach(this::book);
    }

    /** The same after the payment's own booking. */
    void book()
    {
        bookAround(() -> {});
    }

    private void book(final Move move)
    {
        final Route route = move.route;
        final long minor = move.minor.longValueExact();
        final boolean hasDebt =
            OUTSIDE != move.fromId() && bookings.lend(move.fromId(), route.assetId, Math.abs(minor));
        if (null == route.terms)
        {
            bookings.adjust(route.holderId, route.assetId, minor).placedPaymentId(paymentId);
        }
        else
        {
            final int toId = minor > 0 ? route.holderId : route.payerId();
            bookings.move(move.fromId(), toId, route.assetId, Math.abs(minor))
                .actionId(Long.signum(minor) * route.actionId).actionAssetId(route.terms.assetId())
                .oldShares(route.terms.isSplit() ? route.terms.oldShares() : 0).fractionParts(move.fractionParts);
        }
        if (hasDebt)
        {
            bookings.onDebt(move.fromId(), route.assetId);
        }
    }
}
