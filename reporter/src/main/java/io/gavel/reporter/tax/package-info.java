/** What shares have cost, lot by lot: the gains for Form 8949, and the same books as a journal for beancount. */
package io.gavel.reporter.tax;
