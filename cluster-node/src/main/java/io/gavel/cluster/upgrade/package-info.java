/** Ends an upgrade: once every node and server runs this release, the leader activates its rules. */
package io.gavel.cluster.upgrade;
