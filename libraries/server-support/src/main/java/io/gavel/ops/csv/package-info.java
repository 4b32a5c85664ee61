/** Reads CSV as people and spreadsheets save it, and writes CSV that is safe to open. */
package io.gavel.ops.csv;
