package io.gavel.reporter.ledger;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.Liquidity;
import io.gavel.venue.Epochs;

import java.util.ArrayList;
import java.util.List;

/**
 * One line of the ledger. The base amount goes from one account to another, the quote amount goes the other way, and
 * each may pay a fee in the quote asset. A rebate is a fee below zero. No entry changes an earlier one: a bust is a
 * trade with negative amounts.
 *
 * @param to         gets the base amount: the buyer of a trade, or the holder in a corporate action.
 * @param reversesId the entry that a restore has taken back by this one; else 0.
 * @param isLost     whether a restore has taken this one back.
 */
public record Entry(long id, Stamp stamp, Kind kind, Terms terms, Amount base, Amount quote, Party to, Party from,
    long feeAccountId, long reversesId, boolean isLost)
{
    /** Stands for the world outside the venue: where deposits and the new shares of a split come from. */
    public static final long OUTSIDE = 0;

    /** Why something moved. The names are stored. */
    public enum Kind
    {
        TRADE, BUST, CORRECTION, DEPOSIT, WITHDRAWAL, TRANSFER, SPLIT, CASH_IN_LIEU, DIVIDEND,
        /** A balance of the snapshot that the ledger began with. */
        BROUGHT_FORWARD,
        /** To or from the same account on another shard. */
        FUNDS_SENT, FUNDS_RECEIVED,
        /** What an account is lent because it has spent what it must give back, and what it repays. */
        DEBT, DEBT_PAID,
        /** The custodian has taken a credited deposit back. */
        DEPOSIT_REVERSED,
        /** A split of owed shares. It cancels out the DEBT or DEBT_PAID beside it, so only the debt changes. */
        DEBT_SPLIT;

        /** Whether it only changes which shard has an amount. */
        public boolean isBetweenShards()
        {
            return FUNDS_SENT == this || FUNDS_RECEIVED == this;
        }

        /** Whether it is a trade, or changes one. */
        public boolean isOfTrade()
        {
            return TRADE == this || BUST == this || CORRECTION == this;
        }
    }

    /**
     * The event that made an entry, and its {@link Day}.
     *
     * @param shardId in a {@link JoinedLedger}, as each shard counts its own events, entries and trades; else 0.
     */
    public record Stamp(int dayId, long timeNs, long eventSeq, int epoch, int shardId)
    {
        /** In a single ledger. */
        public Stamp(final int dayId, final long timeNs, final long eventSeq, final int epoch)
        {
            this(dayId, timeNs, eventSeq, epoch, 0);
        }

        public long eventId()
        {
            return Epochs.id(epoch, eventSeq);
        }
    }

    /**
     * What a trade or a corporate action says beyond its amounts; 0 where it does not apply.
     *
     * @param matchId the trade's id, the action's, the payment's, or for funds the other shard's.
     * @param priceTicks for a {@link Entry#isLateFraction late fraction} its size, in 1/oldShares of a minor unit.
     */
    public record Terms(long matchId, int instrumentId, long priceTicks, int newShares, int oldShares)
    {
        static final Terms NONE = new Terms(0, 0, 0, 0, 0);
    }

    /** In the asset's smallest units. */
    public record Amount(int assetId, long minor)
    {
        static final Amount NONE = new Amount(0, 0);

        private Amount plus(final long moreMinor)
        {
            return new Amount(assetId, minor + moreMinor);
        }
    }

    /**
     * An account, and in a trade its execution. The liquidity is null elsewhere.
     *
     * @param clOrdId in a payment, the custodian's reference.
     */
    public record Party(long accountId, long orderId, String clOrdId, Liquidity liquidity, long feeMinor)
    {
        static Party of(final long accountId, final long feeMinor)
        {
            return new Party(accountId, 0, "", null, feeMinor);
        }

        static Party of(final ExecutionReport execution)
        {
            return new Party(execution.accountId(), execution.orderId(), execution.clOrdId(),
                Liquidity.NULL_VAL == execution.liquidity() ? null : execution.liquidity(), execution.feeMinor());
        }

        private Party plusFee(final long moreMinor)
        {
            return new Party(accountId, orderId, clOrdId, liquidity, feeMinor + moreMinor);
        }
    }

    /**
     * What an entry adds to one balance.
     *
     * @param party whose side it is; null for the fees that the venue earns.
     */
    public record Posting(long accountId, int assetId, long minor, Party party, boolean isFee)
    {
    }

    /** All that is not zero, without the side of {@link #OUTSIDE}. */
    public List<Posting> postings()
    {
        final List<Posting> postings = new ArrayList<>(7);
        postings.add(new Posting(to.accountId, base.assetId, base.minor, to, false));
        postings.add(new Posting(to.accountId, quote.assetId, -quote.minor, to, false));
        postings.add(new Posting(to.accountId, quote.assetId, -to.feeMinor, to, true));
        postings.add(new Posting(from.accountId, base.assetId, -base.minor, from, false));
        postings.add(new Posting(from.accountId, quote.assetId, quote.minor, from, false));
        postings.add(new Posting(from.accountId, quote.assetId, -from.feeMinor, from, true));
        postings.add(new Posting(feeAccountId, quote.assetId, to.feeMinor + from.feeMinor, null, true));
        postings.removeIf(posting -> 0 == posting.minor || OUTSIDE == posting.accountId);
        return postings;
    }

    /** The id of the payment that has made it; 0 for all else, such as what an operator has booked by hand. */
    public long paymentId()
    {
        return Kind.DEPOSIT == kind || Kind.WITHDRAWAL == kind || Kind.DEPOSIT_REVERSED == kind ? terms.matchId : 0;
    }

    /** Whether it is one of the entries by which a split converts a debt. */
    public boolean splitsDebt()
    {
        return (Kind.DEBT_SPLIT == kind || Kind.DEBT == kind || Kind.DEBT_PAID == kind) && 0 != terms.newShares;
    }

    /** Whether it is the cash for the fraction of a payment that was carried across a split. No SPLIT follows it. */
    public boolean isLateFraction()
    {
        return Kind.CASH_IN_LIEU == kind && 0 == terms.newShares;
    }

    /** Whether it counts still: a restore has neither made it nor taken it back. */
    public boolean holds()
    {
        return 0 == reversesId && !isLost;
    }

    /** This trade as a bust or a correction has left it. */
    public Entry plus(final Entry change)
    {
        return new Entry(id, stamp, kind, terms, base.plus(change.base.minor), quote.plus(change.quote.minor),
            to.plusFee(change.to.feeMinor), from.plusFee(change.from.feeMinor), feeAccountId, reversesId, isLost);
    }

    Entry reversal(final long newId, final Stamp now)
    {
        return new Entry(newId, now, kind, terms, new Amount(base.assetId, -base.minor),
            new Amount(quote.assetId, -quote.minor), to.plusFee(-to.feeMinor).plusFee(-to.feeMinor),
            from.plusFee(-from.feeMinor).plusFee(-from.feeMinor), feeAccountId, id, false);
    }
}
