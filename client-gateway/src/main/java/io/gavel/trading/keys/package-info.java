/** API keys: how they are made, how their secrets are sealed, and the gateway's copy of those that the venue keeps. */
package io.gavel.trading.keys;
