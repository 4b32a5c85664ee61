/** What stopped trading or took access away, as the events tell it. A restore may lose that. */
package io.gavel.ops.lost;
