package io.gavel.ops.replay;

import io.gavel.itch.ItchType;
import io.gavel.ops.replay.ItchMessage.AddOrder;
import io.gavel.ops.replay.ItchMessage.HiddenTrade;
import io.gavel.ops.replay.ItchMessage.StockDirectory;
import io.gavel.schema.Side;

import io.gavel.venue.Asset;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One stock of an ITCH file: what the file recorded of it, and the commands that repeat it.
 *
 * @param messageCount messages of the whole file, all checked.
 * @param steps        commands, in order.
 * @param timesNs      of each step, since midnight.
 * @param trades       that the steps must make, in order.
 * @param leftOut      how many messages of the stock or the whole market have no effect. Of an execution, only the
 *                     trade is left out.
 * @param endsTrading  whether the steps leave the instrument in continuous trading.
 */
public record RecordedMorning(
    String symbol,
    long messageCount,
    RecordedBook book,
    List<ReplayStep> steps,
    List<Long> timesNs,
    List<RecordedExecution> trades,
    Map<ItchType, Long> leftOut,
    boolean endsTrading)
{
    /** What ITCH counts prices and money in: it has four decimals. */
    public static final Asset MONEY = new Asset(0, "USD", 4);

    /** Finest price that every file fits: 1/10,000 of the currency. */
    public static final long TICK_FINEST_MINOR = 1;

    /** One cent: the tick of a stock at a dollar or more. */
    public static final long TICK_CENT_MINOR = 100;

    private static final int CHOICES_SHOWN = 20;

    /**
     * Which stock of a file is meant.
     *
     * @param symbol null where it is not named.
     * @param locate null where it is not named.
     */
    public record StockChoice(String symbol, Integer locate)
    {
    }

    /**
     * Reads a file.
     *
     * @param file   of ITCH 5.0 messages.
     * @param choice of the stock; may be left open where the file has one only.
     * @throws IOException with a sentence for a person where the file can't be read, is damaged, lacks the stock, or
     *                     has several and none was chosen.
     */
    public static RecordedMorning read(final Path file, final StockChoice choice) throws IOException
    {
        final Map<Integer, String> stocks = stocks(file);
        final int locate = choose(stocks, choice);
        final RecordedBook book = new RecordedBook();
        final ReplayTranslation translation = new ReplayTranslation(book);
        try (ItchReader reader = ItchReader.open(file))
        {
            for (ItchMessage message = reader.next(); message != null; message = reader.next())
            {
                if (message.header().locate() == locate || isOfMarket(message))
                {
                    translation.onMessage(message);
                }
                else
                {
                    book.onOtherStock(message);
                }
            }
            return translation.end(stocks.get(locate), reader.messageCount());
        }
    }

    private static boolean isOfMarket(final ItchMessage message)
    {
        return switch (message.header().type())
        {
            case SYSTEM_EVENT, MWCB_DECLINE_LEVEL, MWCB_STATUS -> true;
            case IPO_QUOTING_PERIOD -> 0 == message.header().locate();
            default -> false;
        };
    }

    /** What is left out, as {@code 240 of P (trade), 1 of Q (cross trade)}. Empty where nothing is. */
    String leftOutText()
    {
        return leftOut.entrySet().stream().map((each) -> each.getValue() + " of " + each.getKey().label())
            .collect(Collectors.joining(", "));
    }

    /**
     * The coarsest of the two usual ticks that every price of the commands fits.
     *
     * @return {@link #TICK_CENT_MINOR} or {@link #TICK_FINEST_MINOR}.
     */
    public long tickSizeMinor()
    {
        final boolean hasFinerPrice = steps.stream()
            .anyMatch(step -> step instanceof ReplayStep.Enter enter && enter.priceMinor() % TICK_CENT_MINOR != 0);
        return hasFinerPrice ? TICK_FINEST_MINOR : TICK_CENT_MINOR;
    }

    /**
     * Recorded orders at the end.
     *
     * @return by price, then time.
     */
    public List<RecordedOrder> resting(final Side side)
    {
        return book.resting(side);
    }

    private static Map<Integer, String> stocks(final Path file) throws IOException
    {
        final Map<Integer, String> stocks = new LinkedHashMap<>();
        try (ItchReader reader = ItchReader.open(file))
        {
            for (ItchMessage message = reader.next(); message != null; message = reader.next())
            {
                final String stock = message instanceof StockDirectory directory ? directory.stock() :
                    message instanceof AddOrder add ? add.stock() :
                    message instanceof HiddenTrade trade ? trade.stock() : null;
                if (stock != null)
                {
                    stocks.put(message.header().locate(), stock);
                }
            }
        }
        return stocks;
    }

    private static int choose(final Map<Integer, String> stocks, final StockChoice choice) throws IOException
    {
        final List<Integer> fitting = stocks.entrySet().stream()
            .filter((stock) -> choice.symbol() == null || choice.symbol().equals(stock.getValue()))
            .filter((stock) -> choice.locate() == null || choice.locate().equals(stock.getKey()))
            .map(Map.Entry::getKey)
            .toList();
        if (fitting.size() == 1)
        {
            return fitting.get(0);
        }
        if (stocks.isEmpty())
        {
            throw new IOException("names no stock: there is nothing to replay");
        }
        if (fitting.isEmpty())
        {
            final String asked = (choice.symbol() == null ? "" : " --symbol " + choice.symbol()) +
                (choice.locate() == null ? "" : " --locate " + choice.locate());
            throw new IOException("has no stock for" + asked + "; it has " + listed(stocks));
        }
        throw new IOException(
            "has " + stocks.size() + " stocks: choose one by --symbol or --locate; " + listed(stocks));
    }

    private static String listed(final Map<Integer, String> stocks)
    {
        final String shown = stocks.entrySet().stream()
            .limit(CHOICES_SHOWN)
            .map((stock) -> stock.getValue() + " (locate " + stock.getKey() + ")")
            .collect(Collectors.joining(", "));
        return stocks.size() > CHOICES_SHOWN ? shown + " and " + (stocks.size() - CHOICES_SHOWN) + " more" : shown;
    }
}
