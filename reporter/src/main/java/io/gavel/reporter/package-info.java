/** What comes after the trade: it follows the events, keeps a ledger of them, and writes each day's files. */
package io.gavel.reporter;
