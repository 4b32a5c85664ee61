/** The commands for FIX: the operator's sessions, and a client for people. */
package io.gavel.ops.fix;
