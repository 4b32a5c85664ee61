-- Makes format 5 of format 4. Earlier advances become no debts, as staff may have collected them by withdrawals.

ALTER TABLE balances ADD COLUMN debt TEXT NOT NULL DEFAULT '0';
CREATE INDEX balances_in_debt ON balances (account) WHERE debt <> '0';

UPDATE broker SET format = 5, version = version + 1;
