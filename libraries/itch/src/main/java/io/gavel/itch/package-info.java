/** Nasdaq's TotalView-ITCH 5.0, and the two transports that carry it: MoldUDP64 and SoupBinTCP. */
package io.gavel.itch;
