/** General tables and lists, which know nothing of trading. */
package io.gavel.engine.table;
