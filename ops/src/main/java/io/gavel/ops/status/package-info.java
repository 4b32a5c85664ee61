/** The commands that watch a running venue. */
package io.gavel.ops.status;
