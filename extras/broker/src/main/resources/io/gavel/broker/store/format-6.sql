-- Makes format 6 of format 5: second factors. A token has the enrolment whose factor was shown with it, or 0.

CREATE TABLE factors (customer_id ID PRIMARY KEY, version BIGINT, enrolment BIGINT, state TEXT);
CREATE TABLE consents (customer_id ID PRIMARY KEY, asset_id BIGINT, amount TEXT, expires_at BIGINT);
ALTER TABLE tokens ADD COLUMN enrolment BIGINT NOT NULL DEFAULT 0;
ALTER TABLE tokens ADD COLUMN proved_at BIGINT NOT NULL DEFAULT 0;

UPDATE broker SET format = 6, version = version + 1;
