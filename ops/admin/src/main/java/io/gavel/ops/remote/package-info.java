/** Where a venue is, how its processes are asked for their status, and how they are restarted. */
package io.gavel.ops.remote;
