/** The leading instance's sessions with the venues. */
package io.gavel.broker.venue;
