package io.gavel.broker.route;

import io.gavel.broker.Child;
import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.broker.Router;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.threads.VitalThreads;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Splits an order over the venues by price after fees, rests what is left of a limit order, and works TWAP and VWAP.
 * It keeps market data and nothing of an order, so any instance of the broker can go on after a crash.
 */
public final class SmartRouter implements Router, AutoCloseable
{
    private static final Duration LOADING_DELAY = Duration.ofMillis(20);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Map<String, VenueFeed> feeds = new HashMap<>();
    private final VolumeCurves curves;
    private final ScheduledExecutorService timer;

    /**
     * Begins to connect, and returns at once.
     *
     * @param marketData the HTTP address of every venue's market data, by the venue's name. The first gives the volume
     *                   curves.
     * @param nanoTime   tells when a feed has been silent for too long.
     */
    public SmartRouter(final Map<String, URI> marketData, final LongSupplier nanoTime)
    {
        if (marketData.isEmpty() || !marketData.values().stream().allMatch(SmartRouter::isHttp))
        {
            throw new IllegalArgumentException("market data: expected an http or https URL for each venue");
        }
        final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        marketData.forEach((venue, uri) -> feeds.put(venue, new VenueFeed(venue, uri, http, nanoTime)));
        curves = new VolumeCurves(marketData.values().iterator().next(), http);
        timer = Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "router-feeds"));
        feeds.values().forEach(feed -> VitalThreads.repeat(timer, feed::keepAlive, 0, 1, TimeUnit.SECONDS));
    }

    private static boolean isHttp(final URI uri)
    {
        return uri.getHost() != null && uri.toString().matches("https?://[^?#@]+");
    }

    @Override
    public Plan plan(final Order order, final List<Child> children, final Instant now, final List<Funds> venues)
    {
        final boolean isPlain = order.terms().algo() == OrderRequest.Algo.NONE;
        if (isPlain && feeds.size() == 1)
        {
            return DIRECT.plan(order, children, now, venues);
        }
        if (order.unrouted().signum() == 0)
        {
            return Plan.NOTHING;
        }
        venues.forEach(funds -> feed(funds).follow(funds.instrument().symbol()));
        if (venues.stream().anyMatch(funds -> feed(funds).isLoading(funds.instrument().symbol())))
        {
            return askAgainAt(now.plus(LOADING_DELAY));
        }
        return isPlain ? planAtOnce(order, new Attempts(children), now, venues) :
            planOverTime(order, children, now, venues);
    }

    private Plan planAtOnce(final Order order, final Attempts attempts, final Instant now, final List<Funds> venues)
    {
        final Optional<Instant> settled = attempts.settledAfter(now);
        if (settled.isPresent())
        {
            return askAgainAt(settled.get());
        }
        final List<Slice> sweep = sweep(order, order.unrouted(), attempts, venues);
        if (!sweep.isEmpty())
        {
            return new Plan(sweep, now.plus(RETRY_DELAY));
        }
        return order.terms().type() == OrderRequest.Type.LIMIT ? new Plan(rest(order, attempts, venues), null) :
            Plan.NOTHING;
    }

    private Plan planOverTime(
        final Order order, final List<Child> children, final Instant now, final List<Funds> venues)
    {
        final OrderRequest terms = order.terms();
        if (!now.isBefore(terms.endAt()))
        {
            return Plan.NOTHING;
        }
        final Optional<VolumeCurve> curve = terms.algo() == OrderRequest.Algo.TWAP ? Optional.of(VolumeCurve.FLAT) :
            curves.before(terms.symbol(), order.placedAt());
        if (curve.isEmpty())
        {
            return askAgainAt(now.plus(LOADING_DELAY));
        }
        final Schedule schedule = new Schedule(order.placedAt(), terms.endAt(), curve.get());
        final Instant sliceEnd = schedule.sliceEnd(now);
        final BigDecimal lot = Collections.min(venues.stream().map(funds -> funds.instrument().lot()).toList());
        final BigDecimal due = schedule.target(terms.quantity(), lot, now)
            .subtract(order.progress().filled()).subtract(order.progress().working());
        final Attempts attempts = new Attempts(
            children.stream().filter(child -> schedule.sliceEnd(child.storedAt()).equals(sliceEnd)).toList());
        if (due.signum() <= 0 || !attempts.maySweep())
        {
            return askAgainAt(sliceEnd);
        }
        return attempts.settledAfter(now).map(SmartRouter::askAgainAt).orElseGet(() -> new Plan(
            sweep(order, due, attempts, venues), Collections.min(List.of(sliceEnd, now.plus(RETRY_DELAY)))));
    }

    /** IOC children for what the books offer of a quantity. */
    private List<Slice> sweep(
        final Order order, final BigDecimal quantity, final Attempts attempts, final List<Funds> venues)
    {
        if (!attempts.maySweep())
        {
            return List.of();
        }
        final List<Liquidity> offers = venues.stream()
            .filter(funds -> !attempts.hasFailedAt(funds.instrument().venue()))
            .flatMap(funds -> book(order, funds).map(book -> Liquidity.of(order, funds, book)).stream()).toList();
        return Split.best(offers, quantity).parts().stream().map(part -> part.liquidity().slice(part.quantity()))
            .toList();
    }

    /** DAY children where the funds are. Venues that are left out come last, so an order can wait for an opening. */
    private List<Slice> rest(final Order order, final Attempts attempts, final List<Funds> venues)
    {
        final Side side = order.terms().side();
        final List<Slice> slices = new ArrayList<>();
        BigDecimal left = order.unrouted();
        for (final Funds funds :
            venues.stream().sorted(Comparator.comparing(each -> book(order, each).isEmpty())).toList())
        {
            final Instrument instrument = funds.instrument();
            final BigDecimal price =
                round(order.terms().price(), instrument.tick(), side == Side.BUY ? RoundingMode.DOWN : RoundingMode.UP);
            if (price.signum() == 0 || attempts.hasFailedAt(instrument.venue()) ||
                !Liquidity.isAllowed(order, price, instrument.highestFee()))
            {
                continue;
            }
            final BigDecimal quantity =
                round(left, instrument.lot(), RoundingMode.DOWN).min(Liquidity.affordable(funds, side, price));
            if (quantity.signum() > 0)
            {
                slices.add(new Slice(instrument.venue(), quantity, price, TimeInForce.DAY));
                left = left.subtract(quantity);
            }
        }
        return slices;
    }

    /** What an order would meet at a venue; empty where that is left out. */
    private Optional<List<Level>> book(final Order order, final Funds funds)
    {
        return feed(funds).levels(funds.instrument().symbol(), order.terms().side());
    }

    private VenueFeed feed(final Funds funds)
    {
        final String venue = funds.instrument().venue();
        return Objects.requireNonNull(feeds.get(venue), () -> "the router has no market data of the venue " + venue);
    }

    private static BigDecimal round(final BigDecimal value, final BigDecimal step, final RoundingMode rounding)
    {
        return value.divide(step, 0, rounding).multiply(step);
    }

    private static Plan askAgainAt(final Instant time)
    {
        return new Plan(List.of(), time);
    }

    @Override
    public void close()
    {
        timer.shutdownNow();
        feeds.values().forEach(VenueFeed::close);
    }
}
