/** The member's side of a venue. It uses only the SDK, the ITCH receiver and the venue's HTTP interfaces. */
package io.gavel.broker;
