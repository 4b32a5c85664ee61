package io.gavel.ops.remote;

import io.gavel.venue.Members;

import java.io.IOException;

/** Whatever runs a venue's nodes. Its methods may return before the node is up: only its status tells that. */
public interface Supervisor
{
    /** Starts a node with its data. One that runs is left alone. */
    void start(Members.Node node) throws IOException, InterruptedException;

    /** Ends a node gracefully (SIGTERM), and starts it again. */
    void restart(Members.Node node) throws IOException, InterruptedException;
}
