package io.gavel.gateway.republish;

import io.gavel.gateway.book.BookLevel;
import io.gavel.gateway.book.BookOrder;
import io.gavel.gateway.book.DayStatistics;
import io.gavel.gateway.book.InstrumentState;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.gateway.book.Uncrossing;
import io.gavel.gateway.history.Average;
import io.gavel.gateway.history.Candle;
import io.gavel.venue.Listing;
import java.util.List;
import java.util.Locale;

/** Messages as JSON. */
final class JsonMessages implements StreamMessages
{
    private final Listing instrument;
    private final TextFrame frame;
    private final BookText text;

    /**
     * For an instrument.
     *
     * @param frame which others may have, too.
     */
    JsonMessages(final Listing instrument, final TextFrame frame)
    {
        this.instrument = instrument;
        this.frame = frame;
        text = new BookText(instrument);
    }

    private void begin(final Head head)
    {
        frame.text("{\"channel\":\"").text(head.key().channel().text())
            .text("\",\"type\":\"").text(head.type().name().toLowerCase(Locale.ROOT))
            .text("\",\"symbol\":\"").anyText(head.key().symbol()).text("\",\"epoch\":").number(head.epoch())
            .text(",\"seq\":").number(head.seq()).text(",\"eventSeq\":").number(head.eventSeq());
    }

    private void beginTimed(final Head head)
    {
        begin(head);
        frame.text(",\"timeNs\":\"").number(head.timeNs()).text("\"");
    }

    private byte[] end()
    {
        return frame.text("}").finish();
    }

    byte[] document(final Head head, final Json.Fields fields)
    {
        beginTimed(head);
        frame.anyText(Json.moreFields(fields));
        return end();
    }

    // Each event says itself when it was.
    private byte[] event(final Head head, final Json.Fields fields)
    {
        begin(head);
        frame.anyText(Json.moreFields(fields));
        return end();
    }

    @Override
    public byte[] top(final Head head, final BookText.Top top)
    {
        beginTimed(head);
        text.top(frame, top);
        return end();
    }

    @Override
    public byte[] levels(final Head head, final Sides<BookLevel> best, final Sides<BookLevel> rows)
    {
        beginTimed(head);
        frame.text(",\"checksum\":").number(text.checksum(best));
        text.levels(frame, "bids", rows.bids());
        text.levels(frame, "asks", rows.asks());
        return end();
    }

    @Override
    public byte[] orders(final Head head, final Sides<BookLevel> best, final Sides<BookOrder> rows)
    {
        beginTimed(head);
        frame.text(",\"checksum\":").number(text.checksum(best));
        text.orders(frame, "bids", rows.bids());
        text.orders(frame, "asks", rows.asks());
        return end();
    }

    @Override
    public byte[] trades(final Head head, final List<Trade> newest)
    {
        return event(head, json -> Json.rows(json, "trades", instrument, newest, MarketJson::trade));
    }

    @Override
    public byte[] trade(final Head head, final Trade trade)
    {
        return event(head, json -> MarketJson.trade(json, instrument, trade));
    }

    @Override
    public byte[] tradeChange(final Head head, final TradeChange change)
    {
        return event(head, json -> MarketJson.tradeChange(json, instrument, change));
    }

    @Override
    public byte[] auctions(final Head head, final List<Uncrossing> newest)
    {
        return event(head, json -> Json.rows(json, "auctions", instrument, newest, MarketJson::auction));
    }

    @Override
    public byte[] auction(final Head head, final Uncrossing auction)
    {
        return event(head, json -> MarketJson.auction(json, instrument, auction));
    }

    @Override
    public byte[] state(final Head head, final InstrumentState state)
    {
        return document(head, json -> MarketJson.state(json, instrument, state));
    }

    @Override
    public byte[] statistics(final Head head, final DayStatistics day)
    {
        return document(head, json -> MarketJson.statistics(json, instrument, day));
    }

    @Override
    public byte[] candles(final Head head, final List<Candle> newest)
    {
        return document(head, json -> Json.rows(json, "candles", instrument, newest, MarketJson::candle));
    }

    byte[] detailedCandles(final Head head, final List<Candle> newest)
    {
        return document(head, json -> Json.rows(json, "candles", instrument, newest, MarketJson::detailedCandle));
    }

    @Override
    public byte[] average(final Head head, final Average average)
    {
        return document(head, json -> MarketJson.average(json, instrument, average));
    }

    @Override
    public byte[] gap(final Topic.Key key)
    {
        return TextFrame.of(Json.gap(key));
    }
}
