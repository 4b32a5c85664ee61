/** Bounded memory of what a server has seen lately. */
package io.gavel.cache;
