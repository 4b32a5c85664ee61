/** Starts, watches and ends child processes. */
package io.gavel.process;
