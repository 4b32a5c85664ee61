/** Finds orders in the recorded events, and tells each one's life. */
package io.gavel.ops.orders;
