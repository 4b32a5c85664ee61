/** SQLite and PostgreSQL: connections, versions of tables, and helpers for SQL. */
package io.gavel.database;
