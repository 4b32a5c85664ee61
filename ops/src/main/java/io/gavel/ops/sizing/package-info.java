/** The commands that show a venue's capacity, and plan its machines. */
package io.gavel.ops.sizing;
