package io.gavel.ops.fix;

import io.gavel.ops.cli.CommandGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** FIX sessions, and a client for people. */
@Command(
    name = "fix",
    description = "Manage FIX sessions, or try one: send messages, and see them with names beside the tags.",
    subcommands = {
        SessionCommand.class,
        FixCommand.Logon.class,
        FixCommand.Order.class,
        FixCommand.Cancel.class,
        FixCommand.Book.class,
        FixCommand.Send.class,
    })
public final class FixCommand extends CommandGroup
{
    /** In the order of FIX's values, from 1. */
    enum Side
    {
        BUY, SELL
    }

    private static String newId()
    {
        return Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
    }

    @Command(name = "logon", description = "Log on and off. With --for, show what comes meanwhile.")
    static final class Logon extends Conversation
    {
        @Override
        List<String> requests()
        {
            return List.of();
        }
    }

    @Command(name = "order", description = "Send a NewOrderSingle, and show its reports.")
    static final class Order extends Conversation
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument.")
        private String symbol;

        @Parameters(index = "1", paramLabel = "SIDE", description = "buy or sell.")
        private Side side;

        @Parameters(index = "2", paramLabel = "QUANTITY", description = "How much of the base asset to trade.")
        private BigDecimal quantity;

        @Parameters(index = "3", arity = "0..1", paramLabel = "PRICE",
            description = "The limit price. Leave it out for a market order.")
        private BigDecimal price;

        @Option(names = "--id", paramLabel = "CLORDID", description = "The order's ClOrdID (default: a new one).")
        private String id = newId();

        @Option(names = "--field", paramLabel = "TAG=VALUE", description = "A further field; may be repeated.")
        private List<String> fields = new ArrayList<>();

        @Override
        List<String> requests()
        {
            return List.of("35=D|11=" + id + "|21=1|55=" + symbol + "|54=" + (side.ordinal() + 1) + "|38=" +
                quantity.toPlainString() + (price == null ? "|40=1" : "|40=2|44=" + price.toPlainString()) +
                "|60=now|" + String.join("|", fields));
        }
    }

    @Command(name = "cancel", description = "Send an OrderCancelRequest, and show its answer.")
    static final class Cancel extends Conversation
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "The order's instrument.")
        private String symbol;

        @Parameters(index = "1", paramLabel = "SIDE", description = "The order's side: buy or sell.")
        private Side side;

        @Parameters(index = "2", paramLabel = "CLORDID", description = "The order's ClOrdID.")
        private String id;

        @Override
        List<String> requests()
        {
            return List.of(
                "35=F|11=" + newId() + "|41=" + id + "|55=" + symbol + "|54=" + (side.ordinal() + 1) + "|60=now");
        }
    }

    @Command(name = "book", description = "Send a MarketDataRequest. With --for, show changes and trades too.")
    static final class Book extends Conversation
    {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument.")
        private String symbol;

        @Option(names = "--depth", defaultValue = "3", paramLabel = "N",
            description = "Price levels of each side; 0 for all (default: ${DEFAULT-VALUE}).")
        private int depth;

        @Override
        List<String> requests()
        {
            return List.of("35=V|262=" + newId() + (stays() ? "|263=1|265=1" : "|263=0") + "|264=" + depth +
                "|267=3|269=0|269=1|269=2|146=1|55=" + symbol);
        }
    }

    @Command(name = "send", description = "Send any messages, each after the answer to the one before.")
    static final class Send extends Conversation
    {
        @Parameters(arity = "1..*", paramLabel = "MESSAGE",
            description = "Fields with | between them, MsgType first. Header and trailer are added; 60=now is now.")
        private List<String> messages;

        @Override
        List<String> requests()
        {
            return messages;
        }
    }
}
