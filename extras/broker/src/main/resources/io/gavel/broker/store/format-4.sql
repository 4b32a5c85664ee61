-- Makes format 4 of format 3. A restore of the venue can lose a bust or a correction, and sets the fill back to this.

CREATE TABLE former_fills (
    exec_id BIGINT, omnibus BIGINT, match_id BIGINT, side TEXT, order_id BIGINT, quantity TEXT, price TEXT, fee TEXT,
    PRIMARY KEY (omnibus, exec_id, side));

UPDATE broker SET format = 4, version = version + 1;
