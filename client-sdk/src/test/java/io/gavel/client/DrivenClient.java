package io.gavel.client;

import io.gavel.client.journal.SessionJournal;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.session.Listeners;
import io.gavel.client.session.SessionState;
import io.gavel.client.transport.Transport;
import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The SDK's own client without its thread and its sockets: whoever drives it owns its clock and its way to the venue.
 *
 * <p>The simulation runs it, and so the very code that a broker runs. It lies among the SDK's tests because it needs
 * the SDK's insides, which users should not see.
 */
public final class DrivenClient
{
    private final SessionJournal journal;
    private final ClientCore core;
    private final GavelClient client;
    private MortalMemory memory;

    /**
     * A client that nobody has driven yet. It has a journal where the context names one.
     *
     * @param context as an application would give it.
     * @param isKept  whether what is written to this offset of the journal, once a record or the header is whole, gets
     *                there.
     */
    public DrivenClient(final GavelClient.Context context, final Transport link, final IntPredicate isKept)
    {
        final ClientSettings settings = context.conclude();
        journal = settings.journal() == null ? null : open(settings, isKept);
        core = new ClientCore(settings, link, new Listeners(settings), journal);
        client = new GavelClient(core, settings.connectionId());
    }

    private SessionJournal open(final ClientSettings settings, final IntPredicate isKept)
    {
        return SessionJournal.open(settings.journal(),
            new SessionJournal.Owner(settings.members(), settings.participant(), settings.connectionId()),
            settings.queueCapacity(), settings.isJournalForced(), (map) ->
            {
                memory = new JournalMemory(map, isKept);
                return memory;
            });
    }

    /**
     * Makes the journal of a context, new, as its first process would.
     *
     * @param context that names a file which is not there.
     */
    public static void createJournal(final GavelClient.Context context)
    {
        final ClientSettings settings = context.recoveredCommandListener((command) ->
        {
        }).conclude();
        SessionJournal.open(settings.journal(),
            new SessionJournal.Owner(settings.members(), settings.participant(), settings.connectionId()),
            settings.queueCapacity(), settings.isJournalForced()).close();
    }

    /** The file of a journal, mapped; what a test spoils does not get there. */
    private static final class JournalMemory extends MortalMemory
    {
        private final IntPredicate isKept;

        private JournalMemory(final ByteBuffer buffer, final IntPredicate isKept)
        {
            super(buffer);
            this.isKept = isKept;
        }

        @Override
        public void putLongOrdered(final int index, final long value)
        {
            if (isKept.test(index))
            {
                super.putLongOrdered(index, value);
            }
        }
    }

    /** What an application calls. It must not wait for a future, as nobody else would complete it: the client. */
    public GavelClient client()
    {
        return client;
    }

    /**
     * Moves everything on by one turn of the duty cycle that the client's thread would run.
     *
     * @param nowNs of the client's clock, never going back.
     * @return 0 where there was nothing to do, and where the process died, see {@link #isKilled()}.
     */
    public int doWork(final long nowNs)
    {
        try
        {
            return core.session().doWork(nowNs);
        }
        catch (final MortalMemory.Killed e)
        {
            return 0;
        }
    }

    /**
     * Makes a call of the application's.
     *
     * @return that; null where the process died in the midst of it, see {@link #isKilled()}.
     */
    public <T> T call(final Supplier<T> call)
    {
        try
        {
            return call.get();
        }
        catch (final MortalMemory.Killed e)
        {
            return null;
        }
    }

    /**
     * Has a process that has a journal die once it was written to so often.
     *
     * @param stores into the journal, &gt;= 0.
     */
    public void killAfter(final int stores)
    {
        memory.killAfter(stores);
    }

    /** Kills a process that has a journal, from within one of its listeners: this does not return. */
    public void kill()
    {
        memory.killAfter(-1);
        throw new MortalMemory.Killed();
    }

    /**
     * Whether the process died while the client ran. It is not to be driven any more.
     *
     * @return false where it lives, or was ended from without.
     */
    public boolean isKilled()
    {
        return memory != null && memory.isKilled();
    }

    /** The process is gone: gives the lock of its journal back, as the system would. It is not driven any more. */
    public void die()
    {
        if (journal != null)
        {
            journal.close();
        }
    }

    /**
     * Whether commands flow: the connection is resumed.
     *
     * @return false before, between sessions, and at the end.
     */
    public boolean isLive()
    {
        return SessionState.LIVE == core.session().state();
    }

    /** Why the client came to its end: null where it has not. */
    public Throwable endedBy()
    {
        return core.session().terminalCause();
    }

    /** Whether the client knows what the venue lists, so that an order is placed without asking. */
    public boolean hasInstruments()
    {
        return core.session().connected().isDone() && !core.session().connected().isCompletedExceptionally();
    }
}
