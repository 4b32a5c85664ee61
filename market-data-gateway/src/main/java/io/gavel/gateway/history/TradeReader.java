package io.gavel.gateway.history;

import io.gavel.candle.DayEnd;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.schema.AuctionExecutedDecoder;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionEndedDecoder;
import io.gavel.schema.DayRollSetDecoder;
import io.gavel.schema.DayRolledDecoder;
import io.gavel.schema.DayStatisticsDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderExecutedDecoder;
import io.gavel.schema.TradeBustedDecoder;
import io.gavel.schema.TradeCorrectedDecoder;
import org.agrona.DirectBuffer;

import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;

/** Reads what events say of trades and corporate actions, and passes all others over. For one thread. */
public final class TradeReader
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderExecutedDecoder orderExecuted = new OrderExecutedDecoder();
    private final AuctionExecutedDecoder auctionExecuted = new AuctionExecutedDecoder();
    private final TradeBustedDecoder tradeBusted = new TradeBustedDecoder();
    private final TradeCorrectedDecoder tradeCorrected = new TradeCorrectedDecoder();
    private final DayStatisticsDecoder dayStatistics = new DayStatisticsDecoder();
    private final Listener listener;

    /** Who is told. */
    public interface Listener
    {
        void onTrade(int instrumentId, Trade trade);

        /** A trade of before is void or corrected. */
        void onTradeChange(int instrumentId, TradeChange change);

        /** The venue tells the figures of a day; the date is in days since 1970, 0 without a calendar. */
        void onDay(int instrumentId, long date, boolean isFinal);

        /** A split or a dividend has moved an instrument's prices. Its trades stay as they were. */
        default void onAdjusted(final InstrumentAdjustedDecoder event)
        {
        }

        /** The days without a calendar end at this time from now on. */
        default void onRollSet(final long eventSeq, final DayEnd dayEnd)
        {
        }

        default void onRolled(final long eventSeq, final long nextRollNs)
        {
        }

        default void onActionBegan(final CorporateActionBeganDecoder event)
        {
        }

        default void onActionEnded(final CorporateActionEndedDecoder event)
        {
        }
    }

    public TradeReader(final Listener listener)
    {
        this.listener = listener;
    }

    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case OrderExecutedDecoder.TEMPLATE_ID ->
            {
                final OrderExecutedDecoder event = orderExecuted.wrapAndApplyHeader(buffer, offset, header);
                listener.onTrade(event.instrumentId(), new Trade(event.matchId(), event.priceTicks(),
                    event.lastQtyLots(), event.aggressorSide(), event.timeNs()));
            }
            case AuctionExecutedDecoder.TEMPLATE_ID ->
            {
                final AuctionExecutedDecoder event = auctionExecuted.wrapAndApplyHeader(buffer, offset, header);
                listener.onTrade(event.instrumentId(), new Trade(
                    event.matchId(), event.priceTicks(), event.lastQtyLots(), null, event.timeNs()));
            }
            case TradeBustedDecoder.TEMPLATE_ID ->
            {
                final TradeBustedDecoder event = tradeBusted.wrapAndApplyHeader(buffer, offset, header);
                final long priceTicks = event.priceTicks();
                final long lots = event.quantityLots();
                listener.onTradeChange(event.instrumentId(), new TradeChange(
                    true, event.matchId(), priceTicks, lots, priceTicks, lots, event.timeNs()));
            }
            case TradeCorrectedDecoder.TEMPLATE_ID ->
            {
                final TradeCorrectedDecoder event = tradeCorrected.wrapAndApplyHeader(buffer, offset, header);
                listener.onTradeChange(event.instrumentId(), new TradeChange(false, event.matchId(),
                    event.oldPriceTicks(), event.oldQuantityLots(), event.priceTicks(), event.quantityLots(),
                    event.timeNs()));
            }
            case DayStatisticsDecoder.TEMPLATE_ID ->
            {
                final DayStatisticsDecoder event = dayStatistics.wrapAndApplyHeader(buffer, offset, header);
                listener.onDay(event.instrumentId(), event.tradingDate(), 0 != event.isFinal());
            }
            case DayRollSetDecoder.TEMPLATE_ID ->
            {
                final DayRollSetDecoder event = new DayRollSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                listener.onRollSet(event.eventSeq(), dayEnd(event));
            }
            case DayRolledDecoder.TEMPLATE_ID ->
            {
                final DayRolledDecoder event = new DayRolledDecoder().wrapAndApplyHeader(buffer, offset, header);
                listener.onRolled(event.eventSeq(), event.nextRollNs());
            }
            case InstrumentAdjustedDecoder.TEMPLATE_ID ->
                listener.onAdjusted(new InstrumentAdjustedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CorporateActionBeganDecoder.TEMPLATE_ID ->
                listener.onActionBegan(new CorporateActionBeganDecoder().wrapAndApplyHeader(buffer, offset, header));
            case CorporateActionEndedDecoder.TEMPLATE_ID ->
                listener.onActionEnded(new CorporateActionEndedDecoder().wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
            }
        }
    }

    private static DayEnd dayEnd(final DayRollSetDecoder event)
    {
        try
        {
            return event.secondOfDay() < 0 ? DayEnd.MIDNIGHT_UTC :
                new DayEnd(ZoneId.of(event.zone()), LocalTime.ofSecondOfDay(event.secondOfDay()));
        }
        catch (final DateTimeException e)
        {
            System.getLogger(TradeReader.class.getName()).log(System.Logger.Level.WARNING,
                "candles of a day follow UTC until the next roll: " + e.getMessage());
            return DayEnd.MIDNIGHT_UTC;
        }
    }
}
