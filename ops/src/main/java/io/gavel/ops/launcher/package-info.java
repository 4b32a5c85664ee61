/** The commands and help of the command line itself, which need no venue. */
package io.gavel.ops.launcher;
