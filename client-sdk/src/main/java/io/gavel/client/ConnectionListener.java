package io.gavel.client;

/**
 * Told what happens to the connection, on the client's thread. What a method throws goes to
 * {@link GavelClient.Context#errorHandler}, and changes nothing.
 */
public interface ConnectionListener
{
    /**
     * The connection is resumed: every report up to now has been delivered, and commands flow. Called after connecting,
     * after each reconnect and after each change of leader.
     */
    default void onConnected(final Connected connected)
    {
    }

    /**
     * The venue is out of reach. The client goes on trying; commands wait in its queue, and the state of those that are
     * in flight is unknown until {@link #onConnected(Connected)}.
     */
    default void onDisconnected(final Disconnection disconnection)
    {
    }

    /** Another node leads the venue; the connection is being resumed with it. */
    default void onLeaderChanged(final LeaderChange change)
    {
    }

    /**
     * A node does not answer: it is dead, or its address is wrong. Nodes are looked at while connecting, and after a
     * change of leader; the client needs one that answers, and a venue whose majority lives.
     */
    default void onNodeUnreachable(final NodeAttempt node)
    {
    }

    /**
     * An attempt to connect, or to connect again, came to nothing. The client goes on trying, at least every few
     * seconds; {@link GavelClient#connect} gives up after its time.
     */
    default void onAttemptFailed(final ConnectAttempt attempt)
    {
    }

    /**
     * The venue refused the logon of a client that was connected before: the password was changed, or the participant
     * has too many sessions. The client goes on trying for a while, then ends with {@link LogonRefusedException}. At
     * the first logon {@link GavelClient#connect} throws it at once.
     */
    default void onLogonRefused(final ConnectAttempt attempt)
    {
    }

    /** A newer session took the connection over. This client can only be closed. */
    default void onFenced()
    {
    }

    /**
     * The client was connected, and has ended without being closed: it was fenced, its logon was refused again and
     * again, or it failed. It can only be closed. With shards, this is told of each shard's connection.
     */
    default void onEnded(final Throwable cause)
    {
    }

    /**
     * The venue no longer holds these reports, so the client can't deliver them. They are in the venue's drop copy; the
     * open orders and accounts can be asked for.
     */
    default void onReportsLost(final long firstReportSeq, final long lastReportSeq)
    {
    }
}
