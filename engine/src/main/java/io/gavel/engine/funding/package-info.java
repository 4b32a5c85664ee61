/** The commands on deposits and withdrawals through a custodian, and on the terms that they depend on. */
package io.gavel.engine.funding;
