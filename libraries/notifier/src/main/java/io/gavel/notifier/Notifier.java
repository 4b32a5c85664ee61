package io.gavel.notifier;

import io.gavel.database.DatabaseException;
import io.gavel.database.Sql;
import io.gavel.format.SyncedFiles;
import io.gavel.monitoring.Meters;
import io.gavel.settings.GatewayConfigurationException;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The one way in which Gavel tells people things. Any number of processes may open the same database. */
public final class Notifier implements AutoCloseable
{
    private final NotifierSettings settings;
    private final Clock clock;
    private final Store store;
    private final Keys keys = new Keys();
    private final Queues queues;
    private final Dispatcher dispatcher;
    private final Outbox outbox;
    private final NotifierApi api;
    private final Passes passes;
    private final List<Post> posts = new ArrayList<>();

    private Notifier(final NotifierSettings settings, final Clock clock)
    {
        this.settings = settings;
        this.clock = clock;
        store = new Store(Tables.of(settings.openDatabase()));
        queues = new Queues(clock);
        dispatcher = new Dispatcher(store, queues, keys, clock);
        outbox = new Outbox(store, queues, dispatcher::wake);
        api = new NotifierApi(settings, outbox, keys, new ContactChanges(settings, queues, keys, clock));
        passes = new Passes(keys, clock);
    }

    /**
     * Opens a notifier's database, or begins it. A PostgreSQL server that is away is used as soon as it answers.
     *
     * @throws GatewayConfigurationException          where its file can't be used.
     * @throws io.gavel.format.UnknownFormatException where it has a format version that this build does not read.
     */
    public static Notifier open(final NotifierSettings settings)
    {
        return open(settings, Clock.systemUTC());
    }

    /** The same with another clock for retries, digests and signatures. */
    public static Notifier open(final NotifierSettings settings, final Clock clock)
    {
        final Notifier notifier = new Notifier(settings, clock);
        try
        {
            if (!settings.isPostgres())
            {
                createPrivately(Path.of(settings.database()));
            }
            notifier.keys.load(notifier.store);
        }
        catch (final IOException | DatabaseException e)
        {
            if (!settings.isPostgres())
            {
                notifier.close();
                throw new GatewayConfigurationException("the notifier's database " + settings.database() +
                    " cannot be used (" + (e instanceof IOException ? e.toString() : Carrier.reason(e)) +
                    "): name a file in a directory that can be written to", e);
            }
        }
        return notifier;
    }

    // It holds keys and addresses. SQLite gives the files beside it the same permissions.
    private static void createPrivately(final Path file) throws IOException
    {
        if (Files.notExists(file) && file.getFileSystem().supportedFileAttributeViews().contains("posix"))
        {
            Files.newByteChannel(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))).close();
        }
    }

    /** Has this process send messages too. */
    public Notifier start()
    {
        // One for each channel, as names that take long to resolve hold up all others of a poster.
        return start(
            () -> new Poster(settings.allowedNetworks(), new Connections.Options(null, settings.proxy(), false)));
    }

    /** The same with another way to webhooks and push services, which is closed with this. */
    public Notifier start(final Post post)
    {
        return start(() -> post);
    }

    private Post open(final Supplier<Post> opener)
    {
        final Post post = opener.get();
        posts.add(post);
        return post;
    }

    private Notifier start(final Supplier<Post> opener)
    {
        if (!settings.isPostgres() && Files.exists(retiredMark()))
        {
            throw new GatewayConfigurationException("the notifier in " + settings.database() + " was migrated: set " +
                "database in the " +
                "notifier's file to PostgreSQL, or delete " + retiredMark() + " to go back");
        }
        final Map<Channel, Carrier> carriers = new EnumMap<>(Channel.class);
        for (final Channel channel : settings.channels())
        {
            carriers.put(
                channel, settings.mailbox().contains(channel) ? new Mailbox(store, queues, settings) : switch (channel)
            {
                case EMAIL -> new MailCarrier(settings, clock);
                case PUSH -> new PushCarrier(open(opener), keys, settings, clock);
                case WEBHOOK -> new WebhookCarrier(open(opener), keys, clock);
            });
        }
        dispatcher.start(carriers, settings);
        return this;
    }

    public NotifierSettings settings()
    {
        return settings;
    }

    public Outbox outbox()
    {
        return outbox;
    }

    public NotifierApi api()
    {
        return api;
    }

    public Passes passes()
    {
        return passes;
    }

    public DeadLetters deadLetters()
    {
        return new DeadLetters(store, clock);
    }

    /**
     * Copies all that this notifier has into another one's database, in a transaction of that. No process may use
     * either.
     *
     * @return how many people have contacts or choices.
     * @throws GatewayConfigurationException where both have people.
     */
    public long copyTo(final Sql target)
    {
        return store.run(source -> Tables.copy(source, target));
    }

    /** After a copy: no process may send from this notifier's file any more. */
    public void retire() throws IOException
    {
        if (!settings.isPostgres())
        {
            SyncedFiles.replace(retiredMark(), new byte[0]);
        }
    }

    private Path retiredMark()
    {
        return Path.of(settings.database() + ".migrated");
    }

    /** What an operator has to do something about, as a clause that anybody may read; empty for nothing. */
    public String warning()
    {
        return dispatcher.warning();
    }

    /** Adds the metrics of the queues, which a process has once it sends. */
    public void register(final Meters meters)
    {
        dispatcher.register(meters);
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(dispatcher);
        CloseHelper.quietCloseAll(posts.stream().distinct().toList());
        store.close();
    }
}
