package io.gavel.gateway.republish;

import io.gavel.candle.CandleInterval;
import io.gavel.gateway.history.AverageWindow;
import java.util.Arrays;
import java.util.stream.Collectors;

/** What a client of the stream can subscribe to for a symbol. */
public enum StreamChannel
{
    /** Best bid, best ask and last trade. */
    BOOK_L1("book.l1", true),

    /** The best levels of the book: all of them, then what changes. */
    BOOK_L2("book.l2", true),

    /** Each order of the book: all of them, then each change. */
    BOOK_L3("book.l3", false),

    /** The newest trades, then each trade, bust and correction. */
    TRADES("trades", false),

    /** The newest auctions that are over, then each. */
    AUCTIONS("auctions", false),

    /** Phase, group, collar and indicative price. */
    STATUS("status", true),

    /** Figures of the day. */
    STATISTICS("statistics", true),

    /** The newest two candles. */
    CANDLES_SECOND(CandleInterval.SECOND),
    CANDLES_MINUTE(CandleInterval.MINUTE),
    CANDLES_FIVE_MINUTES(CandleInterval.FIVE_MINUTES),
    CANDLES_QUARTER_HOUR(CandleInterval.QUARTER_HOUR),
    CANDLES_HOUR(CandleInterval.HOUR),
    CANDLES_DAY(CandleInterval.DAY),
    CANDLES_WEEK(CandleInterval.WEEK),
    CANDLES_MONTH(CandleInterval.MONTH),

    /** Averages over the time up to now. */
    AVERAGE_MINUTE(AverageWindow.MINUTE),
    AVERAGE_FIVE_MINUTES(AverageWindow.FIVE_MINUTES),
    AVERAGE_QUARTER_HOUR(AverageWindow.QUARTER_HOUR),

    /** The best bid and offer over all venues, in JSON only. */
    CONSOLIDATED("consolidated", true),

    /** The newest two candles with their details, in JSON only. */
    DETAILED_SECOND("detailedCandles.", CandleInterval.SECOND),
    DETAILED_MINUTE("detailedCandles.", CandleInterval.MINUTE),
    DETAILED_FIVE_MINUTES("detailedCandles.", CandleInterval.FIVE_MINUTES),
    DETAILED_QUARTER_HOUR("detailedCandles.", CandleInterval.QUARTER_HOUR),
    DETAILED_HOUR("detailedCandles.", CandleInterval.HOUR),
    DETAILED_DAY("detailedCandles.", CandleInterval.DAY),
    DETAILED_WEEK("detailedCandles.", CandleInterval.WEEK),
    DETAILED_MONTH("detailedCandles.", CandleInterval.MONTH);

    private final String text;
    private final boolean isConflated;
    private final CandleInterval interval;
    private final AverageWindow window;

    StreamChannel(final String text, final boolean isConflated)
    {
        this(text, isConflated, null, null);
    }

    StreamChannel(final CandleInterval interval)
    {
        this("candles.", interval);
    }

    StreamChannel(final String prefix, final CandleInterval interval)
    {
        this(prefix + interval.text(), true, interval, null);
    }

    StreamChannel(final AverageWindow window)
    {
        this("average." + window.text(), true, null, window);
    }

    StreamChannel(
        final String text, final boolean isConflated, final CandleInterval interval, final AverageWindow window)
    {
        this.text = text;
        this.isConflated = isConflated;
        this.interval = interval;
        this.window = window;
    }

    /** Of the candles; null for any other channel. */
    CandleInterval interval()
    {
        return interval;
    }

    boolean hasDetails()
    {
        return compareTo(DETAILED_SECOND) >= 0;
    }

    /** Whether the binary format lacks it. */
    public boolean isJsonOnly()
    {
        return CONSOLIDATED == this || hasDetails();
    }

    /** Of the averages; null for any other channel. */
    AverageWindow window()
    {
        return window;
    }

    /** The channel's name in messages. */
    public String text()
    {
        return text;
    }

    /** Whether it tells the newest state only, at an interval, and not everything that happened in between. */
    public boolean isConflated()
    {
        return isConflated;
    }

    /** A channel by its name in messages, or null. */
    public static StreamChannel of(final String text)
    {
        return Arrays.stream(values()).filter(channel -> channel.text.equals(text)).findFirst().orElse(null);
    }

    /** All names, as in "a, b or c". */
    public static String names()
    {
        final String names = Arrays.stream(values()).map(StreamChannel::text).collect(Collectors.joining(", "));
        final int last = names.lastIndexOf(", ");
        return names.substring(0, last) + " or " + names.substring(last + 2);
    }
}
