/** How each message of a session proves its sender. docs/adr/session-proofs.md has the protocol. */
package io.gavel.proof;
