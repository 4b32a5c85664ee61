package io.gavel.ops.console;

import io.gavel.client.ExecutionReport;
import io.gavel.http.ApiException;
import io.gavel.ops.action.MarketChanges;
import io.gavel.ops.console.Action.Plan;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.orders.OrderLife;
import io.gavel.ops.orders.OrderSearch;
import io.gavel.ops.orders.OrderSearch.Found;
import io.gavel.ops.orders.OrderSearch.Wanted;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds orders, tells their lives, and busts or corrects their trades. */
final class OrdersView implements View
{
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final int STEPS_SHOWN_MAX = 1_000;

    private final Console.Settings settings;
    // Each search has a node replay its events as fast as it can.
    private final Semaphore searches = new Semaphore(2, true);

    OrdersView(final Console.Settings settings)
    {
        this.settings = settings;
    }

    @Override
    public String title()
    {
        return "Orders";
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final Wanted wanted = new Wanted(id(call, "id"), call.has("order") ? call.text("order") : null,
            call.has("account") ? call.accountId("account") : 0, id(call, "trade"), from(call));
        final Found found = find(call, wanted);
        final Page page = new Page(title(), 0);
        if (!found.caveat().isEmpty())
        {
            page.banner(Tone.WARN, "This may not be all.", List.of(found.caveat()));
        }
        page.panel("Find an order").search(Field.text("order", "Order", "the venue's id or the client's"),
            Field.account("account", "Account"), Field.text("trade", "Trade", "its number"),
            Field.text("from", "From (UTC)", "14:30, or 2026-12-01 14:30"));
        if (found.orders().size() == 1)
        {
            life(page, found.orders().get(0), call.client().shards().placement().map());
        }
        else
        {
            list(page, found.orders(), wanted.from() == null);
        }
        return page;
    }

    private static void list(final Page page, final List<OrderLife> orders, final boolean isNewestFirst)
    {
        final Page.Panel panel = page.panel(isNewestFirst ? "Newest orders" : "Orders").empty("No order fits.")
            .columns("Order", "Client's id", "Time (UTC)", "Participant", "Terms", "Status", "#Moved")
            .note("At most " + OrderSearch.ORDERS_MAX + " are listed. Give a time to see others.");
        for (int i = 0; i < orders.size(); i++)
        {
            final OrderLife life = orders.get(isNewestFirst ? orders.size() - 1 - i : i);
            final ExecutionReport first = life.first();
            final Instant time = life.steps().get(0).time();
            final String from = life.hasBeginning() ? Cell.words(time) : null;
            panel.row(first.orderId() == 0 ? first.rejectReason() :
                Cell.link(first.orderId(), "orders", "id", first.orderId(), "from", from),
                first.clOrdId(), time, owner(life), OrderLife.terms(first), status(life),
                life.hasBeginning() ? life.moved() : null);
        }
    }

    private static void life(final Page page, final OrderLife life, final ShardMap map)
    {
        final Integer shard = map.isSharded() ? map.shardOfOrder(life.first().orderId()) : null;
        final ExecutionReport first = life.first();
        final Page.Panel panel = page.panel(first.orderId() == 0 ? "Rejected order" : "Order " + first.orderId())
            .fact("Status", status(life)).fact("Placed as", life.hasBeginning() ? OrderLife.terms(first) : null)
            .fact("Participant", owner(life)).fact("Account", first.accountId()).fact("Client's id", first.clOrdId())
            .fact("Moved, fees included", life.hasBeginning() ? life.moved() : null)
            .columns("Time (UTC)", "#Event", "What happened", "Sent by", "#Moved", "");
        life.steps().stream().limit(STEPS_SHOWN_MAX).forEach(step -> panel.row(step.time(), step.report().eventSeq(),
            life.sentence(step), step.session(), step.moved(),
            step.report().equals(life.trade(step.report().matchId())) ? buttons(step, shard) : List.of()));
        if (life.steps().size() > STEPS_SHOWN_MAX)
        {
            panel.note("These are the first of " + life.steps().size() + " steps. ./gavel why tells all.");
        }
    }

    private static List<Cell> buttons(final OrderLife.Step step, final Integer shard)
    {
        final ExecutionReport trade = step.report();
        final String from = Cell.words(step.time());
        return List.of(Cell.button("Correct", "correct", "trade", trade.matchId(), "shard", shard, "from", from,
            "price", trade.lastPx().toPlainString(), "quantity", trade.lastQty().toPlainString()),
            Cell.button("Bust", "bust", "trade", trade.matchId(), "shard", shard, "from", from));
    }

    private static Cell owner(final OrderLife life)
    {
        return Cell.link(life.owner(), "participants", "participant", life.owner());
    }

    private static Cell status(final OrderLife life)
    {
        return Cell.badge(life.status() == OrdStatus.NULL_VAL ? "Not known" : life.status(), switch (life.status())
        {
            case FILLED -> Tone.GOOD;
            case REJECTED -> Tone.BAD;
            case CANCELED, EXPIRED -> Tone.WARN;
            default -> Tone.PLAIN;
        });
    }

    @Override
    public List<Action> actions()
    {
        return List.of(new Action("bust", "Bust a trade", Role.OPERATOR, List.of(), this::bust),
            new Action("correct", "Correct a trade", Role.OPERATOR, List.of(Field.text("price", "Price", ""),
                Field.text("quantity", "Quantity, at most what it was", "")), this::correct));
    }

    private Plan bust(final Call call) throws InterruptedException
    {
        final long matchId = call.number("trade", 1, Long.MAX_VALUE);
        final List<OrderLife> sides = sides(call, matchId);
        return call.plan(MarketChanges.bust(matchId, sides.get(0).first().symbol()), "bust " + matchId,
            outcome -> verified(call, matchId, ExecType.TRADE_CANCEL, outcome), reach(sides, matchId));
    }

    private Plan correct(final Call call) throws InterruptedException
    {
        final long matchId = call.number("trade", 1, Long.MAX_VALUE);
        final BigDecimal price = call.decimal("price");
        final BigDecimal quantity = call.decimal("quantity");
        final List<OrderLife> sides = sides(call, matchId);
        return call.plan(MarketChanges.correct(matchId, sides.get(0).first().symbol(), price, quantity),
            "correct " + matchId, outcome -> verified(call, matchId, ExecType.TRADE_CORRECT, outcome),
            reach(sides, matchId));
    }

    private List<OrderLife> sides(final Call call, final long matchId) throws InterruptedException
    {
        ApiException.check(!call.client().isSharded() || call.has("shard"),
            "shard: expected that of the trade, as each counts its own");
        final List<OrderLife> sides = find(call, new Wanted(0, null, 0, matchId, from(call))).orders();
        ApiException.check(!sides.isEmpty() && sides.get(0).trade(matchId) != null,
            "trade " + matchId + " was not found, or is busted already");
        // The command goes to the symbol's present shard, where another trade may have this number.
        if (call.client().shards().placement()
            .shardOf(sides.get(0).first().instrument()) != call.shardId(call.shardCount()))
        {
            throw ApiException.invalidParameter(
                "trade " + matchId + " is final: its instrument has moved to another shard");
        }
        return sides;
    }

    private static String[] reach(final List<OrderLife> sides, final long matchId)
    {
        return sides.stream().map(life ->
        {
            final ExecutionReport trade = life.trade(matchId);
            return life.owner() + " (account " + trade.accountId() +
                (trade.side() == Side.BUY ? ") bought " : ") sold ") + Cell.words(trade.lastQty()) + " " +
                trade.symbol() + " at " + Cell.words(trade.lastPx()) +
                (trade.feeMinor() < 0 ? ", for a rebate of " : ", for a fee of ") + Cell.words(trade.fee().abs()) +
                " " + trade.instrument().quote().symbol() + ".";
        }).toArray(String[]::new);
    }

    private String verified(final Call call, final long matchId, final ExecType expected, final String outcome)
        throws InterruptedException
    {
        final List<OrderLife.Step> told =
            find(call, new Wanted(0, null, 0, matchId, Instant.EPOCH.plusNanos(call.report().timeNs()))).orders()
            .stream().flatMap(life -> life.steps().stream())
            .filter(step -> step.report().execType() == expected && step.report().matchId() == matchId).toList();
        return Call.verified(told.size() >= 2, outcome + " Both sides are told.") +
            told.stream().filter(step -> step.baseMoved() != null)
            .map(step -> " Account " + step.report().accountId() + ": " + step.moved() + ".")
            .collect(Collectors.joining());
    }

    /** Searches the shard that the call or the order's id names, and otherwise all. */
    private Found find(final Call call, final Wanted wanted) throws InterruptedException
    {
        final ShardMap map = call.client().shards().placement().map();
        final List<Integer> shardIds = call.has("shard") ? List.of(call.shardId(map.count())) :
            wanted.orderId() != 0 ? List.of(map.shardOfOrder(wanted.orderId())) :
            IntStream.range(0, map.count()).filter(id -> id == 0 || !map.shards().get(id).isJoining()).boxed().toList();
        final List<OrderLife> orders = new ArrayList<>();
        final StringJoiner caveats = new StringJoiner(" ");
        for (final int id : shardIds)
        {
            final Found found = call.outOfReach().contains(id) ?
                new Found(List.of(), "It does not answer, and was not searched.") : find(call, wanted, map, id);
            orders.addAll(found.orders());
            if (!found.caveat().isEmpty())
            {
                caveats.add((map.isSharded() ? "Shard " + id + ": " : "") + found.caveat());
            }
        }
        if (shardIds.size() > 1)
        {
            orders.sort(Comparator.comparingLong(life -> life.first().timeNs()));
        }
        final int spare = Math.max(0, orders.size() - OrderSearch.ORDERS_MAX);
        return new Found(
            wanted.from() == null ? orders.subList(spare, orders.size()) : orders.subList(0, orders.size() - spare),
            caveats.toString());
    }

    private Found find(final Call call, final Wanted wanted, final ShardMap map, final int shardId)
        throws InterruptedException
    {
        final ArchiveCredentials reader = call.person().credentials();
        searches.acquire();
        try
        {
            return new OrderSearch(call.client().shard(shardId), () -> shardId == 0 ? settings.events.apply(reader) :
                settings.shardEvents.apply(Members.parse(map.shards().get(shardId).members()), reader), PATIENCE)
                .find(wanted);
        }
        finally
        {
            searches.release();
        }
    }

    private static long id(final Call call, final String name)
    {
        return call.has(name) ? call.number(name, 1, Long.MAX_VALUE) : 0;
    }

    private static Instant from(final Call call)
    {
        if (!call.has("from"))
        {
            return null;
        }
        final String text = call.text("from").replace(' ', 'T').replace("Z", "");
        try
        {
            return LocalDateTime.parse(text.matches("\\d{4}-.*") ? text : LocalDate.now(ZoneOffset.UTC) + "T" + text)
                .toInstant(ZoneOffset.UTC);
        }
        catch (final DateTimeException e)
        {
            throw ApiException.invalidParameter("from: expected a time in UTC, as 14:30 or 2026-12-01 14:30:05");
        }
    }
}
