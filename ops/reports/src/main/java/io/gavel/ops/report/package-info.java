/** The commands that run the reporter, and ask it. */
package io.gavel.ops.report;
