/** What a client on the leader's machine gains by shared memory. */
package io.gavel.benchmarks.ipc;
