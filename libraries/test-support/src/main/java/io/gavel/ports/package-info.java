/** The ports on which a process really listens. */
package io.gavel.ports;
