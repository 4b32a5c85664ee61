package io.gavel.trading.notices;

import io.gavel.client.Identity;
import io.gavel.client.PaymentPage;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Outbox;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.threads.VitalThreads;
import io.gavel.trading.service.Custody;
import io.gavel.trading.service.Lookups;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Tells custodians of the withdrawals that they may take. It asks the venue for the payments that have changed, so it
 * needs no records, and every gateway can do it. The first to move a custodian's cursor stores the notices.
 */
final class CustodianNotices implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(CustodianNotices.class.getName());
    private static final String PERSON_PREFIX = "custodian:";
    private static final long POLL_MS = 1_000;
    // Of one custodian in one poll, so that a long history holds up no other.
    private static final int PAGES_MAX = 64;
    private static final long PATIENCE_SECONDS = 30;
    private static final long WARNING_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Outbox outbox;
    private final Custody custody;
    private final Lookups lookups;
    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("custodian-notices", true));
    private long nextWarningNs = System.nanoTime();

    CustodianNotices(final Outbox outbox, final Custody custody, final Lookups lookups)
    {
        this.outbox = outbox;
        this.custody = custody;
        this.lookups = lookups;
        VitalThreads.repeat(thread, () -> attempt("custodians", this::poll), 0, POLL_MS, TimeUnit.MILLISECONDS);
    }

    /** With its name, since a restore that loses it may give its id to somebody else. */
    static String person(final int participantId, final String name)
    {
        return PERSON_PREFIX + participantId + ":" + name;
    }

    static boolean isCustodian(final String person)
    {
        return person.startsWith(PERSON_PREFIX);
    }

    private void poll()
    {
        outbox.cursors(PERSON_PREFIX).forEach((person, cursor) -> attempt(person, () -> tell(person, cursor)));
    }

    private void attempt(final String whose, final Runnable work)
    {
        try
        {
            work.run();
        }
        catch (final RuntimeException e)
        {
            final boolean isDue = System.nanoTime() - nextWarningNs >= 0 && !thread.isShutdown();
            nextWarningNs = isDue ? System.nanoTime() + WARNING_PAUSE_NS : nextWarningNs;
            LOGGER.log(isDue ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                "the webhooks of " + whose + " wait: " + e);
        }
    }

    private void tell(final String person, final long firstCursor)
    {
        final int id = Integer.parseInt(person.split(":")[1]);
        if (lookups.isLost(id).orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join())
        {
            outbox.end(person);
            return;
        }
        long cursor = firstCursor;
        for (int i = 0; i < PAGES_MAX; i++)
        {
            final PaymentPage page = custody.changes(id, PaymentKind.WITHDRAWAL, null, cursor)
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
            if (page.nextCursor() == cursor)
            {
                return;
            }
            final Identity now = lookups.identityNow(id).orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
            if (!person.equals(person(id, now.name())))
            {
                outbox.end(person);
                return;
            }
            final List<Notice> notices = page.payments().stream()
                .filter(each -> PaymentStatus.REQUESTED == each.status())
                .map(each -> PaymentNotices.forCustodian(person, each)).toList();
            if (!outbox.post(person, cursor, page.nextCursor(), notices) || !page.hasMore())
            {
                return;
            }
            cursor = page.nextCursor();
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
