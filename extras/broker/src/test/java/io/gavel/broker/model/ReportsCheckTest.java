package io.gavel.broker.model;

import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.DayRoll;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Trader;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Statements and tax lots agree with the naive model on seeded histories. -Dreport.seeds=N takes more of them. */
@Tag("slow")
class ReportsCheckTest
{
    private static final int STEPS = 250;
    private static final BigDecimal MONEY = BigDecimal.valueOf(1_000_000);
    private static final List<String> SYMBOLS = List.of("ACME", "BOLT", "CORE", "DYNO", "ECHO");
    private static final List<String> CURRENCIES = List.of("USD", "EUR");

    @TempDir
    private Path directory;
    private Sandbox sandbox;
    private GavelOperator operator;
    private Random random;
    private long houseId;
    private final List<Trader> traders = new ArrayList<>();
    // Each trader's first account, and then the second ones.
    private final List<Long> accountIds = new ArrayList<>();
    private final List<String> shares = new ArrayList<>();

    static LongStream seeds()
    {
        return LongStream.rangeClosed(1, Long.getLong("report.seeds", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAgreeWithTheNaiveModel(final long seed)
    {
        random = new Random(seed);
        try (Sandbox started = Sandbox.start(Sandbox.START, seed);
            ReportsCheck reports = ReportsCheck.follow(started, directory))
        {
            sandbox = started;
            operator = sandbox.operator().because("test");
            open(seed);
            for (int i = 0; i < STEPS; i++)
            {
                step();
            }
            assertTrue(reports.verify() > 10);
        }
    }

    /** With an even seed the euro is traded too, so it has lots. */
    private void open(final long seed)
    {
        if (0 == seed % 3)
        {
            operator.day().setRoll(new DayRoll(LocalTime.of(17, 0), ZoneId.of("America/New_York"))).join();
        }
        CURRENCIES.forEach(currency -> operator.addAsset(currency, 2).join());
        for (final String name : List.of("alice", "bob", "house"))
        {
            traders.add(sandbox.trader(name, Map.of("USD", MONEY, "EUR", MONEY)));
        }
        traders.forEach(trader -> accountIds.add(trader.accountId()));
        traders.forEach(trader -> accountIds.add(operator.addAccount(trader.participantId()).join().resultId()));
        houseId = traders.get(2).accountId();
        operator.ledger().setFeeAccount(houseId).join();
        operator.ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 1_000, 2_500, 0)).join();
        if (0 == seed % 2)
        {
            list("EUR/USD", "EUR", "USD");
        }
        SYMBOLS.subList(0, 2).forEach(this::addShare);
        list("ACME/EUR", "ACME", "EUR");
    }

    private void addShare(final String symbol)
    {
        operator.addAsset(symbol, 0).join();
        shares.add(symbol);
        list(symbol, symbol, "USD");
        traders.forEach(trader -> operator.deposit(trader.accountId(), symbol, BigDecimal.valueOf(60)).join());
    }

    private void list(final String symbol, final String base, final String quote)
    {
        operator.addInstrument(symbol, base, quote, new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE).join();
    }

    /** Many of its commands are rejected, which is part of the history. */
    private void step()
    {
        final int draw = random.nextInt(100);
        final String share = any(shares);
        final BigDecimal amount = BigDecimal.valueOf(1 + random.nextInt(30));
        final CorporateActionDesk.Payment payment =
            new CorporateActionDesk.Payment(houseId, BigDecimal.valueOf(1 + random.nextInt(999), 2), any(CURRENCIES));
        if (draw < 62)
        {
            order(amount);
        }
        else if (draw < 72)
        {
            changeTrade(draw < 67);
        }
        else if (draw < 81)
        {
            final int from = random.nextInt(accountIds.size());
            final int to = (from + (draw < 78 ? traders.size() : 1)) % accountIds.size();
            operator.ledger().transfer(accountIds.get(from), accountIds.get(to), share, amount, 0).join();
        }
        else if (draw < 83)
        {
            operator.withdraw(any(accountIds), share, amount).join();
        }
        else if (draw < 86)
        {
            operator.corporateActions().split(share, 2 + random.nextInt(3) * 2, 3 + draw % 2 * 2, payment, 0).join();
        }
        else if (draw < 89)
        {
            operator.corporateActions().payDividend(share, payment, 0).join();
        }
        else if (draw < 93)
        {
            changeListing(share);
        }
        else if (draw < 94)
        {
            operator.ledger().setFeeAccount(any(accountIds)).join();
        }
        else
        {
            sandbox.clock().advance(Duration.ofHours(1 + random.nextInt(draw < 99 ? 40 : 5_000)));
        }
    }

    private void order(final BigDecimal quantity)
    {
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final BigDecimal price = BigDecimal.valueOf(990 + random.nextInt(20) + (Side.BUY == side ? 10 : 0), 2);
        final String symbol = any(listings()).symbol();
        final Trader trader = any(traders);
        trader.client().instruments();
        trader.place(NewOrder.limit(symbol, side, quantity, price)).join();
    }

    private void changeTrade(final boolean isBust)
    {
        final List<ExecutionReport> fills =
            any(traders).reports().stream().filter(report -> 0 != report.matchId()).toList();
        if (fills.isEmpty())
        {
            return;
        }
        final ExecutionReport fill = fills.get(Math.max(0, fills.size() - 1 - random.nextInt(10)));
        if (isBust)
        {
            operator.ledger().bustTrade(fill.matchId()).join();
            return;
        }
        listings().stream().filter(listing -> listing.symbol().equals(fill.symbol())).forEach(listing ->
            operator.ledger().correctTrade(fill.matchId(), listing.symbol(),
            BigDecimal.valueOf(900 + random.nextInt(200), 2), BigDecimal.valueOf(1 + random.nextInt(4))).join());
    }

    /** A rename frees a symbol, which another share or a new one may take. */
    private void changeListing(final String share)
    {
        final List<String> free = SYMBOLS.stream().filter(symbol -> !shares.contains(symbol)).toList();
        final int draw = random.nextInt(4);
        if (0 == draw && free.size() > 1)
        {
            addShare(any(free));
        }
        else if (1 == draw && listings().size() > 2)
        {
            operator.instruments().delist(any(listings()).symbol()).join();
        }
        else
        {
            final String symbol = any(free);
            if (!operator.corporateActions().changeSymbol(share, symbol, 0).join().isRejected())
            {
                shares.set(shares.indexOf(share), symbol);
            }
        }
    }

    private List<Listing> listings()
    {
        return sandbox.operatorClient().instruments();
    }

    private <T> T any(final List<T> some)
    {
        return some.get(random.nextInt(some.size()));
    }
}
