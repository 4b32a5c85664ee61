-- Makes format 2 of format 1, in which the ledger knew an asset by its symbol. Migration.java does the rest.
-- New columns come last, so that a row still begins with the components of its released record.

ALTER TABLE assets RENAME TO old_assets;
CREATE TABLE new_assets (asset_id ID PRIMARY KEY, symbol TEXT NOT NULL, decimals INTEGER, outside_id TEXT NOT NULL);
ALTER TABLE new_assets RENAME TO assets;
CREATE INDEX assets_by_symbol ON assets (symbol);
INSERT INTO assets
    SELECT ROW_NUMBER() OVER (ORDER BY symbol), symbol, MAX(decimals), '' FROM (
        SELECT base AS symbol, base_decimals AS decimals FROM instruments
        UNION SELECT quote, quote_decimals FROM instruments
        UNION SELECT asset, 0 FROM balances
        UNION SELECT symbol, 0 FROM old_assets) AS named
    GROUP BY symbol;

CREATE TABLE asset_links (
    venue TEXT, venue_asset_id BIGINT, symbol TEXT, decimals INTEGER, outside_id TEXT, seen_id BIGINT, asset_id BIGINT,
    PRIMARY KEY (venue, venue_asset_id));
CREATE INDEX links_of_asset ON asset_links (asset_id, venue);
INSERT INTO asset_links
    SELECT venue, old_assets.asset_id, symbol, decimals, '', 0, assets.asset_id FROM old_assets JOIN assets USING (symbol);
DROP TABLE old_assets;

CREATE TABLE former_symbols (asset_id BIGINT, symbol TEXT, until_at BIGINT);

CREATE TABLE holdings (
    account BIGINT, asset TEXT, balance TEXT NOT NULL, held TEXT NOT NULL, asset_id BIGINT,
    PRIMARY KEY (account, asset_id)) CLUSTERED;
INSERT INTO holdings SELECT balances.*, asset_id FROM balances JOIN assets ON symbol = asset;
DROP TABLE balances;
ALTER TABLE holdings RENAME TO balances;

ALTER TABLE entries ADD COLUMN asset_id BIGINT;
UPDATE entries SET asset_id = (SELECT asset_id FROM assets WHERE symbol = entries.asset);

ALTER TABLE instruments ADD COLUMN base_id BIGINT;
ALTER TABLE instruments ADD COLUMN quote_id BIGINT;
ALTER TABLE instruments ADD COLUMN venue_base_id BIGINT;
ALTER TABLE instruments ADD COLUMN venue_quote_id BIGINT;
UPDATE instruments SET base_id = (SELECT asset_id FROM assets WHERE assets.symbol = base),
    quote_id = (SELECT asset_id FROM assets WHERE assets.symbol = quote);
CREATE INDEX instruments_of_asset ON instruments (base_id, venue);

CREATE TABLE instrument_aliases (
    venue TEXT, outside_id TEXT, quote_id BIGINT, symbol TEXT, PRIMARY KEY (venue, outside_id, quote_id));

-- Of the instruments that have an order's symbol, one whose asset the order holds is the right one.
ALTER TABLE orders ADD COLUMN base_id BIGINT;
ALTER TABLE orders ADD COLUMN quote_id BIGINT;
CREATE INDEX instruments_by_symbol ON instruments (symbol);
UPDATE orders SET (base_id, quote_id) = (
    SELECT instruments.base_id, instruments.quote_id FROM instruments
    WHERE instruments.symbol = orders.symbol AND hold_asset IN (base, quote) ORDER BY venue LIMIT 1);
DROP INDEX instruments_by_symbol;

ALTER TABLE venues ADD COLUMN action_id BIGINT DEFAULT -1;
ALTER TABLE venues ADD COLUMN opened_id BIGINT DEFAULT 0;

CREATE TABLE actions (
    action_id ID PRIMARY KEY, made_at BIGINT, asset_id BIGINT, new_shares INTEGER, old_shares INTEGER, cash TEXT,
    cash_asset_id BIGINT);
CREATE INDEX actions_of_asset ON actions (asset_id, made_at);

CREATE TABLE action_states (
    action_id BIGINT, venue TEXT, state TEXT, begin_id BIGINT, shares TEXT, PRIMARY KEY (action_id, venue));
CREATE INDEX states_of_venue ON action_states (venue, begin_id);
CREATE INDEX states_awaited ON action_states (venue) WHERE state = 'AWAITED';

CREATE TABLE entitlements (
    action_id BIGINT, customer_id BIGINT, quantity TEXT, shares TEXT, cash TEXT, PRIMARY KEY (action_id, customer_id))
    CLUSTERED;

CREATE TABLE held_actions (
    venue TEXT, begin_id BIGINT, transfer_id BIGINT, asset_id BIGINT, is_split INTEGER, PRIMARY KEY (venue, begin_id));

CREATE TABLE lags (asset_id BIGINT, venue TEXT, awaited INTEGER, splits INTEGER, PRIMARY KEY (asset_id, venue));
