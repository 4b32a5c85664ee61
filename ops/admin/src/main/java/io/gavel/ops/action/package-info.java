/** What an operator does to the venue, written once for the command line and the console. */
package io.gavel.ops.action;
