-- The broker's tables of format 1, for SQLite and PostgreSQL. A new database begins with them, and is migrated.
-- Decimals are TEXT, as SQLite has no exact type. Times are microseconds since 1970.
-- The columns are in the order of the components of their record.
-- ID and CLUSTERED stand for what the two databases spell differently.

CREATE TABLE broker (format INTEGER NOT NULL, name TEXT NOT NULL, version BIGINT NOT NULL, leader TEXT NOT NULL);

CREATE TABLE customers (customer_id ID PRIMARY KEY, name TEXT NOT NULL UNIQUE, password_hash TEXT NOT NULL);

CREATE TABLE requests (
    owner BIGINT, request_key TEXT, body TEXT NOT NULL, result_id BIGINT NOT NULL, PRIMARY KEY (owner, request_key))
    CLUSTERED;

CREATE TABLE balances (
    account BIGINT, asset TEXT, balance TEXT NOT NULL, held TEXT NOT NULL, PRIMARY KEY (account, asset)) CLUSTERED;

CREATE TABLE entries (
    entry_id ID PRIMARY KEY, booked_at BIGINT, kind TEXT, account BIGINT, contra BIGINT, asset TEXT, amount TEXT,
    balance TEXT, order_id BIGINT, exec_id BIGINT);
CREATE INDEX entries_of_account ON entries (account, entry_id);
CREATE INDEX entries_of_venue ON entries (contra, exec_id);

CREATE TABLE orders (
    order_id ID PRIMARY KEY, customer_id BIGINT, placed_at BIGINT,
    symbol TEXT, side TEXT, type TEXT, quantity TEXT, price TEXT, algo TEXT, end_at BIGINT,
    hold_asset TEXT, hold_per_unit TEXT, hold_decimals INTEGER,
    filled TEXT, worth TEXT, fees TEXT, working TEXT, status TEXT, reason TEXT, wake_at BIGINT);
CREATE INDEX orders_of_customer ON orders (customer_id, order_id);
CREATE INDEX orders_due ON orders (wake_at) WHERE wake_at IS NOT NULL;
CREATE INDEX orders_canceling ON orders (order_id) WHERE status = 'CANCELING';

CREATE TABLE children (
    child_id ID PRIMARY KEY, order_id BIGINT, stored_at BIGINT,
    venue TEXT, quantity TEXT, price TEXT, time_in_force TEXT, filled TEXT, state TEXT, reason TEXT);
CREATE INDEX children_of_order ON children (order_id);
CREATE INDEX children_working ON children (venue, child_id) WHERE state IN ('UNKNOWN', 'OPEN');

CREATE TABLE fills (
    omnibus BIGINT, match_id BIGINT, side TEXT, order_id BIGINT, quantity TEXT, price TEXT, fee TEXT,
    PRIMARY KEY (omnibus, match_id, side)) CLUSTERED;

CREATE TABLE notifications (
    notification_id ID PRIMARY KEY, customer_id BIGINT, notified_at BIGINT, kind TEXT, order_id BIGINT, text TEXT);
CREATE INDEX notifications_of_customer ON notifications (customer_id, notification_id);

CREATE TABLE incidents (incident_id ID PRIMARY KEY, noted_at BIGINT, text TEXT);

CREATE TABLE venues (
    name TEXT PRIMARY KEY, omnibus BIGINT, account_id BIGINT, venue_id BIGINT, epoch INTEGER, epoch_after_seq BIGINT,
    exec_id BIGINT, transfer_id BIGINT);

CREATE TABLE instruments (
    venue TEXT, symbol TEXT, base TEXT, quote TEXT, base_decimals INTEGER, quote_decimals INTEGER, tick TEXT, lot TEXT,
    taker_fee TEXT, highest_fee TEXT, last_price TEXT, floor_price TEXT, ceiling_price TEXT, is_listed INTEGER,
    PRIMARY KEY (venue, symbol));

CREATE TABLE assets (venue TEXT, asset_id INTEGER, symbol TEXT, former TEXT, PRIMARY KEY (venue, asset_id));

CREATE TABLE split_lags (venue TEXT, asset TEXT, splits INTEGER, PRIMARY KEY (venue, asset));

CREATE TABLE tokens (hash TEXT PRIMARY KEY, customer_id BIGINT NOT NULL, expires_at BIGINT NOT NULL) CLUSTERED;
CREATE INDEX tokens_of_customer ON tokens (customer_id, expires_at);

CREATE TABLE reconciliations (run_id ID PRIMARY KEY, run_at BIGINT, venue TEXT, outcome TEXT, detail TEXT);

CREATE TABLE breaks (run_id BIGINT, asset TEXT, books TEXT, statement TEXT, PRIMARY KEY (run_id, asset));
