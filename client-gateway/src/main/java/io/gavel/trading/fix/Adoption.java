package io.gavel.trading.fix;

import io.gavel.client.StoredFixSession;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Copies the sessions of an earlier release into the venue, with their numbers, so that each can log on at any gateway.
 * One that is logged on does that itself. For one thread, which it blocks.
 */
final class Adoption implements Runnable
{
    private final FixAcceptor.Settings settings;
    private final Definitions definitions;
    private boolean isDone;
    private boolean hasWarned;

    Adoption(final FixAcceptor.Settings settings, final Definitions definitions)
    {
        this.settings = settings;
        this.definitions = definitions;
    }

    /** Is repeated. It does its work once the venue has activated its rules for sessions. */
    @Override
    public void run()
    {
        if (isDone || !definitions.areInVenue())
        {
            return;
        }
        isDone = true;
        attempt("the directory", () ->
            definitions.files().all().forEach(file -> attempt(file.compId, () -> adopt(file.compId))));
        hasWarned = true;
    }

    private interface Step
    {
        void run() throws IOException;
    }

    private void attempt(final String name, final Step step)
    {
        try
        {
            step.run();
        }
        catch (final IOException | RuntimeException e)
        {
            if (!StoreLock.IN_USE.equals(e.getMessage()))
            {
                SessionLog.LOGGER.log(hasWarned ? Level.DEBUG : Level.WARNING,
                    "FIX " + name + " is not copied into the venue yet: " + e.getMessage());
                isDone = false;
            }
        }
    }

    private void adopt(final String compId) throws IOException
    {
        final Definitions.Found found = definitions.find(compId).orElse(null);
        if (found == null)
        {
            return;
        }
        final Path directory = SessionStore.directory(settings.directory, found.definition());
        final StoredFixSession stored = found.stored();
        final LoggedSession logged = new LoggedSession(found.definition(), stored.journal());
        // Another connection has just taken it, and is about to save it.
        final boolean isBeingOpened = stored.owner() != 0 && stored.journal().length == 0;
        final boolean hasStore = Files.exists(directory) || new ReleasedStore(directory).exists();
        if (!hasStore || isBeingOpened)
        {
            return;
        }
        try (SessionStore store = new SessionStore(directory, settings.clock, settings.retention))
        {
            if (new Takeover(store, logged, 0).isNewToLog() && (store.isWhole() || logged.isBlank()))
            {
                final SessionJournal journal =
                    new SessionJournal(definitions.venue(), found.definition(), store, () -> {});
                journal.take(stored);
                journal.open(store.getNextTargetMsgSeqNum());
                store.commit();
                journal.awaitLease();
            }
        }
    }
}
