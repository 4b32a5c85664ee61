/** What is asked of the ledger, the forms of the answer, and the reports on money and shares. */
package io.gavel.reporter.report;
