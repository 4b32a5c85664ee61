package io.gavel.broker.books;

import io.gavel.broker.BookedAction.State;
import io.gavel.broker.store.Table;
import io.gavel.broker.store.Tables;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** How far each venue has come with each action. */
final class ActionStates
{
    private static final Table<Step> STEPS =
        new Table<>("action_states", Step.class, "action_id, venue", row -> List.of(row.actionId, row.venue));
    // Each trade and each order asks for these numbers, so they are kept where no query is needed.
    private static final Table<Lag> LAGS =
        new Table<>("lags", Lag.class, "asset_id, venue", row -> List.of(row.assetId, row.venue));

    private final Books books;

    /**
     * One venue's part in an action.
     *
     * @param beginId of its event at which it made the action; 0 before.
     * @param shares  that it kept for the firm then.
     */
    record Step(long actionId, String venue, State state, long beginId, BigDecimal shares)
    {
    }

    /**
     * In how many actions a venue and the customers differ.
     *
     * @param splits that the venue awaits, or has made while the staff have yet to book them.
     */
    private record Lag(long assetId, String venue, int awaited, int splits)
    {
    }

    ActionStates(final Books books)
    {
        this.books = books;
    }

    Optional<State> state(final Action action, final String venue)
    {
        return books.tables.rows(STEPS).find(action.actionId(), venue).map(Step::state);
    }

    List<Step> steps(final Action action)
    {
        return steps(books.tables, action.actionId());
    }

    static List<Step> steps(final Tables tables, final long actionId)
    {
        return tables.list(Step.class, "SELECT * FROM action_states WHERE action_id = ?", actionId);
    }

    /** The actions that a venue has made after an event on its shard, newest first. */
    List<Step> madeAfter(final String venue, final long eventId)
    {
        return books.tables.list(Step.class,
            "SELECT * FROM action_states WHERE venue = ? AND begin_id > ? AND begin_id < ? ORDER BY begin_id DESC",
            venue, eventId, BookedIds.end(eventId));
    }

    /** All that it has made, in the order of booking. */
    List<Step> made(final String venue)
    {
        return books.tables.list(
            Step.class, "SELECT * FROM action_states WHERE venue = ? AND begin_id > 0 ORDER BY action_id", venue);
    }

    /** The last action that a venue has made up to an event on its shard. */
    Optional<Step> madeUpTo(final String venue, final long eventId)
    {
        return books.tables.first(Step.class, """
            SELECT * FROM action_states WHERE venue = ? AND begin_id > ? AND begin_id <= ?
            ORDER BY begin_id DESC LIMIT 1""", venue, BookedIds.of(BookedIds.shardOf(eventId), 0), eventId);
    }

    Action action(final long actionId)
    {
        return books.tables.rows(Books.ACTIONS).get(actionId);
    }

    /** The actions on an asset that a venue has yet to make, oldest first. */
    List<Action> awaited(final String venue, final long assetId)
    {
        return books.tables.rows(LAGS).find(assetId, venue).filter(lag -> lag.awaited > 0).isEmpty() ? List.of() :
            queryAwaited(venue, assetId);
    }

    /** Whether a venue and the customers count an asset in different shares. */
    boolean isSplitting(final String venue, final long assetId)
    {
        return books.tables.rows(LAGS).find(assetId, venue).filter(lag -> lag.splits > 0).isPresent();
    }

    void set(final Action action, final String venue, final State state)
    {
        put(new Step(action.actionId(), venue, state, 0, BigDecimal.ZERO));
    }

    void put(final Step step)
    {
        books.tables.rows(STEPS).put(step);
        recount(step.venue, action(step.actionId).terms().assetId());
    }

    void recount(final String venue, final long assetId)
    {
        final List<Action> awaited = queryAwaited(venue, assetId);
        final long splits = awaited.stream().filter(action -> action.terms().isSplit()).count();
        books.tables.rows(LAGS)
            .put(new Lag(assetId, venue, awaited.size(), (int)splits + books.suspense.heldSplits(venue, assetId)));
    }

    private List<Action> queryAwaited(final String venue, final long assetId)
    {
        return books.tables.list(Action.class, """
            SELECT actions.* FROM actions JOIN action_states USING (action_id)
            WHERE asset_id = ? AND venue = ? AND state IN ('AWAITED', 'OVERDUE') ORDER BY action_id""", assetId, venue);
    }
}
