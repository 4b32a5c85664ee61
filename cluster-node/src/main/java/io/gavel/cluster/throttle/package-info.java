/** Keeps a participant's flood of useless messages out of the log. */
package io.gavel.cluster.throttle;
