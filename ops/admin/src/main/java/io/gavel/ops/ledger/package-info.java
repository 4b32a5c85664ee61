/** How the core reaches the reporter, which is optional, and its ledger. */
package io.gavel.ops.ledger;
