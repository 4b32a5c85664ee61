/** The loop that drives the load of each benchmark, and the clients' sockets. */
package io.gavel.benchmarks.load;
