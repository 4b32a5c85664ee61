/** The broker's database: SQLite or PostgreSQL, written in groups by one thread of each instance. */
package io.gavel.broker.store;
