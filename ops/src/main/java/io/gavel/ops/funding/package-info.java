/** The commands on deposits and withdrawals through a custodian. */
package io.gavel.ops.funding;
