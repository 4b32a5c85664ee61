package io.gavel.client.session;

import io.gavel.client.BackPressure;
import io.gavel.client.ConnectionListener;
import io.gavel.client.ExecutionListener;
import io.gavel.client.GavelClient;
import io.gavel.client.IdleMode;
import io.gavel.client.RawListener;
import io.gavel.client.RecoveredCommandListener;
import io.gavel.client.Recovery;
import io.gavel.client.VenueRestore;
import io.gavel.client.transport.Gateways;
import io.gavel.venue.Members;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** What a {@link GavelClient.Context} says, checked. The gateways are null where the nodes are reached directly. */
public record ClientSettings(
    Members members,
    Gateways gateways,
    String participant,
    char[] password,
    int connectionId,
    String egressHost,
    String aeronDirectory,
    List<Path> ipcDirectories,
    long lastReportSeq,
    int queueCapacity,
    BackPressure backPressure,
    Duration backPressureTimeout,
    Duration connectTimeout,
    IdleMode idleMode,
    ExecutionListener executionListener,
    RawListener rawListener,
    ConnectionListener connectionListener,
    Consumer<Throwable> errorHandler,
    Path journal,
    boolean isJournalForced,
    Recovery recovery,
    Duration recoveryDeadline,
    RecoveredCommandListener recoveredCommandListener,
    Consumer<VenueRestore> restoreListener)
{
    /** Connections that a participant may have, less one. */
    public static final int CONNECTION_ID_MAX = 15;

    /** Largest queue. */
    public static final int QUEUE_CAPACITY_MAX = 1 << 20;

    public ClientSettings
    {
        check(participant != null && participant.matches("[A-Za-z0-9._-]{1,32}"),
            "participant '" + participant + "': expected 1 to 32 of A-Z, a-z, 0-9, '.', '_' and '-'");
        check(password != null && password.length > 0, "the password is missing");
        check(connectionId >= 0 && connectionId <= CONNECTION_ID_MAX,
            "connectionId " + connectionId + ": expected 0 to " + CONNECTION_ID_MAX);
        check(lastReportSeq >= GavelClient.Context.FROM_NOW,
            "lastReportSeq " + lastReportSeq + ": expected 0 or more, or FROM_NOW");
        check(queueCapacity >= 2 && queueCapacity <= QUEUE_CAPACITY_MAX,
            "queueCapacity " + queueCapacity + ": expected 2 to " + QUEUE_CAPACITY_MAX);
        check(backPressure != null && idleMode != null, "backPressure and idleMode must not be null");
        check(executionListener != null && connectionListener != null && errorHandler != null,
            "a listener must not be null: leave it out instead");
        check(connectTimeout != null && connectTimeout.toMillis() > 0, "connectTimeout must be above zero");
        check(backPressureTimeout != null && !backPressureTimeout.isNegative(),
            "backPressureTimeout must not be below zero");
        check(recovery != null, "recovery must not be null");
        check(recoveryDeadline != null && recoveryDeadline.isPositive(), "recoveryDeadline must be above zero");
        check(journal == null || recoveredCommandListener != null, "a journal needs a recoveredCommandListener: " +
            "without one nobody would learn what became of the commands of a process that died");
        password = password.clone();
        if (gateways == null)
        {
            final String localAddress = localAddress(members);
            egressHost = egressHost != null ? egressHost : localAddress;
        }
        else
        {
            check(egressHost == null && aeronDirectory == null,
                "egressHost and aeronDirectory have no use over TLS: leave them out");
            check(ipcDirectories.isEmpty(), "ipcDirectories have no use over TLS: give the nodes as members");
        }
    }

    public static void check(final boolean isRight, final String message)
    {
        if (!isRight)
        {
            throw new IllegalArgumentException(message);
        }
    }

    private static String localAddress(final Members members)
    {
        try
        {
            return members.localAddress();
        }
        catch (final IOException e)
        {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
