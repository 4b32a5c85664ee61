package io.gavel.sandbox.crowd;

import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.client.ExecutionListener;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.TradingStates;
import io.gavel.engine.rule.Limits;
import io.gavel.sandbox.Actor;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Trader;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import org.agrona.CloseHelper;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulated traders at one venue. They act in rounds: the makers mend their ladders, and then the takers trade. One
 * participant sends at a time, and awaits its answers. So the same seed at the same times gives the same market.
 */
public final class Crowd implements Actor, AutoCloseable
{
    /** Commands a second, at most. */
    public static final int RATE_MAX = 20_000;
    /** Instruments that a crowd trades, at most. */
    public static final int INSTRUMENTS_MAX = 100;

    private static final List<Side> SIDES = List.of(Side.BUY, Side.SELL);
    // A round awaits several answers in turn. So a high rate comes from larger rounds, not from more of them.
    private static final int ROUNDS_A_SECOND = 10;
    // A round in which nothing is sent takes as long as one of so many commands.
    private static final int IDLE_COMMANDS = 10;
    private static final int STRIDES = 32;
    private static final int PAIRS = 2;
    // Leaves room for the value to rise.
    private static final long PRICE_TICKS_MAX = Limits.PRICE_TICKS_MAX / 2;
    private static final long FUNDS_MINOR = 10_000_000_000_000_000L;

    private final int rate;
    private final Random random;
    private final Takers takers;
    private final List<Maker> makers = new ArrayList<>();
    // Invariant: begins with the makers' members, in their order. The takers' follow.
    private final List<Member> members = new ArrayList<>();
    private final List<GavelClient> clients = new ArrayList<>();
    private final List<FairValue> values;
    private final List<Outlook> outlooks = new ArrayList<>();
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong answers = new AtomicLong();

    /** Logs a participant on, who has an account with both assets of every instrument. */
    @FunctionalInterface
    public interface Logon
    {
        /** Returns a client with a thread of its own that reports to the listener. The crowd closes it. */
        GavelClient connect(ExecutionListener listener);
    }

    /**
     * Connects the participants, who do nothing before the first step.
     *
     * @param rate   commands a second on average, 1 to {@link #RATE_MAX}.
     * @param values of the instruments to trade, 1 to {@link #INSTRUMENTS_MAX}.
     * @throws IllegalArgumentException where an argument is out of bounds, or the venue does not list a symbol.
     */
    public Crowd(
        final long seed,
        final int rate,
        final List<FairValue> values,
        final List<Logon> makerLogons,
        final List<Logon> takerLogons)
    {
        check(rate, values.size());
        if (makerLogons.isEmpty() || takerLogons.isEmpty())
        {
            throw new IllegalArgumentException("a crowd needs at least one maker and one taker");
        }
        this.rate = rate;
        this.values = List.copyOf(values);
        random = new Random(seed);
        takers = new Takers(random, Math.max(2, rate / values.size() / ROUNDS_A_SECOND));
        try
        {
            for (final Logon logon : makerLogons)
            {
                final Maker maker = new Maker(makers.size(), random);
                makers.add(maker);
                connect(logon, maker);
            }
            takerLogons.forEach(logon -> connect(logon, report -> {}));
            values.forEach(value -> clients.get(0).instrument(value.symbol()));
        }
        catch (final RuntimeException e)
        {
            close();
            throw e;
        }
    }

    /**
     * Adds a crowd of four funded participants to a sandbox. It fills the books now, and goes on by the venue's clock.
     * It ends with the sandbox.
     *
     * @param rate   commands a second of the venue's time.
     * @param prices at which the instruments begin, by symbol.
     * @throws IllegalArgumentException as the constructor does, or where the sandbox has a crowd already. Nothing was
     *                                  added then.
     */
    public static Crowd join(
        final Sandbox sandbox, final long seed, final int rate, final Map<String, BigDecimal> prices)
    {
        check(rate, prices.size());
        final Random seeds = new Random(seed);
        final List<FairValue> values = new ArrayList<>();
        final Map<String, BigDecimal> funds = new TreeMap<>();
        // Sorted, because the order of a map may differ from one JVM to the next.
        new TreeMap<>(prices).forEach((symbol, price) ->
        {
            final Listing listing = sandbox.operatorClient().instrument(symbol);
            final BigDecimal highest = listing.price(PRICE_TICKS_MAX);
            if (price.compareTo(listing.tick()) < 0 || price.compareTo(highest) > 0)
            {
                throw new IllegalArgumentException("price " + price + " of " + symbol + ": expected " +
                    listing.tick().toPlainString() + " to " + highest.toPlainString());
            }
            values.add(new FairValue(symbol, price, seeds.nextLong()));
            Stream.of(listing.base(), listing.quote())
                .forEach(asset -> funds.put(asset.symbol(), asset.toDecimal(FUNDS_MINOR)));
        });

        final List<Logon> logons = new ArrayList<>();
        for (final String name : names(PAIRS))
        {
            final Trader trader = sandbox.trader("crowd-" + name, funds);
            sandbox.outcomes().spare(trader.name());
            logons.add(listener -> GavelClient.connect(trader.context().executionListener(listener)));
        }
        final Crowd crowd =
            new Crowd(seeds.nextLong(), rate, values, logons.subList(0, PAIRS), logons.subList(PAIRS, 2 * PAIRS));
        sandbox.clock().schedule(crowd);
        return crowd;
    }

    /** Names for so many makers, and then for as many takers. */
    public static List<String> names(final int pairs)
    {
        return Stream.of("maker", "taker")
            .flatMap(kind -> IntStream.rangeClosed(1, pairs).mapToObj(number -> kind + number)).toList();
    }

    private static void check(final int rate, final int instruments)
    {
        if (rate < 1 || rate > RATE_MAX)
        {
            throw new IllegalArgumentException("rate " + rate + ": expected 1 to " + RATE_MAX + " commands a second");
        }
        if (instruments < 1 || instruments > INSTRUMENTS_MAX)
        {
            throw new IllegalArgumentException(
                "a crowd trades 1 to " + INSTRUMENTS_MAX + " instruments, but got " + instruments);
        }
    }

    private void connect(final Logon logon, final ExecutionListener listener)
    {
        final GavelClient client = logon.connect(listener);
        clients.add(client);
        final List<AccountSummary> accounts = client.accounts().join();
        if (accounts.isEmpty())
        {
            throw new IllegalArgumentException("participant " + client.participantId() + " has no account");
        }
        members.add(new Member(client, accounts.get(0).accountId()));
    }

    /**
     * Plays one round, and returns when all of it is answered or the crowd is closed. The venue's refusals are answers.
     * What the SDK throws ends the round, and the next one mends the books. One thread at a time may call.
     *
     * @param nowNs   the venue's time.
     * @param untilNs to where the clock is being moved; nowNs where it just runs. The farther that is, the rarer are
     *                the rounds, so that a day passes in a few hundred.
     * @return when the next round is due.
     */
    @Override
    public long step(final long nowNs, final long untilNs)
    {
        final long commandsBefore = commands.get();
        final List<Outlook> open = look(nowNs);

        // All retreat first, or one maker's new ladder would run over the other's old one.
        quote(open, Maker::retreat);
        planTakers(open, nowNs);
        quote(open, Maker::advance);
        members.subList(makers.size(), members.size()).forEach(this::send);

        final long sent = open.isEmpty() ? IDLE_COMMANDS : commands.get() - commandsBefore;
        return nowNs + Math.max(TimeUnit.SECONDS.toNanos(sent) / rate, (untilNs - nowNs) / STRIDES);
    }

    private List<Outlook> look(final long nowNs)
    {
        members.forEach(Member::takePlanned);
        if (outlooks.isEmpty())
        {
            final GavelClient client = clients.get(0);
            final Account funds = client.account(members.get(0).accountId()).join();
            outlooks.addAll(values.stream()
                .map(value -> new Outlook(value, client.instrument(value.symbol()), funds, nowNs)).toList());
        }
        // Each maker asks, because the answer comes after the reports of all its earlier fills.
        final List<CompletableFuture<TradingStates>> asked =
            clients.subList(0, makers.size()).stream().map(GavelClient::tradingStates).toList();
        asked.forEach(CompletableFuture::join);
        for (final Outlook outlook : outlooks)
        {
            outlook.update(asked.get(0).join(), makers.stream().anyMatch(maker -> maker.quotes(outlook)), nowNs);
        }
        return outlooks.stream().filter(Outlook::isOpen).toList();
    }

    private interface Move
    {
        void plan(Maker maker, Outlook outlook, Side side, Member member);
    }

    // All plan before one sends: a maker must not see a fill sooner in one run than in another.
    private void quote(final List<Outlook> open, final Move move)
    {
        for (int i = 0; i < makers.size(); i++)
        {
            for (final Outlook outlook : open)
            {
                for (final Side side : SIDES)
                {
                    move.plan(makers.get(i), outlook, side, members.get(i));
                }
            }
        }
        members.subList(0, makers.size()).forEach(this::send);
    }

    private void planTakers(final List<Outlook> open, final long nowNs)
    {
        for (final Outlook outlook : open)
        {
            final double midTicks = makers.stream().mapToDouble(maker -> maker.centre(outlook)).average().orElseThrow();
            for (int i = 0; i < takers.perRound(); i++)
            {
                members.get(makers.size() + random.nextInt(members.size() - makers.size()))
                    .plan(takers.next(outlook, midTicks, nowNs));
            }
        }
    }

    private void send(final Member member)
    {
        final List<CompletableFuture<?>> sent = new ArrayList<>();
        for (final Function<GavelClient, CompletableFuture<ExecutionReport>> command : member.takePlanned())
        {
            final CompletableFuture<ExecutionReport> answer = command.apply(member.client());
            commands.incrementAndGet();
            sent.add(answer.thenRun(answers::incrementAndGet));
        }
        sent.forEach(CompletableFuture::join);
    }

    /** New orders, replaces and cancels that were sent. Any thread may ask. */
    public long commands()
    {
        return commands.get();
    }

    /** Commands that were answered. Any thread may ask. */
    public long answers()
    {
        return answers.get();
    }

    /** Logs the participants off. Their orders stay. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(clients);
    }
}
