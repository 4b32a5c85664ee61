package io.gavel.engine.fee;

import io.gavel.engine.id.Ids;
import io.gavel.engine.row.MarkedRows;
import io.gavel.engine.row.PagedRows;

import java.util.Arrays;

/**
 * What trading costs: rates by class of instruments and role in the trade. A participant's own rates go before those of
 * its tier, and those before the common ones. A maker's rate below 0 is a rebate.
 */
public final class FeeSchedule
{
    /** Classes are 0 to one less than this. */
    public static final int CLASSES = 64;

    /** Whose order rested. */
    public static final int MAKER = 0;

    /** Whose order came. */
    public static final int TAKER = 1;

    /** Who traded in an auction. */
    public static final int AUCTION = 2;

    /** Highest rate, millionths of the notional. */
    public static final int RATE_MAX = 100_000;

    /** No rate of its own. */
    public static final int NONE = Integer.MIN_VALUE;

    /** No account takes the fees. */
    public static final int NO_ACCOUNT = 0;

    private static final int KINDS = 3;
    private static final long MILLION = 1_000_000;
    // A notional of so many bits can be multiplied by any rate.
    private static final int PRODUCT_FITS_BITS = 46;

    private final int[] common = new int[CLASSES * KINDS];
    // Of each class, among the common rates.
    private final int[] highest = new int[CLASSES];
    private final FeeTiers tiers;
    private final Ids participantIds;
    // By the participant's index; null without any rate. A change replaces the array, which a snapshot may share.
    private PagedRows<int[]> own = new PagedRows<>();
    private final MarkedRows ownerIndexes = new MarkedRows();
    private int ownerCount;
    private int accountId = NO_ACCOUNT;

    public FeeSchedule(final Ids participantIds)
    {
        this.participantIds = participantIds;
        tiers = new FeeTiers(participantIds);
    }

    /**
     * A fee or a rebate, rounded down to a minor unit. The fees of two parts of an amount together are never above that
     * of the whole, so that what is held for an order pays for its trades, however it is cut up.
     */
    public static long feeMinor(final long notionalMinor, final int rate)
    {
        return 0 == notionalMinor >>> PRODUCT_FITS_BITS ? notionalMinor * rate / MILLION :
            notionalMinor / MILLION * rate + notionalMinor % MILLION * rate / MILLION;
    }

    /** One side's fee of a trade. Where it is a rebate, it is at most what the other side pays. */
    public static long capRebate(final long feeMinor, final long otherFeeMinor)
    {
        return Math.max(feeMinor, -Math.max(0, otherFeeMinor));
    }

    /** What a maker pays by a rate, as messages have it: 0 for a rebate. */
    public static int paid(final int makerRate)
    {
        return Math.max(0, makerRate);
    }

    /** What a maker earns by a rate, as messages have it: 0 for a fee. */
    public static int earned(final int makerRate)
    {
        return Math.max(0, -makerRate);
    }

    public FeeTiers tiers()
    {
        return tiers;
    }

    /** The highest notional that is with its fee not above an amount of 0..2^62. */
    public static long notionalWithin(final long amountMinor, final int rate)
    {
        // notional + floor(notional * rate / MILLION) <= amount: notional * (MILLION + rate) < (amount + 1) * MILLION
        final long whole = MILLION + rate;
        final long above = amountMinor + 1;
        return above / whole * MILLION + (above % whole * MILLION + whole - 1) / whole - 1;
    }

    /** The account that fees go to: {@link #NO_ACCOUNT} where there is none, and no fees then. */
    public int accountId()
    {
        return accountId;
    }

    public void accountId(final int id)
    {
        accountId = id;
    }

    /** Sets rates, millionths: of a participant's own, or with -1 of those who have none. */
    public void set(final int participantId, final int feeClass, final int maker, final int taker, final int auction)
    {
        final int index = participantIds.index(participantId);
        final int[] rates = participantId < 0 ? common : null == own.get(index) ? noRates() : own.get(index).clone();
        put(rates, feeClass, maker, taker, auction);
        if (participantId >= 0)
        {
            final boolean hasAny = !Arrays.equals(rates, noRates());
            ownerCount += (hasAny ? 1 : 0) - (hasOwnRates(participantId) ? 1 : 0);
            own.set(index, hasAny ? rates : null);
            ownerIndexes.set(index, hasAny);
        }
        highest[feeClass] = highestOf(-1, feeClass);
    }

    /** Removes a participant's own rates in a class. */
    public void remove(final int participantId, final int feeClass)
    {
        if (isSet(participantId, feeClass))
        {
            set(participantId, feeClass, NONE, NONE, NONE);
        }
    }

    public boolean hasOwnRates(final int participantId)
    {
        return null != ownRates(participantId);
    }

    /** The first index from one on whose participant has rates of its own; else -1. */
    public int nextOwner(final int fromIndex)
    {
        final int index = ownerIndexes.next(fromIndex);
        return MarkedRows.END == index ? -1 : index;
    }

    /** How many participants have rates of their own. */
    public int ownerCount()
    {
        return ownerCount;
    }

    /** The common and the own rates as they are now, for a snapshot to read. */
    public FeeSchedule freezeRates()
    {
        final FeeSchedule frozen = new FeeSchedule(new Ids(0));
        participantIds.copyTo(frozen.participantIds);
        System.arraycopy(common, 0, frozen.common, 0, common.length);
        frozen.own = own.freeze();
        frozen.ownerCount = ownerCount;
        return frozen;
    }

    static int[] noRates()
    {
        final int[] rates = new int[CLASSES * KINDS];
        Arrays.fill(rates, NONE);
        return rates;
    }

    static void put(final int[] rates, final int feeClass, final int maker, final int taker, final int auction)
    {
        rates[feeClass * KINDS + MAKER] = maker;
        rates[feeClass * KINDS + TAKER] = taker;
        rates[feeClass * KINDS + AUCTION] = auction;
    }

    /** The rate that applies now to MAKER, TAKER or AUCTION: millionths of the notional. */
    public int rate(final int participantId, final int feeClass, final int kind)
    {
        final int rate = own(participantId, feeClass, kind);
        final int[] ofTier = tiers.ratesOf(participantId);
        final int at = feeClass * KINDS + kind;
        return NONE != rate ? rate : null != ofTier && NONE != ofTier[at] ? ofTier[at] : common[at];
    }

    /** The highest rate that an order may meet, as things are now: millionths of the notional. */
    public int highestRate(final int participantId, final int feeClass)
    {
        final boolean hasOwn = null != ownRates(participantId);
        return hasOwn || null != tiers.ratesOf(participantId) ? highestOf(participantId, feeClass) : highest[feeClass];
    }

    private int highestOf(final int participantId, final int feeClass)
    {
        return Math.max(rate(participantId, feeClass, MAKER),
            Math.max(rate(participantId, feeClass, TAKER), rate(participantId, feeClass, AUCTION)));
    }

    /** A rate of a participant's own, {@link #NONE} where it has none; with -1 the common one. */
    public int own(final int participantId, final int feeClass, final int kind)
    {
        final int[] rates = participantId < 0 ? common : ownRates(participantId);
        return null == rates ? NONE : rates[feeClass * KINDS + kind];
    }

    private int[] ownRates(final int participantId)
    {
        return 0 == ownerCount ? null : own.get(participantIds.index(participantId));
    }

    /** Whether a participant has rates of its own in a class; with -1, whether a common rate is not 0. */
    public boolean isSet(final int participantId, final int feeClass)
    {
        final int maker = own(participantId, feeClass, MAKER);
        return participantId >= 0 ? NONE != maker :
            0 != (maker | own(participantId, feeClass, TAKER) | own(participantId, feeClass, AUCTION));
    }

    /** Whether each rate is 0..{@link #RATE_MAX}. */
    public static boolean areRates(final int maker, final int taker, final int auction)
    {
        return isRate(maker) && isRate(taker) && isRate(auction);
    }

    private static boolean isRate(final int rate)
    {
        return rate >= 0 && rate <= RATE_MAX;
    }
}
