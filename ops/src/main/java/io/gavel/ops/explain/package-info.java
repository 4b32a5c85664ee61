/** Where the slowest answers waited, from flight recordings. */
package io.gavel.ops.explain;
