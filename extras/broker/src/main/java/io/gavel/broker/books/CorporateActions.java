package io.gavel.broker.books;

import io.gavel.broker.BookedAction;
import io.gavel.broker.BookedAction.State;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Notice;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Tables;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.math.BigDecimal.ZERO;

/**
 * Finds out which actions of different venues are one, and has each passed on once: a split when the first venue makes
 * it, and a dividend in parts, as the venues pay.
 */
public final class CorporateActions
{
    /** Equal terms within this time are one action. It spans a long weekend, but not a weekly dividend. */
    public static final Duration WINDOW = Duration.ofDays(5);

    // No share is split twice by one ratio so soon, so within this time a venue that was given up is only late.
    // With a dividend, staff must tell.
    private static final Duration LATE_WINDOW = Duration.ofDays(30);
    // The clocks of the broker and of a venue differ by less.
    private static final Duration CLOCK_SLACK = Duration.ofMinutes(1);

    private final Books books;
    private final ActionStates states;

    private record Move(long account, BigDecimal amount)
    {
    }

    private record Named(long actionId, Instant madeAt, Notice terms)
    {
    }

    public CorporateActions(final Books books)
    {
        this.books = books;
        states = books.actions;
    }

    /** The actions below an id, newest first. */
    public static List<BookedAction> list(final Tables tables, final long beforeId, final int limit)
    {
        return tables.list(Named.class, """
            SELECT action_id, made_at, share.symbol, new_shares, old_shares, cash, COALESCE(money.symbol, '')
            FROM actions JOIN assets share USING (asset_id) LEFT JOIN assets money ON money.asset_id = cash_asset_id
            WHERE action_id < ? ORDER BY action_id DESC LIMIT ?""", beforeId, limit).stream()
            .map(each -> new BookedAction(each.actionId, each.madeAt, each.terms,
                ActionStates.steps(tables, each.actionId).stream()
                .collect(Collectors.toMap(ActionStates.Step::venue, ActionStates.Step::state)))).toList();
    }

    /** Goes on as if a venue had made an action. A split's orders go there again, and the house pays a dividend. */
    public void waive(final long actionId, final String venue)
    {
        final Action action = books.tables.rows(Books.ACTIONS).find(actionId).filter(this::isMade).orElseThrow(
            () -> new RefusedException(RefusedException.Code.NOT_FOUND, "the broker has no action " + actionId));
        final State state = states.state(action, venue).orElseThrow(() -> new RefusedException(
            RefusedException.Code.NOT_FOUND, "no venue " + venue + " is expected to make action " + actionId));
        if (!state.isDone())
        {
            states.set(action, venue, State.WAIVED);
            pay(action, venue);
        }
    }

    /** Gives up, or tells the staff, where a venue is late. All that the venue has done must have been booked. */
    public void noteOverdue(final String venue)
    {
        for (final Action action : books.tables.list(Action.class, """
            SELECT actions.* FROM action_states JOIN actions USING (action_id)
            WHERE venue = ? AND state = 'AWAITED' AND made_at < ?""", venue, books.now.minus(WINDOW)))
        {
            final Terms terms = action.terms();
            final boolean matters =
                keeps(venue, terms.assetId()) || terms.isSplit() && books.listings.isBase(venue, terms.assetId());
            states.set(action, venue, matters && terms.isSplit() ? State.OVERDUE : State.LAPSED);
            if (matters)
            {
                books.incident(venue + " has not made action " + action.actionId() + " on " +
                    books.assets.get(terms.assetId()).symbol() + " within " + WINDOW.toDays() + " days. " +
                    (terms.isSplit() ? "It gets no order in those shares until it makes the split, or you waive it" :
                    "The customers may lack its part of the dividend. If you waive it, the house pays the rest"));
            }
            else
            {
                pay(action, venue);
            }
        }
    }

    /** Books that a venue has made an action at an event. The trades before that event must have been booked. */
    void book(final Omnibus omnibus, final long beginId, final Instant time, final Terms told)
    {
        final String venue = omnibus.venue();
        final long assetId = told.assetId();
        final List<Action> awaited = states.awaited(venue, assetId);
        final Optional<Action> known = find(venue, time, told);
        final long actionId = known.map(Action::actionId).orElse(Long.MAX_VALUE);
        // A venue that awaits an earlier split counts old shares, and the customers count new ones.
        final List<Terms> splits = splitsBefore(awaited, actionId);
        final Map<Long, BigDecimal> later = movedAfter(omnibus, assetId, beginId);
        final BigDecimal kept = inNewShares(splits,
            books.ledger.balance(omnibus.account(), assetId).balance().subtract(later.remove(omnibus.account())));
        later.replaceAll((customerId, quantity) -> inNewShares(splits, quantity));

        final Action action = known.orElseGet(() -> begin(venue, time, inNewShares(splits, told), later));
        if (known.isPresent() && states.state(action, venue).map(State::isAwaited).orElse(true))
        {
            final List<Action> following = awaited.stream().filter(each -> each.actionId() > actionId).toList();
            later.forEach(
                (customerId, quantity) -> books.entitlements.entitle(action, following, customerId, quantity.negate()));
        }
        states.put(new ActionStates.Step(action.actionId(), venue, State.MADE, beginId, kept.max(ZERO)));
        pay(action, venue);
    }

    /** An earlier dividend, given up at this venue, of which the one that it tells may be the late payment. */
    Optional<Action> mayPayLate(final String venue, final Instant time, final Terms told)
    {
        if (told.isSplit() || find(venue, time, told).isPresent())
        {
            return Optional.empty();
        }
        return books.tables.list(Action.class, """
            SELECT actions.* FROM actions JOIN action_states USING (action_id) WHERE asset_id = ? AND made_at >= ?
            AND venue = ? AND state <> 'MADE' ORDER BY action_id""", told.assetId(), time.minus(LATE_WINDOW), venue)
            .stream().filter(action -> action.terms().isSameAs(told) && isMade(action)).findFirst();
    }

    /** Expects the other venues' recent actions of a venue whose books have just been opened. */
    void awaitRecent(final String venue)
    {
        books.tables.list(Action.class, "SELECT * FROM actions WHERE made_at >= ?", books.now.minus(WINDOW)).stream()
            .filter(action -> states.state(action, venue).isEmpty() && isMade(action))
            .forEach(action -> states.set(action, venue, State.AWAITED));
    }

    /** A venue's asset joins another one, for which its actions then count. Its holders must not have moved yet. */
    void carryOver(final Omnibus omnibus, final long fromId, final long toId)
    {
        for (final ActionStates.Step step : states.made(omnibus.venue()))
        {
            final Action action = states.action(step.actionId());
            final Terms old = action.terms();
            if (old.assetId() == fromId)
            {
                bookPast(omnibus, step.beginId(), action.madeAt(),
                    new Terms(toId, old.newShares(), old.oldShares(), old.cash(), old.cashAssetId()));
            }
        }
    }

    /** Books an action from before a venue or its asset joined, unless it may have reached the customers already. */
    void bookPast(final Omnibus omnibus, final long beginId, final Instant time, final Terms told)
    {
        if (find(omnibus.venue(), time, told).isPresent() || !time.isBefore(books.now.minus(WINDOW)) &&
            (!books.ledger.hasHolders(told.assetId()) || hasEveryActionNear(time)))
        {
            book(omnibus, beginId, time, told);
        }
    }

    /** A venue has lost an action by a restore. The customers keep it only if another venue has made it. */
    void lose(final ActionStates.Step step)
    {
        final Action action = states.action(step.actionId());
        states.set(action, step.venue(), State.AWAITED);
        if (!isMade(action))
        {
            states.steps(action).forEach(each -> states.set(action, each.venue(), State.LAPSED));
            books.orders.cancelAllIn(action.terms().assetId());
            books.entitlements.takeBack(action);
        }
    }

    // Books take up the five days before they were opened. Those of release 0.2.0 kept no actions.
    private boolean hasEveryActionNear(final Instant time)
    {
        return books.tables.first(Instant.class, "SELECT booked_at FROM entries ORDER BY entry_id LIMIT 1")
            .filter(time::isAfter).isPresent() &&
            books.tables.list(Omnibus.class, "SELECT * FROM venues").stream().allMatch(each -> each.openedId() != 0);
    }

    /** The oldest action with these terms that another venue has made, and this one has not. */
    private Optional<Action> find(final String venue, final Instant time, final Terms told)
    {
        final List<Action> awaited = states.awaited(venue, told.assetId());
        final List<Action> recent = books.tables.list(Action.class,
            "SELECT * FROM actions WHERE asset_id = ? AND made_at BETWEEN ? AND ? ORDER BY action_id", told.assetId(),
            time.minus(told.isSplit() ? LATE_WINDOW : WINDOW), time.plus(WINDOW));
        return Stream.concat(awaited.stream().filter(action -> action.terms().isSplit()), recent.stream())
            .filter(action -> action.terms().isSameAs(inNewShares(splitsBefore(awaited, action.actionId()), told)))
            .filter(action -> states.state(action, venue).orElse(null) != State.MADE && isMade(action)).findFirst();
    }

    private Action begin(final String venue, final Instant time, final Terms terms, final Map<Long, BigDecimal> later)
    {
        final long assetId = terms.assetId();
        final Rows<Action> rows = books.tables.rows(Books.ACTIONS);
        final Action action = rows.put(new Action(rows.nextId(), time, terms));
        books.orders.cancelAllIn(assetId);
        Consents.revokeIfSplit(books.tables, terms);
        if (terms.isSplit())
        {
            books.orders.holdNewShares(terms);
        }
        books.ledger.forEachHolder(assetId, customerId -> books.entitlements.entitle(action, List.of(), customerId,
            books.ledger.position(customerId, assetId).subtract(later.getOrDefault(customerId, ZERO))));
        if (!terms.isSplit())
        {
            transferredAfter(time.plus(CLOCK_SLACK), assetId)
                .forEach(move -> books.entitlements.entitle(action, List.of(), move.account, move.amount.negate()));
        }
        for (final BrokerSettings.Venue other : books.settings.venues())
        {
            // A venue without a log of actions tells only of those that move the firm's shares.
            if (!other.name().equals(venue) && (keeps(other.name(), assetId) ||
                books.tables.rows(Books.VENUES).find(other.name()).map(Omnibus::followsLog).orElse(true)))
            {
                states.set(action, other.name(), State.AWAITED);
            }
        }
        return action;
    }

    private void pay(final Action action, final String venue)
    {
        if (!action.terms().isSplit())
        {
            final List<ActionStates.Step> steps = states.steps(action);
            final boolean isMoreToCome = steps.stream()
                .anyMatch(step -> !step.state().isDone() && keeps(step.venue(), action.terms().assetId()));
            books.entitlements.payDividend(action, venue,
                isMoreToCome ? steps.stream().map(ActionStates.Step::shares).reduce(ZERO, BigDecimal::add) : null);
        }
    }

    /** What is booked already of a venue's later events: by customer, and in all under the omnibus account. */
    private Map<Long, BigDecimal> movedAfter(final Omnibus omnibus, final long assetId, final long eventId)
    {
        final Map<Long, BigDecimal> later = new HashMap<>(Map.of(omnibus.account(), ZERO));
        for (final Move move : books.tables.list(Move.class,
            "SELECT account, amount FROM entries WHERE contra = ? AND exec_id > ? AND exec_id < ? AND asset_id = ?",
            omnibus.account(), eventId, BookedIds.end(eventId), assetId))
        {
            later.merge(omnibus.account(), move.amount, BigDecimal::add);
            if (move.account > 0)
            {
                later.merge(move.account, move.amount, BigDecimal::add);
            }
        }
        // Staff may book a notice when later splits have been passed on.
        states.madeAfter(omnibus.venue(), eventId).stream().map(step -> states.action(step.actionId()))
            .filter(action -> action.terms().assetId() == assetId && action.terms().isSplit())
            .forEach(split -> books.entitlements
                .forEach(split, claim -> later.merge(claim.customerId(), claim.shares(), BigDecimal::add)));
        return later;
    }

    /** The customers' deposits, withdrawals and write-offs. It reads only the entries after that time. */
    private List<Move> transferredAfter(final Instant time, final long assetId)
    {
        return books.now.isAfter(time) ? books.tables.list(Move.class, """
            SELECT account, amount FROM entries WHERE entry_id >
            COALESCE((SELECT entry_id FROM entries WHERE booked_at <= ? ORDER BY entry_id DESC LIMIT 1), 0)
            AND asset_id = ? AND account + 0 > 0 AND kind IN ('DEPOSIT', 'WITHDRAWAL', 'WRITE_OFF')""",
            time, assetId) : List.of();
    }

    private boolean isMade(final Action action)
    {
        return states.steps(action).stream().anyMatch(step -> step.state() == State.MADE);
    }

    private boolean keeps(final String venue, final long assetId)
    {
        return books.tables.rows(Books.VENUES).find(venue)
            .filter(omnibus -> books.ledger.balance(omnibus.account(), assetId).balance().signum() > 0).isPresent();
    }

    private static List<Terms> splitsBefore(final List<Action> awaited, final long actionId)
    {
        return awaited.stream().filter(each -> each.actionId() < actionId).map(Action::terms).filter(Terms::isSplit)
            .toList();
    }

    private static Terms inNewShares(final List<Terms> splits, final Terms terms)
    {
        return splits.stream().reduce(terms, Terms::after);
    }

    private static BigDecimal inNewShares(final List<Terms> splits, final BigDecimal quantity)
    {
        BigDecimal shares = quantity;
        for (final Terms split : splits)
        {
            shares = split.inNewShares(shares);
        }
        return shares;
    }
}
