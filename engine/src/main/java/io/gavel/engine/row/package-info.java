/** Columns and indexes for tables with millions of rows. They grow by pages, so growing never moves all rows. */
package io.gavel.engine.row;
