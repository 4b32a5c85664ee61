/** A venue's reference data as a file: {@code apply} makes the venue match it, and {@code export} writes it. */
package io.gavel.ops.apply;
