package io.gavel.sandbox;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

import static io.gavel.client.session.ClientSettings.check;

/**
 * Says which new orders meet which {@link Outcome}. An order meets one at most. An outcome that does not fit an order
 * waits for one that it fits: a partial fill needs two lots and continuous trading, for example. For any thread.
 */
public final class Outcomes
{
    /** The most outcomes that may wait, and the most shares. */
    public static final int RULES_MAX = 1_024;

    /** The trader is null for anybody. */
    private record Rule(String trader, double share, Outcome outcome)
    {
    }

    /** Brings about what lies between a gateway and its clients. */
    @FunctionalInterface
    interface Courier
    {
        /** Comes just before the gateway's command of this number is executed. It must not block. */
        void onOutcome(int shardId, long clientSeq, Outcome outcome);
    }

    // The engine's monitor guards all of these.
    private final Engine engine;
    private final SplittableRandom random;
    private final List<Rule> waiting = new ArrayList<>();
    private final List<Rule> shares = new ArrayList<>();
    private final Set<String> spared = new HashSet<>();
    private Courier courier;

    Outcomes(final Engine engine, final long seed)
    {
        this.engine = engine;
        random = new SplittableRandom(seed);
    }

    /** The next new order meets this outcome. Several wait in turn. */
    public void next(final Outcome outcome)
    {
        next(null, outcome);
    }

    /** The same for the orders of one trader, or of anybody for null. */
    public void next(final String trader, final Outcome outcome)
    {
        add(waiting, new Rule(trader, 1, outcome));
    }

    /** From now on this share of the new orders meets the outcome. The sandbox's seed picks them. */
    public void share(final double share, final Outcome outcome)
    {
        share(null, share, outcome);
    }

    /** The same for the orders of one trader, or of anybody for null. */
    public void share(final String trader, final double share, final Outcome outcome)
    {
        check(share > 0 && share <= 1, "share of orders " + share + ": expected more than 0, up to 1");
        add(shares, new Rule(trader, share, outcome));
    }

    private void add(final List<Rule> rules, final Rule rule)
    {
        check(rule.outcome() != null, "the outcome is missing");
        check(engine.shardCount() == 1 || rule.outcome().kind() != Outcome.Kind.TOO_MANY_REQUESTS,
            "a sandbox with shards can't limit the rate for one order: set the limit ORDER_RATE instead");
        synchronized (engine)
        {
            check(rule.trader() == null || engine.venue().participants().hasName(rule.trader()),
                "trader '" + rule.trader() + "': the sandbox has nobody of this name");
            check(rules.size() < RULES_MAX, RULES_MAX + " outcomes are set already: clear them first");
            rules.add(rule);
        }
    }

    /** The outcomes that no order has met yet. */
    public List<Outcome> waiting()
    {
        synchronized (engine)
        {
            return waiting.stream().map(Rule::outcome).toList();
        }
    }

    /** Drops the outcomes that wait, and the shares. */
    public void clear()
    {
        synchronized (engine)
        {
            waiting.clear();
            shares.clear();
        }
    }

    /** No outcome meets the orders that this participant sends: it is part of the market, and not under test. */
    public void spare(final String participant)
    {
        synchronized (engine)
        {
            spared.add(participant);
        }
    }

    /** From now on this one stands between the gateways' clients and the venue. */
    void courier(final Courier newCourier)
    {
        synchronized (engine)
        {
            courier = newCourier;
        }
    }

    /** Null until gateways have started. */
    Courier courier()
    {
        return courier;
    }

    /** Whether any outcome could meet an order of this sender. */
    boolean mayMeet(final String sender)
    {
        return !(waiting.isEmpty() && shares.isEmpty()) && !spared.contains(sender);
    }

    Optional<Outcome> take(final int participantId, final Predicate<Outcome> fits)
    {
        final String trader = name(participantId);
        if (spared.contains(trader))
        {
            return Optional.empty();
        }
        final Optional<Rule> first = waiting.stream().filter((rule) -> applies(rule, trader, fits)).findFirst();
        first.ifPresent(waiting::remove);
        return first.or(() -> shares.stream()
            .filter((rule) -> applies(rule, trader, fits) && random.nextDouble() < rule.share()).findFirst())
            .map(Rule::outcome);
    }

    private static boolean applies(final Rule rule, final String trader, final Predicate<Outcome> fits)
    {
        return (rule.trader() == null || rule.trader().equals(trader)) && fits.test(rule.outcome());
    }

    private String name(final int participantId)
    {
        return engine.venue().participants().get(participantId).credential().name();
    }
}
