/** The builds that a drill starts processes from, and the proof of which one a process runs. */
package io.gavel.chaos.upgrade;
