package io.gavel.sandbox;

import io.gavel.client.ClientClosedException;
import io.gavel.client.DisconnectCause;
import io.gavel.client.IdleMode;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.transport.Transport;
import io.gavel.client.transport.TransportListener;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;

/** One client's way to the engine. The engine's monitor guards it, and is not held while the client's listeners run. */
final class Link implements Transport
{
    /** A client that is so far behind loses its session, as on a node. */
    private static final int INBOX_MAX = 1 << 18;
    private static final long NO_SESSION = 0;

    private final Engine engine;
    private final Shard shard;
    private final Ingress ingress;
    private final ClientSettings settings;
    private final Queue<byte[]> inbox = new ArrayDeque<>();
    private long sessionId = NO_SESSION;
    private int participantId;
    private boolean isCut;
    private long heldUntilNs;
    // Whether the client has yet to make a whole turn in which it neither gets nor sends anything.
    private volatile boolean isBusy = true;
    private boolean isTurnIdle;
    private volatile boolean isClosed;
    private volatile Thread thread;

    Link(final Engine engine, final Ingress ingress, final ClientSettings settings)
    {
        this.engine = engine;
        this.ingress = ingress;
        shard = ingress.shard();
        this.settings = settings;
    }

    @Override
    public int poll(final long nowNs, final TransportListener listener)
    {
        thread = Thread.currentThread();
        if (engine.end() != null)
        {
            listener.end(new ClientClosedException(engine.end().getMessage(), engine.end().getCause()));
            return 1;
        }
        if (sessionId == NO_SESSION)
        {
            logOn(listener);
            return 1;
        }
        int work = 0;
        for (byte[] message = take(true); message != null; message = take(false))
        {
            listener.onMessage(new UnsafeBuffer(message), 0, message.length);
            work++;
        }
        if (isLost())
        {
            listener.onSessionLost(DisconnectCause.SESSION_CLOSED, "the sandbox has ended the session");
            work++;
        }
        return work;
    }

    private void logOn(final TransportListener listener)
    {
        final Logons.Logon logon = shard.logons.check(settings.participant(), settings.password());
        if (logon == null)
        {
            listener.onLogonRefused(new IllegalArgumentException("the sandbox knows no such name and password"));
            return;
        }
        synchronized (engine)
        {
            participantId = logon.participantId();
            sessionId = engine.open(shard, participantId, logon.passId(), this::receive);
        }
        listener.onSessionOpened(0);
    }

    private void receive(final byte[] message)
    {
        isCut |= inbox.size() == INBOX_MAX;
        if (!isCut)
        {
            inbox.add(message);
        }
        wake();
    }

    private byte[] take(final boolean isFirstOfTurn)
    {
        synchronized (engine)
        {
            final byte[] message = isHeld() ? null : inbox.poll();
            isTurnIdle = message == null && (isFirstOfTurn || isTurnIdle);
            isBusy |= message != null;
            return message;
        }
    }

    private boolean isLost()
    {
        synchronized (engine)
        {
            if (!inbox.isEmpty() || !isCut && shard.isOpen(sessionId))
            {
                return false;
            }
            engine.close(shard, sessionId);
            sessionId = NO_SESSION;
            isCut = false;
            wake();
            return true;
        }
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        synchronized (engine)
        {
            wake();
            if (!isCut && engine.end() == null && shard.isOpen(sessionId))
            {
                ingress.onMessage(this, new UnsafeBuffer(buffer, offset, length));
            }
            return true;
        }
    }

    @Override
    public void flush()
    {
        synchronized (engine)
        {
            isBusy &= !isTurnIdle;
        }
    }

    @Override
    public boolean wakesPoller()
    {
        return true;
    }

    @Override
    public long sessionTimeNs(final long nowNs)
    {
        // Otherwise a quiet client would resume every few seconds, which the venue limits by its own, held time.
        return 0;
    }

    @Override
    public String endpoints()
    {
        return "the sandbox";
    }

    @Override
    public void close()
    {
        engine.close(shard, sessionId);
        isClosed = true;
    }

    /** Has the client make a turn. It is busy until it has nothing more to get or to send. */
    void wake()
    {
        synchronized (engine)
        {
            isBusy = true;
            isTurnIdle = false;
        }
        if (thread != Thread.currentThread())
        {
            LockSupport.unpark(thread);
        }
    }

    /** Nobody waits for a client that its application drives, or for the one whose listener asks. */
    boolean isBusy()
    {
        final boolean hasWork = isBusy || !inbox.isEmpty() && !isHeld();
        return hasWork && !isClosed && settings.idleMode() != IdleMode.DRIVEN && thread != Thread.currentThread();
    }

    boolean isClosed()
    {
        return isClosed;
    }

    /** Drops what the venue sends from now on, and then the session. */
    void cut()
    {
        isCut = true;
    }

    /** Keeps the venue's messages back until its clock shows this time. */
    void holdUntil(final long timeNs)
    {
        heldUntilNs = Math.max(heldUntilNs, timeNs);
    }

    /** The venue's time has moved: wakes the client if messages that were kept back are due. */
    void onTime()
    {
        if (!inbox.isEmpty() && !isHeld())
        {
            wake();
        }
    }

    /** When messages that are kept back are due; the end of time where there are none. */
    long releaseNs()
    {
        return isHeld() ? heldUntilNs : Long.MAX_VALUE;
    }

    private boolean isHeld()
    {
        return engine.nowNs() < heldUntilNs;
    }

    long sessionId()
    {
        return sessionId;
    }

    int participantId()
    {
        return participantId;
    }

    String participant()
    {
        return settings.participant();
    }

    /** The client's own thread; null where its application drives it. */
    Thread ownThread()
    {
        return settings.idleMode() == IdleMode.DRIVEN ? null : thread;
    }
}
