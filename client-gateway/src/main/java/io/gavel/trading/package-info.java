/** Puts a client gateway together: its session with the venue, its dialects and its ports. */
package io.gavel.trading;
