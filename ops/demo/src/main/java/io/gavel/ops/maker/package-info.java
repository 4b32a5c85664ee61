/** Gives the market maker's command a venue. */
package io.gavel.ops.maker;
