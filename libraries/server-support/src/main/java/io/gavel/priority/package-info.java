/** Gives a server's threads their priorities, so that orders go first on a busy machine. */
package io.gavel.priority;
