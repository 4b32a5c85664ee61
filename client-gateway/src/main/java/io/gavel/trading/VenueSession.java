package io.gavel.trading;

import io.gavel.client.BackPressure;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.Identity;
import io.gavel.client.Recovery;
import io.gavel.client.VenueRestore;
import io.gavel.events.EventSource;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.monitoring.Meters;
import io.gavel.schema.Role;
import io.gavel.trading.keys.Keys;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Coverage;
import io.gavel.trading.records.Records;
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
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Logs on to a venue, follows its events into the records, and builds the {@link TradingService} on both. */
final class VenueSession implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(VenueSession.class.getName());
    private static final long START_SECONDS = 60;

    // Null where the venue is a cluster.
    private final EmbeddedVenue embedded;
    private GavelClient client;
    private VenueLink link;
    private Listings listings;
    private Keys keys;
    private FeedDriver driver;
    private Records records;
    private NamedConsumer consumer;
    private Subscriptions subscriptions;
    // Null until the start has made the parts above.
    private volatile TradingService service;

    /**
     * Logs on, reads the keys, and begins to follow the venue.
     *
     * @throws IOException    where the directory can't be used.
     * @throws GavelException where the venue does not let the service in, or does not answer.
     */
    VenueSession(final ClientGateway.Settings settings) throws IOException
    {
        embedded = settings.embedded;
        try
        {
            logOn(settings);
            listings = new Listings(client, settings.patience, embedded == null,
                embedded == null ? settings.clock : embedded.clock());
            keys = new Keys(client, settings.masterKey, settings.clock);
            if (embedded == null)
            {
                followNodes(settings);
            }
            else
            {
                openRecords(settings, embedded.events());
                embedded.events().wakes(records.sleeper());
            }
            subscriptions = new Subscriptions(link, records, keys);
            final Lookups lookups = new Lookups(link, records);
            service = new TradingService(
                new Trading(link, listings, lookups, subscriptions), lookups, subscriptions, listings, keys);
            records.expectEpoch(link.epochs().current());
            atStart(keys.refreshAll());
            if (keys.isMasterKeyWrong() && !settings.acceptsUnopenedKeys)
            {
                throw new GavelException("the master key opens none of the venue's " + keys.unopened() + " HMAC " +
                    "keys: give the one that they were sealed for. If it is lost, start with --accept-unopened-keys");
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
        final Members members = Members.parse(settings.logon.members());
        final ArchiveCredentials credentials = settings.logon.archiveCredentials();
        driver = new FeedDriver(DriverDirectory.create(), "gavel-client-gateway");
        openRecords(settings, (from, listener) -> (settings.replaysAll && from.eventSeq() == 0 ?
            Projection.Stream.of(driver.aeron(), members, credentials) :
            Projection.Stream.of(driver.aeron(), members, credentials, settings.replayMaxBytes)).apply(from, listener));
        driver.feeds(records.sleeper());
        consumer = NamedConsumer.ofEvents(driver.aeron(), members, credentials,
            ConsumerPlace.nameOf(settings.consumer, "client-gateway", settings.directory), records::position);
    }

    private void openRecords(final ClientGateway.Settings settings, final EventSource events) throws IOException
    {
        final Retention kept = new Retention(settings.recordsDays, settings.recordsBytes);
        final Coverage coverage = new Coverage(settings.serves, settings.forgetsOthers);
        records = settings.recordsUrl == null ?
            Records.launch(settings.directory, kept, coverage, listings::instrument, listings::asset, events) :
            Records.launch(settings.recordsUrl, kept, coverage, listings::instrument, listings::asset, events);
    }

    private void logOn(final ClientGateway.Settings settings) throws IOException
    {
        Files.createDirectories(settings.directory);
        if (embedded == null)
        {
            // What a killed process had not sent is dropped: another gateway may have said that it was not placed.
            settings.logon.journal(settings.directory.resolve("journal")).recovery(Recovery.WITHDRAW);
        }
        client = GavelClient.connect(settings.logon
            .backPressure(BackPressure.FAIL)
            .restoreListener(this::onRestore)
            .recoveredCommandListener(command -> LOGGER.log(System.Logger.Level.INFO, "under way at the last end: " +
                command.kind() + " " + command.clOrdId() + ", " + command.outcome())));
        link = new VenueLink(client, settings.patience, settings.clock, embedded == null ? null : embedded::onAnswer,
            this::onEpoch);
        final Identity self = atStart(link.self());
        if (self.role() != Role.GATEWAY)
        {
            throw new GavelException(self.name() + " has the role " + self.role() + ", expected GATEWAY: add one " +
                "by ./gavel participant add NAME --role GATEWAY, and name it by --participant");
        }
    }

    private static <T> T atStart(final CompletableFuture<T> answer)
    {
        try
        {
            return answer.orTimeout(START_SECONDS, TimeUnit.SECONDS).join();
        }
        catch (final CompletionException e)
        {
            throw new GavelException("the venue does not answer: start again once it does", e.getCause());
        }
    }

    private void onRestore(final VenueRestore restore)
    {
        LOGGER.log(System.Logger.Level.WARNING, "the venue was restored: all behind event " + restore.keptEventSeq() +
            " is lost, with " + restore.lostReports() + " of this gateway's reports");
        if (service != null)
        {
            records.expectEpoch(restore.epoch());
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

    /** Whether the venue answers within a second, and the records have all its events by then. */
    boolean isReady()
    {
        return service.lookups().read(reader -> true).exceptionally(failure -> false)
            .completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
    }

    CompletionStage<UnknownFormatException> refusal()
    {
        return records.refusal();
    }

    void register(final Meters meters)
    {
        meters.gauge("gavel_trading_unanswered", "Commands that wait for the venue.", link::unansweredCount);
        records.register(meters);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(consumer, keys, client, subscriptions, records, driver);
    }
}
