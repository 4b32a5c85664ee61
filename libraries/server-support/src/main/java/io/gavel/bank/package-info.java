/** Reads a bank's statement or a custodian's list. It knows nothing of the ledger. */
package io.gavel.bank;
