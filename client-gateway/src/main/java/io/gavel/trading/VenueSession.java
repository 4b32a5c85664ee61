package io.gavel.trading;

import io.gavel.client.BackPressure;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.Identity;
import io.gavel.client.Recovery;
import io.gavel.client.ShardDesk;
import io.gavel.client.VenueRestore;
import io.gavel.client.VersionMismatchException;
import io.gavel.events.EventSource;
import io.gavel.events.MergedFeed;
import io.gavel.events.ShardSources;
import io.gavel.format.Directories;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.monitoring.Meters;
import io.gavel.schema.Role;
import io.gavel.trading.keys.Keys;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Coverage;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.ShardConsumers;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Subscriptions;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import io.gavel.venue.NamedConsumer;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Logs on to a venue, follows its events into the records, and builds the {@link TradingService} on both. */
final class VenueSession implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(VenueSession.class.getName());
    private static final int QUEUED_COMMANDS_MAX = 2_048;
    private static final long START_SECONDS = 60;

    // Null where the venue is a cluster.
    private final EmbeddedVenue embedded;
    private final boolean sharesRecords;
    private final Standstill standstill = new Standstill();
    private volatile boolean isStarting = true;
    private GavelClient client;
    private ShardDesk shardDesk;
    private VenueLink link;
    private Listings listings;
    private Keys keys;
    private FeedDriver driver;
    private Records records;
    private NamedConsumer consumer;
    private ShardConsumers shardConsumers;
    private volatile Subscriptions subscriptions;
    // Null until the start has made the parts above.
    private volatile TradingService service;

    /**
     * Logs on, tries the master key, and begins to follow the venue.
     *
     * @throws IOException    where the directory can't be used.
     * @throws GavelException where the venue does not let the service in, or does not answer.
     */
    VenueSession(final ClientGateway.Settings settings) throws IOException
    {
        embedded = settings.embedded;
        sharesRecords = settings.recordsUrl != null;
        try
        {
            final Identity self = logOn(settings);
            listings = new Listings(client, settings.patience, embedded == null,
                embedded == null ? settings.clock : embedded.clock());
            keys = new Keys(client, settings.masterKey, settings.clock);
            if (embedded == null)
            {
                followNodes(settings);
            }
            else
            {
                follow(settings,
                    (shardId, from, listener, wantsSnapshot) -> embedded.events(shardId).apply(from, listener));
                final Set<Integer> woken = ConcurrentHashMap.newKeySet();
                client.shards().watch(map -> IntStream.range(0, map.count()).filter(woken::add)
                    .forEach(shardId ->
                    {
                        embedded.events(shardId).wakes(subscriptions.sleeper());
                        embedded.events(shardId).wakes(records.sleeper());
                    }));
            }
            final Lookups lookups = new Lookups(link, subscriptions, self.eventSeq());
            service = new TradingService(
                new Trading(link, listings, lookups, subscriptions), lookups, subscriptions, listings, keys);
            service.funding().archive(settings.payments);
            records.expectEpoch(link.epochs().current());
            shardDesk.watch(map ->
            {
                if (map.merged().current() > link.epochs().current())
                {
                    link.newestSeq();
                }
            });
            atStart(keys.refreshAll());
            if (keys.isMasterKeyWrong() && !settings.acceptsUnopenedKeys)
            {
                throw new GavelException("the master key opens none of the venue's " + keys.unopened() + " HMAC " +
                    "keys that were tried: give the one that they were sealed for. If it is lost, start with " +
                    "--accept-unopened-keys");
            }
        }
        catch (final IOException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    private void followNodes(final ClientGateway.Settings settings) throws IOException
    {
        final Members first = Members.parse(settings.logon.members());
        final ArchiveCredentials credentials = settings.logon.archiveCredentials();
        driver = new FeedDriver(DriverDirectory.create(), "gavel-client-gateway");
        follow(settings, (shardId, from, listener, wantsSnapshot) ->
        {
            final Members members = shardId == 0 ? first : Members.parse(shards().shards().get(shardId).members());
            final boolean replaysAll = settings.replaysAll && from.eventSeq() == 0;

            // The one sequence of several shards can't skip what is purged.
            return (replaysAll && !shards().isSharded() ? Projection.Stream.of(driver.aeron(), members, credentials) :
                Projection.Stream.of(driver.aeron(), members, credentials,
                wantsSnapshot ? 0 : replaysAll ? Long.MAX_VALUE : settings.replayMaxBytes)).apply(from, listener);
        });
        records.missingShards(link::missingShards);
        driver.feedsReader(subscriptions.sleeper()).sleepMinMs(1);
        driver.feedsReader(records.sleeper());
        final String name = ConsumerPlace.nameOf(settings.consumer, "client-gateway", settings.directory);
        consumer = NamedConsumer.ofEvents(driver.aeron(), first, credentials, name, records::position);
        shardConsumers = new ShardConsumers(driver.aeron(), credentials, name, records);
        client.shards().watch(shardConsumers::follow);
    }

    private ShardMap shards()
    {
        return shardDesk.placement().map();
    }

    /** Gives a listener the map of shards now and at each change, on a thread that may block. */
    void watchShards(final Consumer<ShardMap> listener)
    {
        shardDesk.watch(map ->
        {
            if (map.isSharded())
            {
                CompletableFuture.runAsync(() -> listener.accept(map));
            }
        });
    }

    private interface Opener
    {
        Projection.Stream open(int shardId, Checkpoint from, EventListener listener, boolean wantsSnapshot);
    }

    /** A shard gives its events their places only once the live reader has them. It must not wait for the records. */
    private ShardSources sources(final Opener opener, final boolean isLive)
    {
        return new ShardSources()
        {
            @Override
            public ShardMap map()
            {
                return shardDesk.freshPlacement().isDone() ? shards() : null;
            }

            @Override
            public Projection.Stream open(
                final int shardId, final Checkpoint from, final EventListener listener, final boolean wantsSnapshot)
            {
                return opener.open(shardId, from, listener, wantsSnapshot);
            }

            @Override
            public void onUnmerged(final int shardId)
            {
                if (isLive || subscriptions == null || !subscriptions.isFollowing())
                {
                    shardDesk.merge(shardId);
                }
            }

            @Override
            public void onRead(final int shardId, final long eventSeq)
            {
                // An embedded venue's clock may stand still, and would never end a wait for this reader.
                if (isLive && embedded == null)
                {
                    shardDesk.onRead(shardId, eventSeq);
                }
            }
        };
    }

    /** Reads the events twice: for the records, and live for answers and streams. */
    private void follow(final ClientGateway.Settings settings, final Opener opener) throws IOException
    {
        final EventSource events = new MergedFeed(sources(opener, false));
        final Retention kept = new Retention(settings.recordsDays, settings.recordsBytes);
        final Coverage coverage = new Coverage(settings.serves, settings.forgetsOthers);
        records = settings.recordsUrl == null ?
            Records.launch(settings.directory, kept, coverage, listings::instrument, listings::asset, events) :
            Records.launch(settings.recordsUrl, kept, coverage, listings::instrument, listings::asset, events);
        subscriptions = new Subscriptions(link, records, new MergedFeed(sources(opener, true)), keys);
    }

    private Identity logOn(final ClientGateway.Settings settings) throws IOException
    {
        Directories.createForData(settings.directory);
        if (embedded == null)
        {
            // What a killed process had not sent is dropped: another gateway may have said that it was not placed.
            settings.logon.journal(GatewayJournal.ofThisBoot(settings.directory)).recovery(Recovery.WITHDRAW);
        }
        client = GavelClient.connect(settings.logon
            .mergedShards()
            .queueCapacity(QUEUED_COMMANDS_MAX).backPressure(BackPressure.FAIL)
            .restoreListener(this::onRestore)
            .recoveredCommandListener(command -> LOGGER.log(System.Logger.Level.INFO, "under way at the last end: " +
                command.kind() + " " + command.clOrdId() + ", " + command.outcome())));
        shardDesk = client.shards();
        link = new VenueLink(client, settings.patience, settings.clock, embedded == null ? null : embedded::onAnswer,
            this::onEpoch).onShards(shardDesk);
        final Identity self = atStart(link.self());
        if (self.role() != Role.GATEWAY)
        {
            throw new GavelException(self.name() + " has the role " + self.role() + ", expected GATEWAY: add one " +
                "by ./gavel participant add NAME --role GATEWAY, and name it by --participant");
        }
        return self;
    }

    private static <T> T atStart(final CompletableFuture<T> answer)
    {
        try
        {
            return answer.orTimeout(START_SECONDS, TimeUnit.SECONDS).join();
        }
        catch (final CompletionException e)
        {
            throw e.getCause() instanceof VersionMismatchException unactivated ? unactivated :
                new GavelException("the venue does not answer: start again once it does", e.getCause());
        }
    }

    private void onRestore(final VenueRestore restore)
    {
        LOGGER.log(System.Logger.Level.WARNING, "the venue was restored: all behind event " + restore.keptEventSeq() +
            " is lost, with " + restore.lostReports() + " of this gateway's reports");
        if (service != null)
        {
            // The one sequence of several shards has epochs of its own, which the link learns.
            records.expectEpoch(shards().isSharded() ? 0 : restore.epoch());
            link.newestSeq();
        }
    }

    /** Forgets what the gateway knows of an earlier epoch. At the start it knows nothing yet. */
    private void onEpoch(final int epoch)
    {
        if (service != null && epoch != link.epochs().current())
        {
            records.expectEpoch(epoch);
            service.lookups().forget();
            listings.forget();
            keys.refreshAll();
        }
    }

    VenueLink link()
    {
        return link;
    }

    TradingService service()
    {
        return service;
    }

    /** A clause for an operator, unless it is ready and its records are being written. */
    Optional<String> problem()
    {
        return records.problem().or(subscriptions::problem).or(() ->
            Optional.of("the venue does not answer it, or its records are behind").filter(_ -> !isReady()));
    }

    /** Whether the venue answers within a second, and the records have all its events by then. */
    boolean isReady()
    {
        return holdsSoon(service.lookups().read(reader -> true));
    }

    /**
     * Whether the venue answers. The SDK and market data need no records, so those count only where another gateway
     * may do better: while they first catch up, and if they are this gateway's own and stand still.
     */
    boolean takesClients()
    {
        if (isStarting && (isReady() || sharesRecords && !holdsSoon(records.ask(0, 0, reader -> true))))
        {
            isStarting = false;
        }
        return !isStarting && holdsSoon(link.newestSeq().thenApply(
            venueSeq -> sharesRecords || !standstill.hasLasted(records.eventSeq(), venueSeq, System.nanoTime())));
    }

    private static boolean holdsSoon(final CompletableFuture<Boolean> answer)
    {
        return answer.exceptionally(failure -> false).completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
    }

    CompletionStage<UnknownFormatException> refusal()
    {
        return records.refusal();
    }

    void register(final Meters meters)
    {
        meters.gauge("gavel_trading_unanswered", "Commands that wait for the venue.", link::unansweredCount);
        meters.gauge("gavel_trading_live_event_seq", "The last event that answers and private streams have.",
            subscriptions::liveEventSeq);
        records.register(meters);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(shardConsumers, consumer, keys, client, subscriptions, records, driver,
            records == null ? null : records.givenIds());
    }
}
