package io.gavel.reporter.ledger;

import io.gavel.database.Database;
import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.gateway.projection.Progress;

import java.util.List;

/** The layout of the ledger. A change to it, or to the bodies of its rows, is a new step at the end. */
final class Tables
{
    static final Progress REACHED = new Progress("report_reached", true);

    private Tables()
    {
    }

    static Schema schema(final Database database)
    {
        final String id = " (id " + database.keyType() + " PRIMARY KEY, ";
        return new Schema(database, "ledger", "report_entries", REACHED.table(), List.of(Migration.additive(
            REACHED.definition(),
            "CREATE TABLE report_days" + id + "date TEXT NOT NULL, part INTEGER NOT NULL, begin_ns BIGINT NOT NULL, " +
            "first_entry_id BIGINT NOT NULL, first_block_id BIGINT NOT NULL, is_over INTEGER NOT NULL)",
            // A client's id is bytes, as PostgreSQL's text cannot hold all of them.
            "CREATE TABLE report_entries" + id + "day_id INTEGER, time_ns BIGINT, event_seq BIGINT, epoch INTEGER, " +
            "kind TEXT, match_id BIGINT, instrument_id INTEGER, price_ticks BIGINT, new_shares INTEGER, " +
            "old_shares INTEGER, base_asset_id INTEGER, base_minor BIGINT, quote_asset_id INTEGER, " +
            "quote_minor BIGINT, " + party("to") + party("from") + "fee_account_id BIGINT, reverses_id BIGINT, " +
            "is_lost INTEGER, segment BIGINT)",
            // Behind the segment, all that a commit adds to these lies on a few pages, however many accounts trade.
            "CREATE INDEX report_entries_to ON report_entries (segment, to_account_id)",
            "CREATE INDEX report_entries_from ON report_entries (segment, from_account_id)",
            "CREATE INDEX report_entries_rare ON report_entries (kind, id) WHERE " + Entries.IS_RARE,
            // What a day has added to a balance.
            "CREATE TABLE report_changes (account_id BIGINT, day_id INTEGER, asset_id INTEGER, " +
            "minor BIGINT NOT NULL, PRIMARY KEY (account_id, day_id, asset_id))",
            "CREATE TABLE report_accounts" + id + "participant_id INTEGER NOT NULL, event_seq BIGINT NOT NULL)",
            "CREATE INDEX report_accounts_owner ON report_accounts (participant_id, id)",
            "CREATE TABLE report_catalog" + id + "day_id INTEGER NOT NULL, event_seq BIGINT NOT NULL, " +
            "lost_day_id INTEGER, body BYTEA NOT NULL)",
            "CREATE TABLE report_blocks" + id + "day_id INTEGER NOT NULL, length INTEGER NOT NULL, " +
            "body BYTEA NOT NULL)",
            // Where it went back to at each restore.
            "CREATE TABLE report_restores (event_seq BIGINT NOT NULL, position BIGINT NOT NULL, " +
            "time_ns BIGINT NOT NULL, venue_id BIGINT NOT NULL, epoch INTEGER NOT NULL)",
            // An entry may be made of two events, and a commit may come between them: half is the first.
            "CREATE TABLE report_state (half BYTEA, is_restored INTEGER NOT NULL, snapshot_seq BIGINT NOT NULL, " +
            "next_block_id BIGINT NOT NULL, block_bytes BIGINT NOT NULL)",
            "INSERT INTO report_state VALUES (NULL, 0, 0, 1, 0)"),
            REACHED.epochStep(),
            // What a day has added to a total of funds between shards.
            Migration.additive("CREATE TABLE report_funds (account_id BIGINT, day_id INTEGER, asset_id INTEGER, " +
            "shard_id INTEGER, is_sent INTEGER, high BIGINT NOT NULL, low BIGINT NOT NULL, " +
            "PRIMARY KEY (account_id, day_id, asset_id, shard_id, is_sent))"),
            // Each change of a deposit or a withdrawal. The body is its event.
            Migration.additive("CREATE TABLE report_payments" + id + "payment_id BIGINT NOT NULL, " +
            "day_id INTEGER NOT NULL, event_seq BIGINT NOT NULL, lost_day_id INTEGER, body BYTEA NOT NULL)",
            "CREATE INDEX report_payments_changes ON report_payments (payment_id, id)"),
            PaymentPages.INDEXES,
            Participants.step(database),
            Entries.INDEX_STEP,
            BlockOwners.STEP));
    }

    private static String party(final String side)
    {
        return "%1$s_account_id BIGINT, %1$s_order_id BIGINT, %1$s_cl_ord_id BYTEA, %1$s_liquidity TEXT, "
            .formatted(side) + side + "_fee_minor BIGINT, ";
    }
}
