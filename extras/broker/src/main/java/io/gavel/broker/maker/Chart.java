package io.gavel.broker.maker;

import io.gavel.venue.Listing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Profit and inventory of a whole run, as SVG. A long run keeps every second point, then every fourth, and so on. */
final class Chart
{
    static final int POINTS_MAX = 2_000;

    private static final int LEFT = 130;
    private static final int WIDTH = 740;
    private static final int HEIGHT = 180;

    private final Listing listing;
    // Invariant: the last point is the newest. The others are a stride apart.
    private final List<Point> points = new ArrayList<>();
    private long count;
    private long stride = 1;

    private record Point(long index, long timeNs, long profitMinor, long inventoryLots)
    {
    }

    Chart(final Listing listing)
    {
        this.listing = listing;
    }

    void add(final long timeNs, final long profitMinor, final long inventoryLots)
    {
        stride *= points.size() == POINTS_MAX ? 2 : 1;
        points.removeIf(point -> point.index % stride != 0);
        points.add(new Point(count++, timeNs, profitMinor, inventoryLots));
    }

    String title()
    {
        return listing.symbol() + ": profit " + profit(newest().profitMinor) + " " + listing.quote().symbol() +
            ", inventory " + inventory(newest().inventoryLots);
    }

    String svg()
    {
        return """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 900 540" font-family="sans-serif" font-size="13">
            <rect width="900" height="540" fill="white"/>
            <text x="%1$s" y="28" font-size="17">%2$s</text>
            %3$s%4$s<text x="%1$s" y="522">%5$s</text><text x="%6$s" y="522" text-anchor="end">%7$s</text>
            </svg>
            """.formatted(LEFT, title().replace("&", "&amp;").replace("<", "&lt;"),
            panel("Profit after fees", 75, Point::profitMinor, this::profit),
            panel("Inventory", 315, Point::inventoryLots, this::inventory),
            time(oldest()), LEFT + WIDTH, time(newest()));
    }

    private String panel(
        final String name, final int top, final ToLongFunction<Point> value, final LongFunction<String> text)
    {
        final long low = points.stream().mapToLong(value).reduce(0, Math::min);
        final long high = points.stream().mapToLong(value).reduce(0, Math::max);
        final LongUnaryOperator y = each -> top + Math.round(HEIGHT * (high - (double)each) / Math.max(1, high - low));
        final double spanNs = Math.max(1, newest().timeNs - oldest().timeNs);
        final String line = points.stream()
            .map(point -> LEFT + Math.round(WIDTH * ((point.timeNs - oldest().timeNs) / spanNs)) + "," +
            y.applyAsLong(value.applyAsLong(point))).collect(Collectors.joining(" "));
        return """
            <g transform="translate(%1$s %2$s)">
            <text y="-10" font-weight="bold">%3$s</text><rect width="%4$s" height="%5$s" fill="#f4f6f8"/>
            <text x="-8" y="10" text-anchor="end">%6$s</text><text x="-8" y="%5$s" text-anchor="end">%7$s</text></g>
            <path d="M%1$s %8$s h%4$s" stroke="#888" stroke-dasharray="4"/>
            <polyline points="%9$s" fill="none" stroke="#1f5fa8" stroke-width="1.5"/>
            """.formatted(LEFT, top, name, WIDTH, HEIGHT, text.apply(high), text.apply(low), y.applyAsLong(0), line);
    }

    private Point oldest()
    {
        return points.isEmpty() ? new Point(0, 0, 0, 0) : points.get(0);
    }

    private Point newest()
    {
        return points.isEmpty() ? oldest() : points.get(points.size() - 1);
    }

    private String profit(final long minor)
    {
        return listing.quote().toDecimal(minor).stripTrailingZeros().toPlainString();
    }

    private String inventory(final long lots)
    {
        return listing.quantity(lots).toPlainString();
    }

    private static Instant time(final Point point)
    {
        return Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(point.timeNs));
    }
}
