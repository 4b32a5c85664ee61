-- Makes format 3 of format 2. The table venues has the places on shard 0, and this one all others.

CREATE TABLE shards (
    shard_id INTEGER, name TEXT, omnibus BIGINT, account_id BIGINT, venue_id BIGINT, epoch INTEGER,
    epoch_after_seq BIGINT, exec_id BIGINT, transfer_id BIGINT, action_id BIGINT, opened_id BIGINT,
    PRIMARY KEY (name, shard_id));

UPDATE broker SET format = 3, version = version + 1;
