/** Members that send little, from a process with priority, and so show what a member on its own machine gets. */
package io.gavel.benchmarks.light;
