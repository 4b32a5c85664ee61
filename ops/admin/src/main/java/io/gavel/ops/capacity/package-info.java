/** The memory that a venue's state may take, and what a venue of some size needs. */
package io.gavel.ops.capacity;
