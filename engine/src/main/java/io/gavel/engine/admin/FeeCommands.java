package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.fee.FeeTiers;
import io.gavel.engine.shard.Filling;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.FeeAccountSetEncoder;
import io.gavel.schema.FeeTierRatesSetEncoder;
import io.gavel.schema.FeeTiersSetEncoder;
import io.gavel.schema.FeesSetEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetFeeAccountDecoder;
import io.gavel.schema.SetFeeTiersDecoder;
import io.gavel.schema.SetFeesDecoder;
import io.gavel.venue.Feature;

import java.util.ArrayList;
import java.util.List;

import static io.gavel.schema.RejectReason.ACCOUNT_CLOSED;
import static io.gavel.schema.RejectReason.INVALID_FEES;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NO_FEE_ACCOUNT;
import static io.gavel.schema.RejectReason.TOO_MANY;
import static io.gavel.schema.RejectReason.UNKNOWN_ACCOUNT;

/** Sets rates, tiers and the account that gets the fees. Open orders pay at most what held when they were accepted. */
final class FeeCommands
{
    private static final int EVERYBODY = -1;
    private static final int NO_RATE = -1;

    private final CommandContext context;
    private final Venue venue;
    private final FeeSchedule fees;
    private final Ledger ledger;

    FeeCommands(final CommandContext context)
    {
        this.context = context;
        venue = context.venue;
        fees = venue.fees();
        ledger = venue.accounts().balances();
    }

    /** Emits AdminReport and FeesSet. Three rates of -1 remove a participant's own, if it has any. */
    void onSetFees(final SetFeesDecoder command)
    {
        final int participantId = command.participantId();
        final int feeClass = command.feeClass();
        final int maker = command.makerRate();
        final int taker = command.takerRate();
        final int auction = command.auctionRate();
        final int rebate =
            SetFeesDecoder.makerRebateRateNullValue() == command.makerRebateRate() ? 0 : command.makerRebateRate();
        final boolean hasNoRates = NO_RATE == maker && NO_RATE == taker && NO_RATE == auction && 0 == rebate;
        final boolean isRemoval = hasNoRates && EVERYBODY != participantId && isClass(feeClass) &&
            venue.behaviour().has(Feature.PARTICIPANT_FEES);
        final RejectReason reason =
            EVERYBODY != participantId && null == venue.participants().get(participantId) ?
                RejectReason.UNKNOWN_PARTICIPANT :
            isRemoval ? NONE :
            !areRates(feeClass, maker, taker, auction, rebate) ? INVALID_FEES :
            FeeSchedule.NO_ACCOUNT == fees.accountId() ? NO_FEE_ACCOUNT : NONE;
        if (context.answer(0, reason))
        {
            new Filling(venue).beforeFees(participantId);
            if (isRemoval)
            {
                fees.remove(participantId, feeClass);
            }
            else
            {
                fees.set(participantId, feeClass, maker - rebate, taker, auction);
            }
            context.events.begin(new FeesSetEncoder()).participantId(participantId).feeClass(feeClass).makerRate(maker)
                .takerRate(taker).auctionRate(auction).makerRebateRate(rebate);
        }
    }

    private static boolean isClass(final int feeClass)
    {
        return feeClass >= 0 && feeClass < FeeSchedule.CLASSES;
    }

    private static boolean areRates(
        final int feeClass, final int maker, final int taker, final int auction, final int rebate)
    {
        final boolean isRebateValid = 0 == rebate || 0 == maker && rebate > 0 && rebate <= FeeSchedule.RATE_MAX;
        return isClass(feeClass) && FeeSchedule.areRates(maker, taker, auction) && isRebateValid;
    }

    /** Emits AdminReport, FeeTiersSet and FeeTierRatesSet. */
    void onSetTiers(final SetFeeTiersDecoder command)
    {
        final int assetId = command.assetId();
        final List<FeeTiers.Row> rows = new ArrayList<>();
        boolean areRates = true;
        for (final SetFeeTiersDecoder.RatesDecoder row : command.rates())
        {
            areRates &=
                areRates(row.feeClass(), row.makerRate(), row.takerRate(), row.auctionRate(), row.makerRebateRate());
            rows.add(new FeeTiers.Row(row.volumeMinor(), row.feeClass(), row.makerRate() - row.makerRebateRate(),
                row.takerRate(), row.auctionRate()));
        }
        final RejectReason reason =
            rows.isEmpty() ? (0 == assetId ? NONE : RejectReason.INVALID_FEE_TIERS) :
            !venue.assets().exists(assetId) ? RejectReason.UNKNOWN_ASSET :
            !areRates ? INVALID_FEES :
            !FeeTiers.isTable(rows) ? RejectReason.INVALID_FEE_TIERS :
            FeeSchedule.NO_ACCOUNT == fees.accountId() ? NO_FEE_ACCOUNT :
            0 != fees.tiers().assetId() || context.hasRoomFor(
                Table.REFERENCE_DATA, Capacity.volumesBytes(venue)) ? NONE : TOO_MANY;
        if (context.answer(0, reason))
        {
            fees.tiers().set(assetId, rows, venue.matchId());
            context.events.begin(new FeeTiersSetEncoder()).assetId(assetId).rows(rows.size());
            rows.forEach((row) -> context.events.begin(new FeeTierRatesSetEncoder()).volumeMinor(row.volumeMinor())
                .feeClass(row.feeClass()).makerRate(FeeSchedule.paid(row.maker())).takerRate(row.taker())
                .auctionRate(row.auction()).makerRebateRate(FeeSchedule.earned(row.maker())));
        }
    }

    /** Emits AdminReport and FeeAccountSet. */
    void onSetFeeAccount(final SetFeeAccountDecoder command)
    {
        final int accountId = (int)command.accountId();
        final int count = venue.instruments().count();
        int found = 0;
        for (final int id : venue.instruments().ids().all())
        {
            found += Ledger.NIL != ledger.find(accountId, venue.instruments().get(id).quoteAssetId()) ? 1 : 0;
        }
        final RejectReason reason =
            !venue.accounts().exists(command.accountId()) ? UNKNOWN_ACCOUNT :
            AccountStatus.CLOSED == venue.accounts().status(accountId) ? ACCOUNT_CLOSED :
            found < count && !ledger.hasRoomFor(count) ? TOO_MANY : NONE;
        if (context.answer(0, reason))
        {
            // Every asset that a fee may come in has its row, so that no trade can fail for want of one.
            for (final int id : venue.instruments().ids().all())
            {
                ledger.obtain(accountId, venue.instruments().get(id).quoteAssetId());
            }
            fees.accountId(accountId);
            context.events.begin(new FeeAccountSetEncoder()).accountId(accountId);
        }
    }
}
