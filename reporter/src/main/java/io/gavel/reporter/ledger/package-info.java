/** The reporter's database: an entry for all that moves a balance, the days, and the events themselves. */
package io.gavel.reporter.ledger;
