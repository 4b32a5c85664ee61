package io.gavel.cluster.metrics;

import io.gavel.engine.Limits;
import io.gavel.engine.RowTable;
import io.gavel.engine.Venue;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.LimitTable;
import io.gavel.monitoring.Meters;

import java.util.concurrent.atomic.AtomicIntegerArray;

/** How full the tables are that reject commands once they are full. */
public final class TableUse
{
    private static final int PARTICIPANTS_PER_LOOK = 64;

    private final AtomicIntegerArray rows = new AtomicIntegerArray(Table.values().length);
    private int nextIndex;
    private int mostOrders;
    private int mostClOrdIds;

    /** A table of the venue, or that of the participant whose table is fullest. */
    public enum Table
    {
        ORDERS(Limits.ORDERS_MAX),
        ASSETS(Limits.ASSETS_MAX),
        INSTRUMENTS(Limits.INSTRUMENTS_MAX),
        PARTICIPANTS(Limits.PARTICIPANTS_MAX),
        ACCOUNTS(Limits.ACCOUNTS_MAX),
        BALANCES(Limits.BALANCES_MAX),
        API_KEYS(ApiKeys.KEYS_MAX),
        ACCOUNT_LIMITS(LimitTable.ROWS_MAX),
        PARTICIPANT_LIMITS(LimitTable.ROWS_MAX),
        ACCOUNT_EXPOSURES(RowTable.ROWS_MAX),
        PARTICIPANT_EXPOSURES(RowTable.ROWS_MAX),
        ORDERS_OF_A_PARTICIPANT(Limits.OPEN_ORDERS_PER_PARTICIPANT_MAX),
        CL_ORD_IDS_OF_A_PARTICIPANT(Limits.CL_ORD_IDS_PER_DAY_MAX);

        private final int capacity;

        Table(final int capacity)
        {
            this.capacity = capacity;
        }
    }

    /** Notes the sizes, on the service's thread. Participants are looked at a few at a time. */
    public void look(final Venue venue)
    {
        set(Table.ORDERS, venue.orders().openCount());
        set(Table.ASSETS, venue.assets().count());
        set(Table.INSTRUMENTS, venue.instruments().count());
        set(Table.PARTICIPANTS, venue.participants().count());
        set(Table.ACCOUNTS, venue.accounts().count());
        set(Table.BALANCES, venue.accounts().balances().rowCount());
        set(Table.API_KEYS, venue.participants().apiKeys().count());
        set(Table.ACCOUNT_LIMITS, venue.accountLimits().rowCount());
        set(Table.PARTICIPANT_LIMITS, venue.participantLimits().rowCount());
        set(Table.ACCOUNT_EXPOSURES, venue.accountExposures().rowCount());
        set(Table.PARTICIPANT_EXPOSURES, venue.participantExposures().rowCount());
        final int end = Math.min(venue.participants().count(), nextIndex + PARTICIPANTS_PER_LOOK);
        while (nextIndex < end)
        {
            final Participant participant = venue.participants().at(nextIndex++);
            mostOrders = Math.max(mostOrders, participant.openOrders());
            mostClOrdIds = Math.max(mostClOrdIds, participant.clOrdIds().count());
        }
        if (end == venue.participants().count())
        {
            set(Table.ORDERS_OF_A_PARTICIPANT, mostOrders);
            set(Table.CL_ORD_IDS_OF_A_PARTICIPANT, mostClOrdIds);
            nextIndex = 0;
            mostOrders = 0;
            mostClOrdIds = 0;
        }
    }

    private void set(final Table table, final int count)
    {
        rows.setRelease(table.ordinal(), count);
    }

    public int rows(final Table table)
    {
        return rows.get(table.ordinal());
    }

    public void register(final Meters meters)
    {
        meters.gauge("gavel_engine_open_orders", "Open orders.", () -> rows(Table.ORDERS));
        for (final Table table : Table.values())
        {
            final String name = Meters.label(table);
            meters.gauge("gavel_engine_table_rows", "Rows in use.", () -> rows(table), "table", name);
            meters.gauge("gavel_engine_table_capacity_rows", "Rows at most.", () -> table.capacity, "table", name);
        }
    }
}
