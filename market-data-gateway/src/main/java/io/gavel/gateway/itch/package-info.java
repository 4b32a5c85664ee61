/** Publishes the venue's books and trades as ITCH 5.0 over MoldUDP64, with retransmission and snapshots. */
package io.gavel.gateway.itch;
