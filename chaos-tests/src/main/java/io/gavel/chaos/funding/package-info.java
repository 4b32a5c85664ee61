/** The custodian's side of the drill of funding. */
package io.gavel.chaos.funding;
