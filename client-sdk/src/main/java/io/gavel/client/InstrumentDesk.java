package io.gavel.client;

import io.gavel.schema.DelistInstrumentEncoder;
import io.gavel.schema.SetTickAndLotEncoder;
import io.gavel.venue.Listing;
import static io.gavel.client.transport.Message.message;

import io.gavel.schema.SetCollarEncoder;
import io.gavel.schema.SetInstrumentEncoder;
import java.math.BigDecimal;
import java.util.concurrent.CompletableFuture;

/** What an operator may change about an instrument. Fails as {@link GavelOperator} does. */
public final class InstrumentDesk
{
    /** To leave a group or a class of fees as it is. */
    public static final int KEEP = -1;

    private final GavelOperator operator;

    InstrumentDesk(final GavelOperator operator)
    {
        this.operator = operator;
    }

    /**
     * Moves an instrument to a group, whose calendar it follows, or to a class of fees, or both.
     *
     * @param groupId  0 to 255, or {@link #KEEP}.
     * @param feeClass 0 to 63, or {@link #KEEP}.
     */
    public CompletableFuture<AdminReport> setInstrument(final String symbol, final int groupId, final int feeClass)
    {
        AdminChecks.group(groupId, KEEP);
        AdminChecks.feeClass(feeClass, KEEP);
        AdminChecks.check(groupId != KEEP || feeClass != KEEP, "give a group, a class of fees, or both");
        final Listing instrument = operator.instrument(symbol);
        return operator.submit(operator.core().about(instrument, message(new SetInstrumentEncoder()))
            .instrumentId(instrument.instrumentId()).groupId(groupId).feeClass(feeClass).why(operator.why()));
    }

    /** Sets the price collars of an instrument. */
    public CompletableFuture<AdminReport> setCollar(final String symbol, final Collar collar)
    {
        final Listing instrument = operator.instrument(symbol);
        final long referencePriceTicks = OrderChecks.ticksOrNone(collar.referencePrice(), instrument);
        return operator.submit(operator.core().about(instrument, message(new SetCollarEncoder()))
            .referencePriceTicks(referencePriceTicks).pauseNs(collar.pause().toNanos())
            .instrumentId(instrument.instrumentId()).staticBandBps(collar.staticBandBps())
            .dynamicBandBps(collar.dynamicBandBps()).why(operator.why()));
    }

    /**
     * Delists an instrument: its open orders are cancelled, its limits end, and new orders are rejected as
     * {@code INSTRUMENT_DELISTED}. Balances stay, and its trades can still be busted.
     */
    public CompletableFuture<AdminReport> delist(final String symbol)
    {
        final Listing instrument = operator.instrument(symbol);
        return operator.submit(operator.core().about(instrument, message(new DelistInstrumentEncoder()))
            .instrumentId(instrument.instrumentId()).why(operator.why()));
    }

    /**
     * Gives a symbol another tick or lot. Its open orders are cancelled, and it goes on under a new instrument id.
     * Group, class of fees, collar, halt, last price and the limits in this instrument are converted. Limits in lots
     * that are for every instrument count in the new lot.
     *
     * @param tickSize smallest step of its price; null keeps it.
     * @param lotSize  smallest quantity; null keeps it.
     * @return the report; its resultId is the new instrumentId.
     */
    public CompletableFuture<AdminReport> setTickAndLot(
        final String symbol, final BigDecimal tickSize, final BigDecimal lotSize)
    {
        AdminChecks.check(tickSize != null || lotSize != null, "give a tick size, a lot size, or both");
        final Listing old = operator.instrument(symbol);
        final long tick = tickSize == null ? old.tickSize() : AdminChecks.tickSize(tickSize);
        final long lot = lotSize == null ? old.lotSize() : AdminChecks.lotSize(lotSize, old.base());
        final Listing next = new Listing(0, symbol, old.base(), old.quote(), tick, lot);
        Listing.checkSteps(next.quote(), next.tick(), next.lot());
        return operator.rebinding(operator.submit(operator.core().about(old, message(new SetTickAndLotEncoder()))
            .tickSize(tick).lotSize(lot).instrumentId(old.instrumentId()).why(operator.why())), next);
    }
}
