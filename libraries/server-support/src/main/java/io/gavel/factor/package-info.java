/** Second factors for the console's staff and the retail broker's customers: passkeys, TOTP and recovery codes. */
package io.gavel.factor;
