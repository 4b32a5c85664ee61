/** Where commands and the console find the reporter's ledger, and the balances to hold against it. */
package io.gavel.ops.ledger;
