/** Receives ITCH 5.0 over MoldUDP64, and keeps its books. {@link io.gavel.itch.receiver.ItchReceiver} is the entry. */
package io.gavel.itch.receiver;
