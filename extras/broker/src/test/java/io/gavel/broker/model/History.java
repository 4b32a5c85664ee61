package io.gavel.broker.model;

import io.gavel.broker.Balance;
import io.gavel.broker.BookedAction;
import io.gavel.broker.Broker;
import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.RefusedException;
import io.gavel.broker.model.NaiveClaims.Action;
import io.gavel.broker.model.NaiveClaims.Company;
import io.gavel.client.ExecutionReport;
import io.gavel.client.LedgerDesk;
import io.gavel.client.NewOrder;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * One seeded history of a broker on two venues. The companies announce one list of events, and each venue works through
 * it at its own pace, while customers trade and the broker stops and starts. The naive books are told only what
 * happened at the venues.
 */
final class History
{
    private static final List<String> SYMBOLS = List.of("ACME", "BOLT", "CORE", "DUNE", "ECHO");
    private static final int[][] RATIOS = {{2, 1}, {3, 2}, {1, 3}, {2, 3}, {1, 10}};
    private static final List<String> DIVIDENDS = List.of("1", "1", "0.5", "0.333");
    private static final int SPLITS_MAX = 3;
    private static final int COMPANIES_MAX = 4;
    private static final int MOVE_EVERY = 5;

    final List<String> log = new ArrayList<>();

    private final Random random;
    private final RestartingBroker firm;
    private final List<Place> places;
    private final boolean hasOutsideIds;
    private final Map<String, Integer> counts;
    private final NaiveClaims books = new NaiveClaims();
    private final List<Company> companies = new ArrayList<>();
    private final List<Consumer<Place>> events = new ArrayList<>();
    // The last one begins without shares. The others have so many that no bust leaves them in debt.
    private final List<Long> customers = new ArrayList<>();
    private final Map<Company, Long> assetIds = new HashMap<>();
    // Each order has a price of its own, by which its trades are known.
    private final Map<BigDecimal, Placed> orders = new HashMap<>();
    // The first customer has allowed the withdrawal of one share of this company, after so many splits.
    private Company allowed;
    private long allowedSplits;

    /** A venue, and how far it has come. */
    private static final class Place
    {
        private final ListingVenue venue;
        private final Map<Company, String> symbols = new HashMap<>();
        private final Map<Company, Integer> eras = new HashMap<>();
        private final List<String> listed = new ArrayList<>();
        private final List<Trade> trades = new ArrayList<>();
        private int events;

        Place(final ListingVenue venue)
        {
            this.venue = venue;
        }
    }

    /** The splits are the asset ids of those that the broker knew; null where it learned of one just then. */
    private record Placed(Order order, List<Long> splits)
    {
    }

    /** The shares are below zero for a sale. */
    private record Trade(long matchId, long customerId, Company company, long shares, BigDecimal price)
    {
    }

    /** The counts say how often each kind of thing has happened, over all histories. */
    History(
        final Random random, final RestartingBroker firm, final List<ListingVenue> venues,
        final Map<String, Integer> counts)
    {
        this.random = random;
        this.firm = firm;
        this.counts = counts;
        places = venues.stream().map(Place::new).toList();
        hasOutsideIds = random.nextBoolean();
    }

    void play(final int steps)
    {
        announceListing("ACME");
        announceListing("BOLT");
        places.forEach(this::level);
        firm.start();
        for (int i = 0; i < 3; i++)
        {
            customers.add(firm.customer("USD 1000000", "EUR 1000"));
            books.addCash(customers.get(i), "USD", BigDecimal.valueOf(1_000_000));
            books.addCash(customers.get(i), "EUR", BigDecimal.valueOf(1000));
        }
        check();
        fallIntoDebt(any(companies));
        for (int i = 0; i < steps; i++)
        {
            step(random.nextInt(100), any(places));
        }
        check();
        orders.values().forEach(each -> firm.broker.cancel(each.order.customerId(), firm.key(), each.order.orderId()));
        firm.eventually(() -> customers.forEach(customerId -> firm.broker.balances(customerId)
            .forEach(balance -> assertEquals(0, balance.held().signum(), balance::toString))));
        check();
    }

    private void step(final int dice, final Place place)
    {
        if (place.venue.sandbox.shardCount() > 1 && random.nextInt(MOVE_EVERY) == 0)
        {
            move(place, any(companies));
        }
        if (dice < 1)
        {
            orderIntoSplit(any(companies));
        }
        else if (dice < 26)
        {
            order(any(companies));
        }
        else if (dice < 52)
        {
            sweep(place);
        }
        else if (dice < 72)
        {
            final Company company = any(companies);
            announce(company);
            level(place);
            if (random.nextBoolean())
            {
                order(company);
                places.forEach(this::sweep);
            }
        }
        else if (dice < 82)
        {
            advance(place);
        }
        else if (dice < 93)
        {
            amend(place);
        }
        else if (dice < 98)
        {
            note("stop", "");
            firm.stop();
        }
        else
        {
            fallIntoDebt(any(companies));
        }
    }

    private void announce(final Company company)
    {
        final List<String> free = SYMBOLS.stream()
            .filter(symbol -> companies.stream().noneMatch(each -> each.symbol.equals(symbol))).toList();
        final int dice = random.nextInt(100);
        if (dice < 25 && maySplit(company))
        {
            announceSplit(company);
        }
        else if (dice < 60)
        {
            announce(company, new Action(1, 1, new BigDecimal(any(DIVIDENDS)), any(List.of("USD", "USD", "EUR"))));
        }
        else if (dice < 82 || companies.size() == COMPANIES_MAX && !company.isListed)
        {
            // The first free symbol is most often one that a company has just given up.
            announceRename(company, free.get(0));
        }
        else if (dice < 95 && companies.size() < COMPANIES_MAX || !company.isListed)
        {
            announceListing(free.get(0));
        }
        else
        {
            company.isListed = false;
            events.add(place ->
            {
                note("delisting", place.venue.name + " " + place.symbols.get(company));
                ListingVenue.accepted(place.venue.operator.instruments().delist(place.symbols.get(company)));
                place.listed.remove(place.symbols.get(company));
            });
        }
    }

    private static boolean maySplit(final Company company)
    {
        return company.isListed && company.splitsBefore(company.actions.size()) < SPLITS_MAX;
    }

    private void announceSplit(final Company company)
    {
        final int[] ratio = RATIOS[random.nextInt(RATIOS.length)];
        announce(company, new Action(ratio[0], ratio[1], BigDecimal.valueOf(100), "USD"));
    }

    private void announce(final Company company, final Action action)
    {
        if (books.owedTo(debtor(), companies).getOrDefault(company.symbol, BigDecimal.ZERO).signum() < 0)
        {
            note("action on a debt", company.symbol);
        }
        company.actions.add(action);
        events.add(place ->
        {
            final String symbol = place.symbols.get(company);
            note(action.isSplit() ? "split" : "dividend", place.venue.name + " " + symbol + " " + action);
            if (action.isSplit())
            {
                place.venue.split(symbol, action.newShares(), action.oldShares());
            }
            else
            {
                place.venue.dividend(symbol, action.cash().toPlainString(), action.currency());
            }
            place.eras.merge(company, 1, Integer::sum);
        });
    }

    private void announceRename(final Company company, final String symbol)
    {
        company.symbol = symbol;
        events.add(place ->
        {
            final String old = place.symbols.put(company, symbol);
            note("rename", place.venue.name + " " + old + " " + symbol);
            final int homeId = place.venue.homeOf(old);
            place.venue.rename(old, symbol);
            if (homeId != place.venue.homeOf(symbol))
            {
                place.trades.removeIf(trade -> trade.company == company);
            }
            place.listed.replaceAll(each -> each.equals(old) ? symbol : each);
        });
    }

    private void announceListing(final String symbol)
    {
        final Company company = new Company();
        company.symbol = symbol;
        companies.add(company);
        final String outsideId = hasOutsideIds ? "ID" + companies.size() : null;
        events.add(place ->
        {
            note("listing", place.venue.name + " " + symbol + " " + outsideId);
            place.venue.list(symbol, outsideId, 100_000);
            place.symbols.put(company, symbol);
            place.eras.put(company, 0);
            place.listed.add(symbol);
        });
        // Symbols alone join two assets only if the broker sees them while they are equal.
        if (!customers.isEmpty() && (!hasOutsideIds || random.nextBoolean()))
        {
            check();
        }
    }

    /** The naive books are not told: a move changes nothing that a customer is owed. */
    private void move(final Place place, final Company company)
    {
        final String symbol = place.symbols.get(company);
        if (place.listed.contains(symbol))
        {
            note(firm.broker == null ? "move while stopped" : "move", place.venue.name + " " + symbol);
            place.venue.move(symbol);
            // Their ids mean other trades on the new shard.
            place.trades.removeIf(trade -> trade.company == company);
        }
    }

    private void level(final Place place)
    {
        while (place.events < events.size())
        {
            advance(place);
        }
    }

    private void advance(final Place place)
    {
        if (place.events < events.size())
        {
            events.get(place.events++).accept(place);
        }
    }

    /** A customer's order rests. Sometimes he places it before the broker has heard what the venues have done. */
    private void order(final Company company)
    {
        final Broker broker = firm.start();
        if (random.nextInt(4) > 0)
        {
            firm.eventually(this::assertHeard);
        }
        final long customerId = any(customers);
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final BigDecimal price = BigDecimal.valueOf((side == Side.BUY ? 9000 : 11_000) + log.size(), 2);
        final String symbol = company.symbol;
        final int quantity = 1 + random.nextInt(20);
        note("order", customerId + " " + side + " " + quantity + " " + symbol + " " + price);
        try
        {
            final List<Long> splits = knownSplits(broker);
            final Order order = firm.place(customerId, side, quantity, symbol, price.toPlainString());
            // An order that the venue rejected for a split has made the broker hear of it.
            orders.put(price, new Placed(order, splits.equals(knownSplits(broker)) ? splits : null));
            log.add("  " + order.status() + " " + order.reason());
        }
        catch (final CompletionException e)
        {
            final RefusedException refusal = assertInstanceOf(RefusedException.class, e.getCause());
            assertTrue(Set.of(RefusedException.Code.NOT_FOUND, RefusedException.Code.INSUFFICIENT_FUNDS)
                .contains(refusal.code()), refusal::toString);
        }
    }

    /** The home splits after the broker has checked it, and offers new shares. The order must not take them. */
    private void orderIntoSplit(final Company company)
    {
        if (!maySplit(company))
        {
            return;
        }
        check();
        note("order into a split", company.symbol);
        announceSplit(company);
        final Place home = places.get(0);
        final CompletableFuture<ExecutionReport> offer = new CompletableFuture<>();
        firm.beforeNextRouting(() ->
        {
            level(home);
            offer.complete(home.venue.street.sell(company.symbol, 2, "100").join());
        });
        final Order order = firm.place(any(customers), Side.BUY, 2, company.symbol, "100");
        assertEquals(ExecType.CANCELED,
            home.venue.street.client().cancelOrder(offer.join().orderId()).join().execType(),
            () -> "it counts old shares: " + order);
    }

    /** The last customer buys shares and takes all out, unless he has a debt. Then his trade is amended. */
    private void fallIntoDebt(final Company company)
    {
        check();
        if (!company.isListed)
        {
            return;
        }
        final Place home = places.get(0);
        final BigDecimal price = BigDecimal.valueOf(9000 + log.size(), 2);
        orders.put(price, new Placed(firm.place(debtor(), Side.BUY, 8, company.symbol, price.toPlainString()), null));
        sweep(home);
        check();
        firm.broker.balances(debtor()).stream()
            .filter(each -> each.asset().equals(company.symbol) && each.available().signum() > 0)
            .filter(each -> withdraw(each.asset(), each.available()))
            .forEach(each -> books.addShares(debtor(), company, company.actions.size(), -each.available().longValue()));
        home.trades.stream().filter(trade -> trade.price.compareTo(price) == 0).findFirst()
            .ifPresent(trade -> amend(home, trade));
    }

    /** Returns whether it was done, which it must be unless the naive books show a debt. */
    private boolean withdraw(final String symbol, final BigDecimal amount)
    {
        final boolean owes = books.owedTo(debtor(), companies).values().stream().anyMatch(each -> each.signum() < 0);
        note(owes ? "withdrawal of a debtor" : "withdrawal", amount + " " + symbol);
        assertEquals(owes, firm.broker.withdraw(debtor(), firm.key(), symbol, amount)
            .handle((entry, failure) -> failure != null).join(), "whether it is refused");

        return !owes;
    }

    private long debtor()
    {
        return customers.get(customers.size() - 1);
    }

    /** The street takes some of what rests at a venue, in each of its instruments. */
    private void sweep(final Place place)
    {
        final int seen = place.venue.street.reports().size();
        for (final String symbol : place.listed)
        {
            for (final Side side : List.of(Side.BUY, Side.SELL))
            {
                place.venue.street.place(NewOrder.limit(symbol, side, 1 + random.nextInt(8),
                    side == Side.BUY ? "150" : "50").timeInForce(TimeInForce.IOC)).join();
            }
        }
        place.venue.street.balance("USD");
        final List<ExecutionReport> reports = place.venue.street.reports();
        reports.subList(seen, reports.size()).stream().filter(report -> report.execType() == ExecType.TRADE)
            .forEach(report -> traded(place, report));
    }

    private void traded(final Place place, final ExecutionReport report)
    {
        final Company company = companies.stream().filter(each -> report.symbol().equals(place.symbols.get(each)))
            .findAny().orElseThrow();
        final Placed placed = orders.get(report.lastPx().setScale(2));
        if (placed.splits != null && assetIds.containsKey(company))
        {
            assertEquals(placed.splits.stream().filter(assetIds.get(company)::equals).count(),
                company.splitsBefore(place.eras.get(company)), () -> "it counts other shares: " + placed.order);
        }
        final Trade trade = new Trade(report.matchId(), placed.order.customerId(), company,
            report.lastQty().longValueExact() * (report.side() == Side.BUY ? -1 : 1), report.lastPx());
        note(place.eras.get(company) < company.actions.size() ? "trade between two venues' actions" : "trade",
            place.venue.name + " " + report.symbol() + " " + trade);
        book(place, trade, 1);
        if (assetIds.containsKey(company))
        {
            place.trades.add(trade);
        }
    }

    /** Busts or corrects an earlier trade, unless the venue no longer allows it. */
    private void amend(final Place place)
    {
        if (!place.trades.isEmpty())
        {
            amend(place, any(place.trades));
        }
    }

    private void amend(final Place place, final Trade old)
    {
        place.trades.remove(old);
        final String symbol = place.symbols.get(old.company);
        final boolean isSharded = place.venue.sandbox.shardCount() > 1;
        final boolean isBust = random.nextBoolean() || !place.listed.contains(symbol);
        final Trade now = new Trade(old.matchId, old.customerId, old.company,
            isBust ? 0 : Long.signum(old.shares) * (1 + random.nextLong(Math.abs(old.shares))),
            old.price.add(BigDecimal.ONE));
        final LedgerDesk ledger = place.venue.operator.ledger();
        if (isSharded && !place.listed.contains(symbol) ||
            (isBust ? isSharded ? ledger.bustTrade(old.matchId, symbol) : ledger.bustTrade(old.matchId) :
            ledger.correctTrade(old.matchId, symbol, now.price, BigDecimal.valueOf(Math.abs(now.shares))))
            .join().isRejected())
        {
            return;
        }
        note(isBust ? "bust" : "correction", place.venue.name + " " + now);
        book(place, old, -1);
        book(place, now, 1);
        if (!isBust)
        {
            place.trades.add(now);
        }
    }

    private void book(final Place place, final Trade trade, final int sign)
    {
        books.addShares(trade.customerId, trade.company, place.eras.get(trade.company), sign * trade.shares);
        books.addCash(trade.customerId, "USD", trade.price.multiply(BigDecimal.valueOf(-sign * trade.shares)));
    }

    /** Lets the venues finish, compares the books, and gives the customers shares of the companies that are new. */
    private void check()
    {
        places.forEach(this::level);
        note("check", "");
        firm.catchUp();
        firm.eventually(() ->
        {
            assertHeard();
            customers.forEach(customerId -> assertEquals(RestartingBroker.text(books.owedTo(customerId, companies)),
                firm.positions(customerId), "customer " + customerId));
        });
        assertTrue(firm.broker.corporateActions(Long.MAX_VALUE, Broker.PAGE_MAX).stream()
            .allMatch(action -> Set.copyOf(action.venues().values()).equals(Set.of(BookedAction.State.MADE))));
        // Without a gateway, nothing explains the shares that the firm gets at a listing.
        if (places.stream().allMatch(place -> place.venue.settings().gateway() != null))
        {
            assertEquals("", firm.incidents().replaceAll("customer " + debtor() + " owes .*\n?", "") +
                firm.holdings(Balance.SUSPENSE));
        }
        if (withdraw("USD", BigDecimal.ONE))
        {
            books.addCash(debtor(), "USD", BigDecimal.ONE.negate());
        }
        companies.stream().filter(company -> !assetIds.containsKey(company)).forEach(this::deposit);
        useAndRenewConsent(customers.get(0));
    }

    /** A consent follows its company through renames and stops, and ends at a split. */
    private void useAndRenewConsent(final long customerId)
    {
        if (allowed != null)
        {
            final boolean holds = allowedSplits == allowed.splitsBefore(allowed.actions.size());
            note(holds ? "allowed withdrawal" : "consent from before a split", allowed.symbol);
            for (final Company company : companies)
            {
                assertEquals(holds && company == allowed,
                    firm.broker.withdraw(customerId, firm.key(), company.symbol, BigDecimal.ONE)
                    .handle((entry, failure) -> failure == null).join(), "whether it pays out " + company.symbol);
            }
            books.addShares(customerId, allowed, allowed.actions.size(), holds ? -1 : 0);
        }
        allowed = companies.get(events.size() % companies.size());
        allowedSplits = allowed.splitsBefore(allowed.actions.size());
        firm.allowOneShare(customerId, allowed.symbol);
    }

    private void deposit(final Company company)
    {
        assetIds.put(company, firm.broker.assets().stream().filter(asset -> asset.symbol().equals(company.symbol))
            .findAny().orElseThrow().assetId());
        for (final long customerId : customers.subList(0, customers.size() - 1))
        {
            final int shares = 90_000 + random.nextInt(5000);
            firm.deposit(customerId, company.symbol + " " + shares);
            books.addShares(customerId, company, company.actions.size(), shares);
        }
    }

    private void assertHeard()
    {
        final List<BookedAction> actions = firm.broker.corporateActions(Long.MAX_VALUE, Broker.PAGE_MAX);
        for (final Place place : places)
        {
            assertEquals(place.eras.values().stream().mapToLong(Integer::longValue).sum(), actions.stream()
                .filter(action -> action.venues().get(place.venue.name) == BookedAction.State.MADE).count());
        }
        assertEquals(Set.copyOf(places.get(0).listed),
            firm.broker.instruments().stream().map(Instrument::symbol).collect(Collectors.toSet()));
    }

    private static List<Long> knownSplits(final Broker broker)
    {
        return broker.database().read(tables ->
            tables.list(Long.class, "SELECT asset_id FROM actions WHERE new_shares <> old_shares ORDER BY action_id"));
    }

    private void note(final String kind, final String detail)
    {
        counts.merge(kind, 1, Integer::sum);
        log.add(kind + " " + detail);
    }

    private <T> T any(final List<T> choices)
    {
        return choices.get(random.nextInt(choices.size()));
    }
}
