/** Simulated traders who keep a market alive: makers with inventory, and value, momentum and noise traders. */
package io.gavel.sandbox.crowd;
