package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.trading.records.LiveRows.Page;
import io.gavel.venue.Listing;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Answers from the rows in memory, as of one event. It has only the rows of participants who were
 * {@linkplain Updates#serve served} by then. Where an answer is empty, the records have to be asked. For any thread,
 * and no call blocks.
 */
public final class LiveReader
{
    private final LiveRows live;
    private final OrderTrails trails;
    private final Catalog catalog;
    private final long toSeq;

    LiveReader(final LiveRows live, final OrderTrails trails, final IntFunction<Listing> known, final long toSeq)
    {
        this.live = live;
        this.trails = trails;
        this.toSeq = toSeq;
        catalog = new Catalog(known, id -> null);
    }

    /** The execution that an answer of the venue reports, and the later ones of its order. */
    public Optional<List<Attributed>> executionsFrom(final ExecutionReport answer)
    {
        final Page page =
            live.page(answer.participantId(), answer.orderId(), answer.eventSeq() - 1, toSeq, Integer.MAX_VALUE);
        // The rows may be of another epoch than the answer.
        return decoded(page.reachedSeq() < toSeq ? List.of() : page.rows())
            .filter(found -> found.getFirst().execution().eventId() == answer.execId());
    }

    /** As {@link RecordsReader#attributedCancels}. */
    public Optional<List<Attributed>> cancels(final int participantId, final long answerSeq, final boolean isOnShards)
    {
        // A full page loses its last event.
        final Page page = live.page(participantId, 0, answerSeq, toSeq, RecordsQuery.LIMIT_MAX + 2);
        final List<Row> rows = page.rows().stream().limit(RecordsQuery.LIMIT_MAX).toList();
        final List<Row> own = rows.stream().filter(row -> !row.isPayment()).toList();
        final boolean isWhole = page.reachedSeq() >= toSeq && rows.size() == page.rows().size() ||
            RecordsQuery.LIMIT_MAX == own.size();
        return isWhole && areKnown(own) ?
            Optional.of(RecordsReader.cancelsAmong(own, isOnShards, catalog)) : Optional.empty();
    }

    /** All executions of an order and of its exit, oldest first. It needs {@link Updates#serveTrails}. */
    public Optional<List<Execution>> trail(final int participantId, final long orderId)
    {
        return decoded(trails.rows(participantId, orderId, toSeq))
            .map(found -> found.stream().map(Attributed::execution).toList());
    }

    private Optional<List<Attributed>> decoded(final List<Row> rows)
    {
        return rows.isEmpty() || !areKnown(rows) ? Optional.empty() :
            Optional.of(rows.stream().map(row -> ExecutionBody.of(row.body()).attributed(catalog)).toList());
    }

    private boolean areKnown(final List<Row> rows)
    {
        return rows.stream().allMatch(row -> row.orderId() <= 0 || null != catalog.instrument(row.instrumentId()));
    }
}
