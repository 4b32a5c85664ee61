/** Keeps UDP packets small enough for networks that drop IP fragments. docs/internals/decisions/packets.md has why. */
package io.gavel.packet;
