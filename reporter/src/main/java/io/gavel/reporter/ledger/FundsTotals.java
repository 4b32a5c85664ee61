package io.gavel.reporter.ledger;

import io.gavel.database.Sql;

import java.util.Map;
import java.util.stream.Collectors;

/** Writes and finds what each day has added to the totals of {@link Funds}. */
final class FundsTotals
{
    // SQL refuses a sum that overflows, so the halves of the amounts are added up apart.
    private static final String SELECT = "SELECT account_id, asset_id, shard_id, is_sent, SUM(high), SUM(low) " +
        "FROM report_funds %s GROUP BY account_id, asset_id, shard_id, is_sent";
    private static final long LOW = 0xFFFF_FFFFL;

    private final Sql sql;

    FundsTotals(final Sql sql)
    {
        this.sql = sql;
    }

    void add(final int dayId, final Map<Funds, Long> amounts)
    {
        sql.updateEach("INSERT INTO report_funds VALUES (?, ?, ?, ?, ?, ?, ?) " +
            "ON CONFLICT (account_id, day_id, asset_id, shard_id, is_sent) " +
            "DO UPDATE SET high = report_funds.high + excluded.high, low = report_funds.low + excluded.low",
            amounts.entrySet(), each -> new Object[]{
                each.getKey().accountId(), dayId, each.getKey().assetId(), each.getKey().shardId(),
                each.getKey().isSent() ? 1 : 0, each.getValue() >> Integer.SIZE, each.getValue() & LOW});
    }

    Map<Funds, Long> all()
    {
        return read(SELECT.formatted(""));
    }

    /** An account's, before a day. */
    Map<Funds, Long> of(final long accountId, final int endDayId)
    {
        return read(SELECT.formatted("WHERE account_id = ? AND day_id < ?"), accountId, endDayId);
    }

    private Map<Funds, Long> read(final String query, final Object... values)
    {
        return sql.list(row -> Map.entry(new Funds(row.getLong(1), row.getInt(2), row.getInt(3), 1 == row.getInt(4)),
            (row.getLong(5) << Integer.SIZE) + row.getLong(6)), query, values).stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
