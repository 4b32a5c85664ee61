package io.gavel.ops.orders;

import io.gavel.client.GavelClient;
import io.gavel.client.ListingStatus;
import io.gavel.client.session.MessageAdapter;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.recorded.PastEvents;
import io.gavel.ops.recorded.RecordedEvents;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Listing;
import io.gavel.venue.Members;
import io.gavel.venue.OrderParties;
import io.gavel.venue.Retries;
import org.agrona.DirectBuffer;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds orders in the venue's recorded events. There is no index, so the venue pays nothing while nobody searches. A
 * search is bounded in time and memory, and says where it did not see all events. For one thread.
 */
public final class OrderSearch
{
    /** The most that are found: the first ones from a time on, or else the newest. */
    public static final int ORDERS_MAX = 100;

    private static final int STEPS_MAX = 50_000;
    private static final long RECENT_EVENTS = 500_000;
    private static final int WIDENING = 16;

    private final Supplier<PastEvents> source;
    private final Duration patience;
    private final Map<Integer, String> names;
    private final Map<Integer, Listing> instruments;
    private final long newestSeq;

    /**
     * What to look for. All that is not 0 or null must fit.
     *
     * @param anyId the venue's id or the client's.
     * @param from  the earliest time; null for the newest events.
     */
    public record Wanted(long orderId, String anyId, long accountId, long matchId, Instant from)
    {
    }

    /** The caveat says which events were not read; it is empty where none of them can matter. */
    public record Found(List<OrderLife> orders, String caveat)
    {
    }

    /** The client must be an operator's or a risk officer's, and stay open. The patience bounds each pass. */
    public OrderSearch(final GavelClient client, final Members members, final ArchiveCredentials credentials,
        final Duration patience) throws InterruptedException
    {
        this(client, () -> new RecordedEvents(members, credentials), patience);
    }

    /** The same in the events that the source opens for each search. */
    public OrderSearch(final GavelClient client, final Supplier<PastEvents> source, final Duration patience)
        throws InterruptedException
    {
        this.source = source;
        this.patience = patience;
        newestSeq = VenueOptions.await(client.self()).eventSeq();
        names = Participants.allNames(client);
        instruments = VenueOptions.await(client.listings()).stream().map(ListingStatus::listing)
            .collect(Collectors.toMap(Listing::instrumentId, each -> each));
    }

    public Found find(final Wanted wanted)
    {
        try (PastEvents events = source.get())
        {
            final Found found = find(events, wanted);
            // An order that got its client's id by a replace has a life before that.
            return wanted.anyId != null && found.orders.size() == 1 && !found.orders.get(0).hasBeginning() ?
                find(events, new Wanted(found.orders.get(0).first().orderId(), null, 0, 0, wanted.from)) : found;
        }
    }

    private Found find(final PastEvents events, final Wanted wanted)
    {
        if (wanted.from != null)
        {
            return new Pass(wanted).read(events, events.before(wanted.from));
        }
        final Pass recent = new Pass(wanted);
        final Found found = recent.read(events, events.before(newestSeq - RECENT_EVENTS));
        return recent.isLacking() ?
            new Pass(wanted).read(events, events.before(newestSeq - WIDENING * RECENT_EVENTS)) : found;
    }

    private final class Pass
    {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final ExecutionReportDecoder report = new ExecutionReportDecoder();
        private final Map<Long, OrderLife> orders = new LinkedHashMap<>();
        private final Wanted wanted;
        private final long fromNs;
        private long firstSeq;
        private long firstNs;
        private int steps;

        Pass(final Wanted wanted)
        {
            this.wanted = wanted;
            fromNs = wanted.from == null ? 0 : TimeUnit.MILLISECONDS.toNanos(wanted.from.toEpochMilli());
        }

        Found read(final PastEvents events, final Checkpoint from)
        {
            final RecordedEvents.End end =
                events.read(from, newestSeq, patience, this::onEvent, () -> steps > STEPS_MAX);
            if (firstSeq == 0 && !end.isNewest())
            {
                throw new CommandFailure("no node's archive gave its events: see ./gavel status");
            }
            final String before = isLacking() ? "Events before " + Instant.EPOCH.plusNanos(Math.max(firstNs, fromNs)) +
                " were not read: give an earlier time, unless they are purged. " : "";
            final String after = end.isNewest() ? "" : "Events after " +
                Instant.EPOCH.plusNanos(end.place().timeNs()) + " were not read: search again from that time.";
            return new Found(List.copyOf(orders.values()), (before + after).strip());
        }

        boolean isLacking()
        {
            return (firstSeq > 1 || fromNs > firstNs) && (orders.isEmpty() ||
                wanted.matchId == 0 && !orders.values().stream().allMatch(OrderLife::hasBeginning));
        }

        private void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
        {
            if (firstSeq == 0)
            {
                firstSeq = eventSeq;
                firstNs = EventSearch.timeNs(buffer, offset);
            }
            if (templateId != ExecutionReportDecoder.TEMPLATE_ID || eventSeq > newestSeq)
            {
                return;
            }
            report.wrapAndApplyHeader(buffer, offset, header);
            // The same command follows, for example once its funds have been fetched from another shard.
            if (Retries.isSentAgain(report.rejectReasonRaw()))
            {
                return;
            }
            // A rejected order has no id, and this report is its whole life.
            final long key = report.orderId() == 0 ? -eventSeq : report.orderId();
            if (orders.containsKey(key) || isWanted() && makeRoom())
            {
                steps++;
                orders.computeIfAbsent(key, id -> new OrderLife(names.get(report.participantId()))).add(
                    MessageAdapter.report(report.sbeRewind(), instruments.get(report.instrumentId())),
                    OrderParties.of(report),
                    report.clientSeq() == 0 ? "" : names.get(report.senderId()) + ", connection " +
                    report.connectionId() + ", command " + report.clientSeq());
            }
        }

        private boolean isWanted()
        {
            if (report.timeNs() < fromNs || !fits(wanted.accountId, report.accountId()) ||
                !fits(wanted.orderId, report.orderId()) || !fits(wanted.matchId, report.matchId()))
            {
                return false;
            }
            if (wanted.anyId != null)
            {
                return wanted.anyId.equals(report.clOrdId()) || wanted.anyId.equals(Long.toString(report.orderId()));
            }
            return wanted.orderId != 0 || wanted.matchId != 0 || report.execType() == ExecType.NEW ||
                report.execType() == ExecType.REJECTED;
        }

        private static boolean fits(final long wanted, final long actual)
        {
            return wanted == 0 || wanted == actual;
        }

        private boolean makeRoom()
        {
            if (orders.size() == ORDERS_MAX && wanted.from == null)
            {
                steps -= orders.remove(orders.keySet().iterator().next()).steps().size();
            }
            return orders.size() < ORDERS_MAX;
        }
    }
}
