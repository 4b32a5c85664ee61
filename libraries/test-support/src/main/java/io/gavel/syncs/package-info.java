/** What a process writes between its syncs. */
package io.gavel.syncs;
