package io.gavel.gateway.alerts;

import io.gavel.gateway.alerts.AlertTables.Armed;
import io.gavel.gateway.book.OutsideMarkets;
import net.openhft.chronicle.map.ChronicleMap;
import org.agrona.collections.LongArrayList;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A gateway's copy of all shared alerts of its shard, off the heap. It has those of other gateways' parts too, so that
 * it can take a part over without loading anything. For one thread.
 */
final class AlertCopy implements AutoCloseable
{
    private static final int PLACE_BYTES = 2 * Long.BYTES;

    private final ChronicleMap<Long, byte[]> alerts;
    private final AlertBook book = new AlertBook();
    private final SortedPairs resumes = new SortedPairs();
    private final LongArrayList found = new LongArrayList();
    // A symbol of another venue has an id below 0, whose successor is the market of this gateway that trades.
    private final Map<String, Integer> outsideIds = new HashMap<>();

    /** An alert as it was before something met it. */
    record Hit(Armed armed, Cause cause)
    {
        /** The alert afterwards; null where it is over. */
        Alert next()
        {
            return armed.alert().afterTrigger(cause.timeNs(), null == cause.trade());
        }
    }

    AlertCopy(final long alertsMax)
    {
        alerts = MapFile.inMemory("alerts", Math.max(1, alertsMax), AlertStore.ALERT_LENGTH + PLACE_BYTES);
    }

    private int outsideId(final String symbol)
    {
        return outsideIds.computeIfAbsent(symbol, none -> -1 - outsideIds.size());
    }

    private Condition condition(final Alert alert)
    {
        final Condition stored = alert.condition();
        return !OutsideMarkets.isOutside(stored.symbol()) ? stored :
            new Condition(outsideId(stored.symbol()), stored.symbol(),
            stored.kind(), stored.minutes(), stored.text(), stored.level());
    }

    /** Null where there is none. */
    Armed get(final long id)
    {
        return decode(id, alerts.get(id));
    }

    private static Armed decode(final long id, final byte[] value)
    {
        if (null == value)
        {
            return null;
        }
        final ByteBuffer buffer = ByteBuffer.wrap(value);
        final Alerts.Place after = new Alerts.Place(buffer.getLong(), buffer.getLong());
        return new Armed(AlertStore.alert(id, buffer), after);
    }

    /** Adds an alert, or replaces it. Its webhook is left out, so that each alert is about as long. */
    void put(final Armed armed)
    {
        final Alert alert = armed.alert();
        final byte[] value = AlertStore.bytes(alert.withWebhook(""));
        forget(decode(alert.id(), alerts.put(alert.id(), ByteBuffer.allocate(PLACE_BYTES + value.length)
            .putLong(armed.after().timeNs()).putLong(armed.after().eventSeq()).put(value).array())));
        book.arm(alert, condition(alert), resumes);
    }

    void remove(final long id)
    {
        forget(decode(id, alerts.remove(id)));
    }

    private void forget(final Armed armed)
    {
        if (null != armed)
        {
            book.remove(condition(armed.alert()), armed.alert().id());
            resumes.remove(armed.alert().pausedUntilNs(), armed.alert().id());
            resumes.remove(armed.after().timeNs(), armed.alert().id());
        }
    }

    void forEach(final Consumer<Alert> consumer)
    {
        if (!alerts.isEmpty())
        {
            alerts.forEach((id, value) -> consumer.accept(decode(id, value).alert()));
        }
    }

    /**
     * Finds the alerts that a trade meets, and ends or pauses them in this copy.
     *
     * @param max of all hits.
     * @return false where there may be more, for which it is called again.
     */
    boolean meet(final SeenTrade seen, final Instruments.Instrument instrument, final List<Hit> hits, final int max)
    {
        final LongFunction<Condition> conditions = id -> condition(get(id).alert());
        book.follow(instrument.listing(), instrument.predecessors(), conditions);
        if (OutsideMarkets.isOutside(instrument.listing().symbol()))
        {
            book.follow(instrument.listing(), outsideId(instrument.listing().symbol()), conditions);
        }
        book.resume(resumes, seen.place().timeNs(), conditions);

        do
        {
            found.clear();
            book.take(seen.instrumentId(), seen.figures(), max - hits.size(), found);
            found.forEachOrderedLong(id -> onMet(get(id), seen, instrument, hits));
        }
        while (!found.isEmpty() && hits.size() < max);
        return hits.size() < max;
    }

    // Parts are at different times, so the book may have an alert that is not yet awake for this trade.
    private void onMet(
        final Armed armed, final SeenTrade seen, final Instruments.Instrument instrument, final List<Hit> hits)
    {
        final Alert alert = armed.alert();
        if (seen.place().timeNs() < alert.pausedUntilNs())
        {
            resumes.add(alert.pausedUntilNs(), alert.id());
        }
        else if (!seen.place().isAfter(armed.after()))
        {
            resumes.add(armed.after().timeNs(), alert.id());
        }
        else if (!alert.isExpiredAt(seen.place().timeNs()) && alert.condition().isFor(instrument.listing()))
        {
            final Hit hit = new Hit(armed, new Cause(instrument.listing(), seen.trade(), seen.eventSeq()));
            hits.add(hit);
            apply(hit);
        }
    }

    /** A restore may have lost instruments that had taken alerts over. */
    void onRestore()
    {
        book.forgetSuccessors(id -> condition(get(id).alert()));
    }

    Hit apply(final Hit hit)
    {
        final Alert next = hit.next();
        if (null == next)
        {
            remove(hit.armed().alert().id());
        }
        else
        {
            put(new Armed(next, hit.armed().after()));
        }
        return hit;
    }

    /** Takes hits back that may not have been stored. If they were, the database's changes will say so. */
    void undo(final List<Hit> hits)
    {
        for (int i = hits.size() - 1; i >= 0; i--)
        {
            put(hits.get(i).armed());
        }
    }

    @Override
    public void close()
    {
        alerts.close();
    }
}
