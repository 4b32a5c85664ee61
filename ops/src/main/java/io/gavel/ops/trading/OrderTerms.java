package io.gavel.ops.trading;

import io.gavel.client.NewOrder;
import io.gavel.ops.cli.Output;
import io.gavel.schema.*;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** What a new order says beyond what, how much and for how much. A mixin. */
final class OrderTerms
{
    private static final String ONE_CANCELS_OTHER = "ONE_CANCELS_OTHER";
    private static final String BPS = "bps";
    private static final String TYPES = "LIMIT, MARKET, STOP, STOP_LIMIT or ONE_CANCELS_OTHER";
    private static final String TIMES = "DAY, GTC, GTD, IOC, FOK, AT_THE_OPEN or AT_THE_CLOSE";
    private static final String MODES = "NONE, CANCEL_RESTING, CANCEL_AGGRESSOR, CANCEL_BOTH or DECREMENT_AND_CANCEL";

    @Option(names = "--type", paramLabel = "TYPE",
        description = TYPES + " (default: as the prices that are given say).")
    private String type;

    @Option(names = "--stop", paramLabel = "PRICE",
        description = "The stop price: the order waits until a trade reaches this price.")
    private BigDecimal stop;

    @Option(names = "--stop-limit", paramLabel = "PRICE",
        description = "With --type ONE_CANCELS_OTHER: the limit from its stop price on (default: none).")
    private BigDecimal stopLimit;

    @Option(names = "--trail", paramLabel = "DISTANCE",
        description = "Make the stop price follow the market at this distance: a price, or basis points as in 150bps.")
    private String trail;

    @Option(names = "--take-profit", paramLabel = "PRICE",
        description = "The limit of an exit order that the venue places once this one is filled.")
    private BigDecimal takeProfit;

    @Option(names = "--stop-loss", paramLabel = "PRICE", description = "The stop price of that exit order.")
    private BigDecimal stopLoss;

    @Option(names = "--stop-loss-limit", paramLabel = "PRICE",
        description = "With --stop-loss: the exit's limit from its stop price on (default: none).")
    private BigDecimal stopLossLimit;

    @Option(names = "--amount", paramLabel = "AMOUNT",
        description = "What a market order is to spend or to obtain, in place of QUANTITY.")
    private BigDecimal amount;

    @Option(names = "--tif", paramLabel = "TIF", description = TIMES +
        " (default: GTD with --expire, IOC for a market order, else DAY).")
    private String timeInForce;

    @Option(names = "--expire", paramLabel = "TIME",
        description = "When a GTD order ends, such as 2026-12-31T16:00:00-05:00.")
    private Instant expire;

    @Option(names = "--display", paramLabel = "QUANTITY",
        description = "Make it an iceberg order, which shows only this quantity in the book at a time.")
    private BigDecimal display;

    @Option(names = "--min", paramLabel = "QUANTITY",
        description = "The least quantity that must trade at once. Otherwise the order is cancelled.")
    private BigDecimal min;

    @Option(names = "--stp", paramLabel = "MODE",
        description = "Self-trade prevention, for when the order would trade with one of your own: " + MODES + ".")
    private String selfTradePrevention;

    @Option(names = "--stp-scope", paramLabel = "SCOPE",
        description = "Which orders count as your own for --stp: those of the ACCOUNT (the default) or PARTICIPANT.")
    private String selfTradeScope;

    @Option(names = "--post-only", paramLabel = "MODE",
        description = "Never trade on arrival. If the order would, REJECT refuses it, and REPRICE moves it one tick " +
        "behind the best opposite price.")
    private String postOnly;

    /** The order; a wrong argument where it is none. */
    NewOrder order(
        final String symbol, final Side side, final BigDecimal quantity, final BigDecimal price, final Output output)
    {
        output.refuseIf((quantity == null) == (amount == null), "give QUANTITY, or --amount for a market order");
        final NewOrder order = ofType(symbol, side, quantity, price, output);
        trail(order, output);
        if (timeInForce != null)
        {
            order.timeInForce(parse("--tif", timeInForce, TimeInForce.NULL_VAL, TIMES, output));
        }
        else if (expire != null)
        {
            order.timeInForce(TimeInForce.GTD);
        }
        order.expireTime(expire);
        order.bracket(takeProfit, stopLoss, stopLossLimit);
        order.displayQuantity(positive("--display", display, output));
        order.minQuantity(positive("--min", min, output));
        if (selfTradePrevention != null)
        {
            order.selfTradePrevention(parse("--stp", selfTradePrevention, SelfTradePrevention.NULL_VAL, MODES, output),
                selfTradeScope == null ? SelfTradeScope.ACCOUNT :
                parse("--stp-scope", selfTradeScope, SelfTradeScope.NULL_VAL, "ACCOUNT or PARTICIPANT", output));
        }
        else if (selfTradeScope != null)
        {
            throw output.wrongArgument("--stp-scope goes with --stp");
        }
        if (postOnly != null)
        {
            order.postOnly(parse("--post-only", postOnly, PostOnly.NULL_VAL, "NONE, REJECT or REPRICE", output));
        }
        return order;
    }

    private NewOrder ofType(
        final String symbol, final Side side, final BigDecimal quantity, final BigDecimal price, final Output output)
    {
        final String given = type == null ? null : type.toUpperCase(Locale.ROOT).replace('-', '_');
        if (ONE_CANCELS_OTHER.equals(given) && price != null && stop != null && quantity != null)
        {
            return NewOrder.oneCancelsOther(symbol, side, quantity, price, stop, stopLimit);
        }
        output.refuseIf(stopLimit != null, "--stop-limit goes with --type " + ONE_CANCELS_OTHER + ", PRICE and --stop");
        final String implied = stop == null && trail == null ? price == null ? "MARKET" : "LIMIT" :
            price == null ? "STOP" : "STOP_LIMIT";
        output.refuseIf(amount != null && !"MARKET".equals(implied),
            "--amount is for market orders, and this one is " + implied);
        if (given != null && !implied.equals(given))
        {
            throw output.wrongArgument("--type " + type + ": expected " + TYPES + "; with " +
                (price == null ? "no PRICE" : "a PRICE") + " and " + (stop == null ? "no --stop" : "--stop") +
                " it is " + implied);
        }
        return switch (implied)
        {
            case "MARKET" -> amount == null ? NewOrder.market(symbol, side, quantity) :
                NewOrder.marketByAmount(symbol, side, amount);
            case "LIMIT" -> NewOrder.limit(symbol, side, quantity, price);
            case "STOP" -> NewOrder.stop(symbol, side, quantity, stop);
            default -> NewOrder.stopLimit(symbol, side, quantity, stop, price);
        };
    }

    private void trail(final NewOrder order, final Output output)
    {
        if (trail == null)
        {
            return;
        }
        try
        {
            if (trail.endsWith(BPS))
            {
                order.trailingBps(Integer.parseInt(trail.substring(0, trail.length() - BPS.length())));
            }
            else
            {
                order.trailing(new BigDecimal(trail));
            }
        }
        catch (final NumberFormatException e)
        {
            throw output.wrongArgument("--trail " + trail + ": expected a price, or basis points as in 150bps");
        }
    }

    private static BigDecimal positive(final String name, final BigDecimal quantity, final Output output)
    {
        if (quantity != null && quantity.signum() <= 0)
        {
            throw output.wrongArgument(name + " " + quantity.toPlainString() + ": expected more than 0");
        }
        return quantity == null ? BigDecimal.ZERO : quantity;
    }

    private static <E extends Enum<E>> E parse(
        final String name, final String text, final E unknown, final String expected, final Output output)
    {
        final String wanted = text.toUpperCase(Locale.ROOT).replace('-', '_');
        return EnumSet.complementOf(EnumSet.of(unknown)).stream().filter(each -> each.name().equals(wanted)).findAny()
            .orElseThrow(() -> output.wrongArgument(name + " " + text + ": expected " + expected));
    }

    /** Reads buy or sell, in any case. */
    static Side side(final String text, final Output output)
    {
        return Stream.of(Side.BUY, Side.SELL).filter(side -> side.name().equalsIgnoreCase(text)).findAny()
            .orElseThrow(() -> output.wrongArgument("side '" + text + "': expected buy or sell"));
    }
}
