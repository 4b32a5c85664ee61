package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payments;
import io.gavel.engine.capacity.Reserve;
import io.gavel.engine.id.Ids;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.rule.Limits;
import io.gavel.monitoring.Meters;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The list of a venue's bounds, from which the metrics and every warning come. */
public final class TableUse
{
    private static final long EXACT_ID_MAX = 1L << 53;

    private final List<Bound> bounds = new ArrayList<>();
    private final Map<Table, Bound> tables = new EnumMap<>(Table.class);

    /** A table of the venue, or that of the participant whose table is fullest. */
    public enum Table
    {
        ORDERS,
        ASSETS,
        INSTRUMENTS,
        PARTICIPANTS,
        ACCOUNTS,
        BALANCES,
        API_KEYS,
        ACCOUNT_LIMITS,
        PARTICIPANT_LIMITS,
        ACCOUNT_EXPOSURES,
        PARTICIPANT_EXPOSURES,
        ORDERS_OF_A_PARTICIPANT,
        CL_ORD_IDS_OF_A_PARTICIPANT,
        PAYMENTS,
        DESTINATIONS,
        FUNDING_DAYS,
        CORPORATE_ACTIONS
    }

    public TableUse()
    {
        addCapacity();
        addMarket();
        addCustomers();
        addMoney();
        addIds();
    }

    private void addCapacity()
    {
        add("capacity", v -> v.capacity().usedBytes(), v -> v.capacity().bytes());
        for (final var table : io.gavel.engine.capacity.Table.values())
        {
            add("capacity_" + Meters.label(table), v -> v.capacity().liveBytes(table),
                v -> v.capacity().shareBytes(table));
        }
        add("capacity_reserve", Reserve::usedBytes, Reserve::bytes);
        add("capacity_reserve_for_limits", Reserve::usedByLimits, Reserve::bytesForLimits);
    }

    private void addMarket()
    {
        add(Table.ORDERS, v -> v.orders().openCount(), v -> Limits.ORDERS_MAX);
        add("order_slots", v -> v.pool().allocatedCount() + v.pool().retiredCount(), v -> v.pool().slotsMax());
        add("watched_orders_of_an_instrument",
            new Largest(v -> v.instruments().count(), (v, i) -> v.instruments().at(i + 1).trading().watched().count()),
            v -> 0);
        add(Table.ASSETS, v -> v.assets().count(), v -> Limits.ASSETS_MAX);
        add(Table.INSTRUMENTS, v -> v.instruments().count(), v -> Limits.INSTRUMENTS_MAX);
        add(Table.CORPORATE_ACTIONS, v -> v.assets().actionLog().count(), v -> Limits.CORPORATE_ACTIONS_MAX);
        add("changes_that_a_shard_lacks", v -> v.shards().backlog.count(),
            v -> v.shards().isSharded() && 0 == v.shards().ownId ? v.shards().backlog.countMax() : 0);
    }

    private void addCustomers()
    {
        add(Table.PARTICIPANTS, v -> v.participants().count(), Venue::participantsMax);
        add(Table.ACCOUNTS, v -> v.accounts().count(), Venue::accountsMax);
        add(Table.API_KEYS, v -> v.participants().apiKeys().count(), v -> 0);
        add(Table.ACCOUNT_LIMITS, v -> v.accountLimits().rowCount(), v -> v.accountLimits().rowsMax());
        add(Table.PARTICIPANT_LIMITS, v -> v.participantLimits().rowCount(), v -> v.participantLimits().rowsMax());
        add(Table.ACCOUNT_EXPOSURES, v -> v.accountExposures().rowCount(), v -> v.accountExposures().rowsMax());
        add(Table.PARTICIPANT_EXPOSURES, v -> v.participantExposures().rowCount(),
            v -> v.participantExposures().rowsMax());
        add(Table.ORDERS_OF_A_PARTICIPANT, fullest(Participant::openOrders),
            v -> Limits.OPEN_ORDERS_PER_PARTICIPANT_MAX);
        add(Table.CL_ORD_IDS_OF_A_PARTICIPANT, fullest(participant -> participant.clOrdIds().count()), v -> 0);
    }

    private void addMoney()
    {
        add(Table.BALANCES, v -> v.accounts().balances().usedRows(), v -> v.accounts().balances().rowsMax());
        add("totals_of_funds", v -> v.accounts().funds().rowCount(), v -> v.accounts().funds().rowsMax());
        add("debts", v -> v.accounts().debtors().count(), v -> Ledger.ROWS_MAX);
        add("minor_units_of_an_asset",
            new Largest(v -> v.assets().count(), (v, i) -> v.accounts().balances().total(v.assets().ids().id(i + 1))),
            v -> Ledger.TOTAL_MAX);
        add(Table.PAYMENTS, v -> v.custody().payments().count(), v -> Payments.ROWS_MAX - Payments.RESERVED_ROWS);
        add("payments_that_hold_back", v -> v.accounts().debtors().holds.count(), v -> Limits.HOLDS_MAX);
        add(Table.DESTINATIONS, v -> v.custody().destinations().count(), v -> 0);
        add(Table.FUNDING_DAYS, v -> v.custody().days().rowCount(), v -> 0);
    }

    private void addIds()
    {
        add("epochs", v -> Math.max(v.lineage().restoreNumber(), v.lineage().events().restores().size()),
            v -> Lineage.RESTORES_MAX);
        add("instrument_ids",
            v -> Math.max(v.instruments().lastId(), v.instruments().count() + v.lineage().skippedInstrumentIds()),
            v -> Limits.INSTRUMENTS_MAX);
        add("account_ids", v -> Math.max(v.lineage().firstId(), v.accounts().ids().next()),
            v -> Integer.MAX_VALUE - Ids.BLOCK);
        add("participant_ids", v -> Math.max(v.lineage().firstId(), v.participants().ids().next()),
            v -> Integer.MAX_VALUE - Ids.BLOCK);
        add("event_ids", v -> v.lineage().events().id(v.eventSeq()), v -> EXACT_ID_MAX);
    }

    private static ToLongFunction<Venue> fullest(final ToLongFunction<Participant> rows)
    {
        return new Heaviest(rows)::look;
    }

    private void add(final Table table, final ToLongFunction<Venue> used, final ToLongFunction<Venue> max)
    {
        tables.put(table, add(Meters.label(table), used, max));
    }

    private Bound add(final String name, final ToLongFunction<Venue> used, final ToLongFunction<Venue> max)
    {
        final Bound bound = new Bound(name, used, max);
        bounds.add(bound);

        return bound;
    }

    /** Notes the sizes, on the service's thread. */
    public void look(final Venue venue)
    {
        venue.capacity().measure(venue);
        for (int i = 0; i < bounds.size(); i++)
        {
            bounds.get(i).look(venue);
        }
    }

    /** Works out rates and warnings from the last look. A replay's rates say nothing, so it is not called in one. */
    public void sample(final long nowNs)
    {
        for (int i = 0; i < bounds.size(); i++)
        {
            bounds.get(i).sample(nowNs);
        }
    }

    public int rows(final Table table)
    {
        return (int)tables.get(table).used();
    }

    /** The bounds that the venue's behaviour has. */
    public List<ObjectNode> json()
    {
        return bounds.stream().filter(bound -> bound.max() > 0).map(Bound::json).toList();
    }

    public void register(final Meters meters)
    {
        meters.gauge("gavel_engine_open_orders", "Open orders.", () -> rows(Table.ORDERS));
        tables.forEach((table, bound) ->
        {
            final String name = Meters.label(table);
            meters.gauge("gavel_engine_table_rows", "Rows in use.", bound::used, "table", name);
            meters.gauge("gavel_engine_table_capacity_rows", "Rows that a table can hold.",
                () -> 0 == bound.max() ? Integer.MAX_VALUE : bound.max(), "table", name);
        });
        bounds.forEach(bound -> bound.register(meters));
    }
}
