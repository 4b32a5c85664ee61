package io.gavel.chaos.load;

import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.transport.Gateways;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.schema.Role;
import io.gavel.tls.CertifiedKey;
import io.gavel.trading.fix.FixVersion;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static io.gavel.ops.cli.VenueOptions.done;

/**
 * Brokers that trade with each other through the SDK, and keep journals of what they sent and what they were told.
 * Where the venue has a client gateway, traders join them through it, and the clock measures their answers instead.
 * Where a broker is outside the venue, the clock measures its answers alone.
 */
public final class TradingLoad implements AutoCloseable
{
    /** The symbols that are traded. */
    public static final List<String> SYMBOLS = List.of("DRILL", "CHAOS");
    /** The one that drills move between shards. The other stays on shard 0. */
    public static final String MOVED = SYMBOLS.get(1);

    private static final BigDecimal CASH = new BigDecimal("1000000000");
    private static final long SHARES = 10_000_000;
    private static final int MAKER_MILLIONTHS = 100;
    private static final int TAKER_MILLIONTHS = 300;
    private static final long POLL_MS = 10;

    private final List<Broker> brokers = new ArrayList<>();
    private final List<GatewayTrader> gatewayTraders = new ArrayList<>();
    private final List<Journal> journals = new ArrayList<>();
    private final Set<Integer> selfChecking = new HashSet<>();
    private volatile Consumer<String> watcher = line ->
    {
    };
    private BrokerProcess process;
    private final FaultClock clock = new FaultClock();
    private final LocalVenue venue;
    private final long seed;
    // Of all who trade, the broker in its own process last.
    private final List<Long> accountIds = new ArrayList<>();
    private volatile GavelClient operator;
    // Null until the load uses all shards.
    private CashSweeper sweeper;
    private final long traderPauseMs;
    private final boolean hasOutsider;

    /**
     * Lists instruments, sets fees, funds brokers and connects them. They rest until {@link #trade()}.
     *
     * @param brokerCount how many, 2 or more.
     * @param directory   for the files of the last broker, which is a process of its own.
     */
    public TradingLoad(
        final LocalVenue venue,
        final int brokerCount,
        final int commandsPerSecond,
        final long seed,
        final Path directory) throws Exception
    {
        this(venue, brokerCount, commandsPerSecond, seed, directory, Clients.of(venue));
    }

    /** The same with other clients than the venue's usual ones. */
    public TradingLoad(
        final LocalVenue venue,
        final int brokerCount,
        final int commandsPerSecond,
        final long seed,
        final Path directory,
        final Clients clients) throws Exception
    {
        traderPauseMs = TimeUnit.SECONDS.toMillis(1) / clients.rateMax();
        hasOutsider = !clients.outside().isEmpty();
        this.venue = venue;
        this.seed = seed;
        operator = GavelClient.connect(operatorContext());
        final GavelOperator admin = operator.operator().because("drill");
        for (final String symbol : SYMBOLS)
        {
            Shares.list(admin, symbol, new BigDecimal("0.01"));
        }
        final int house = (int)done(admin.addParticipant("house", "house-secret".toCharArray(), Role.TRADER));
        done(admin.ledger().setFeeAccount(done(admin.addAccount(house))));
        done(admin.ledger().setFees(
            new FeeRates(GavelOperator.NO_PARTICIPANT, 0, MAKER_MILLIONTHS, TAKER_MILLIONTHS, 0)));
        for (int i = 0; i < clients.fixTraders() + clients.httpTraders(); i++)
        {
            final boolean isFix = i < clients.fixTraders();
            gatewayTraders.add(gatewayTrader(venue.clientGateway(), admin, isFix, i, seed + brokerCount + i));
        }
        for (int i = 0; i < brokerCount; i++)
        {
            final String name = "broker" + i;
            final String password = "broker-secret-" + i;
            final int participantId = (int)done(admin.addParticipant(name, password.toCharArray(), Role.TRADER));
            final long accountId = fund(admin, participantId);
            final boolean isOutside = hasOutsider && i == brokerCount - 1;
            final String members = isOutside ? venue.clientGateway().sdkAddress() : venue.clientMembers();
            final BrokerSettings settings = new BrokerSettings(name, password, members, accountId,
                Math.min(commandsPerSecond, clients.rateMax()), seed + i, SYMBOLS);
            final boolean isTimed = hasOutsider ? isOutside : gatewayTraders.isEmpty();
            journals.add(new Journal(name, participantId, 0, isTimed ? clock : new FaultClock()));
            if (i < brokerCount - 1)
            {
                brokers.add(new Broker(settings, journals.get(i), settings.context(), line -> watcher.accept(line)));
            }
            else
            {
                process = new BrokerProcess(settings, directory.toAbsolutePath(), journals.get(i));
                process.sdk(clients.brokerSdk());
                process.outside(clients.outside(), isOutside ? venue.clientGateway().certificate() : null);
                process.start();
                process.awaitUp();
            }
        }
    }

    private GavelClient.Context operatorContext()
    {
        return new GavelClient.Context().members(venue.clientMembers()).participant("operator")
            .password(venue.operatorPassword()).connectTimeout(Duration.ofSeconds(30))
            .backPressureTimeout(Duration.ofSeconds(60));
    }

    /**
     * At rest: has the operator and the brokers of this process connect anew, to all shards. From then on the cash of
     * these brokers and of the gateway's traders is moved from shard to shard while they trade. The broker in its own
     * process keeps its connection, and sees shard 0 alone unless it was told otherwise before.
     */
    public void useAllShards()
    {
        operator.close();
        operator = GavelClient.connect(operatorContext().allShards());
        for (int i = 0; i < brokers.size(); i++)
        {
            final Journal journal = journals.get(i);
            brokers.get(i).useAllShards((report, shardId) -> journal.ofShard(shardId).received(report));
        }
        gatewayTraders.forEach(GatewayTrader::useShards);
        sweeper = new CashSweeper(
            this, process.usesAllShards() ? accountIds : accountIds.subList(0, accountIds.size() - 1), seed);
    }

    /** Whether {@link #useAllShards()} was called. */
    public boolean usesAllShards()
    {
        return sweeper != null;
    }

    /** On how many shards the load trades: 1 or more. */
    public int shardCount()
    {
        return usesAllShards() ? operator.shards().placement().map().count() : 1;
    }

    /** The account of the broker that is a process of its own. */
    public long processAccountId()
    {
        return accountIds.get(accountIds.size() - 1);
    }

    /** One over HTTP; or over FIX, in the versions in turn. With TLS where the gateway has an authority. */
    private GatewayTrader gatewayTrader(
        final LocalClientGateway gateway, final GavelOperator admin, final boolean isFix, final int number,
        final long seed) throws Exception
    {
        final String name = (isFix ? "fix" : "http") + number;
        final String password = "trader-secret-" + number;
        final int participantId = (int)done(admin.addParticipant(name, password.toCharArray(), Role.TRADER));
        fund(admin, participantId);
        if (!isFix)
        {
            final NewKey key = gateway.addKey(operator, participantId);
            return new HttpTrader(name, !gateway.hasAuthority() ? new SignedHttp(gateway.url(), key) :
                new SignedHttp(gateway.url(), key, Gateways.trusting(gateway.certificate())),
                participantId, seed, clock);
        }
        gateway.addFixSession(name, participantId, password);
        final String version = FixVersion.values()[number % FixVersion.values().length].beginString();
        // The first of each version does not, as it may trade at the gateway of an older release.
        final boolean sendsNextExpected = number >= FixVersion.values().length;
        return new FixTrader(
            new FixInitiator.Logon(gateway.fixPort(), version, name, password, URI.create(gateway.url()).getHost(),
                gateway.hasAuthority() ? trustStore(gateway, name, password) : null),
            sendsNextExpected, participantId, seed, clock);
    }

    private static Path trustStore(final LocalClientGateway gateway, final String name, final String password)
        throws IOException, GeneralSecurityException
    {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("venue", CertifiedKey.certificates(gateway.certificate()).get(0));
        final Path file = gateway.data().resolveSibling(name + ".p12");
        try (OutputStream out = Files.newOutputStream(file))
        {
            store.store(out, password.toCharArray());
        }
        return file;
    }

    private long fund(final GavelOperator admin, final int participantId) throws InterruptedException
    {
        accountIds.add(fundedAccount(admin, participantId));
        return accountIds.getLast();
    }

    /** Adds an account with more cash and shares than a drill uses up. */
    static long fundedAccount(final GavelOperator admin, final int participantId) throws InterruptedException
    {
        final long accountId = done(admin.addAccount(participantId));
        done(admin.deposit(accountId, Shares.CURRENCY, CASH));
        for (final String symbol : SYMBOLS)
        {
            done(admin.deposit(accountId, symbol, BigDecimal.valueOf(SHARES)));
        }
        return accountId;
    }

    /** Who is told of changes of the brokers' connections. */
    public void watch(final Consumer<String> newWatcher)
    {
        watcher = newWatcher;
    }

    /** The operator's connection: open until this is closed. */
    public GavelClient operator()
    {
        return operator;
    }

    /** The connections of the brokers that run in this process: in no order that means anything. */
    public List<GavelClient> brokerClients()
    {
        return brokers.stream().map(Broker::client).toList();
    }

    /** Measures from a fault to the first new answer: of all brokers. */
    public FaultClock clock()
    {
        return clock;
    }

    /** Who trades through the client gateway: nobody where there is none. */
    public List<GatewayTrader> gatewayTraders()
    {
        return gatewayTraders;
    }

    /** The participants that a drill has added, and whose commands it checks itself. */
    public Set<Integer> selfChecking()
    {
        return selfChecking;
    }

    /** Of how many the clock measures the answers: 1 or more. */
    public int brokerCount()
    {
        if (hasOutsider)
        {
            return 1;
        }
        return gatewayTraders.isEmpty() ? journals.size() : gatewayTraders.size();
    }

    /** The broker that is a process of its own: alive, unless a drill killed it. */
    public BrokerProcess brokerProcess()
    {
        return process;
    }

    /** Answers so far, of all brokers: from 0. */
    public long answered()
    {
        return journals.stream().mapToLong(Journal::answers).sum();
    }

    /** Waits until each broker and each trader has had so many more answers; fails where one gets none. */
    public void awaitAnswersOfEach(final int more) throws InterruptedException
    {
        final List<Long> ofBrokers = journals.stream().map(Journal::answers).toList();
        final List<Integer> ofTraders = gatewayTraders.stream().map(GatewayTrader::answered).toList();
        for (int i = 0; i < journals.size(); i++)
        {
            final Journal journal = journals.get(i);
            final long target = ofBrokers.get(i) + more;
            new Patience(GatewayTrader.PATIENCE, POLL_MS).await(() -> journal.answers() >= target,
                () -> new IllegalStateException(journal.broker() + " got no " + more + " answers in " +
                    GatewayTrader.PATIENCE.toSeconds() + " s: " + journal.take().problems()));
        }
        for (int i = 0; i < gatewayTraders.size(); i++)
        {
            gatewayTraders.get(i).awaitAnswered(ofTraders.get(i) + more);
        }
    }

    /** Commands that were sent and have no answer: from 0. */
    public long unanswered()
    {
        return brokers.stream().mapToLong(Broker::unanswered).sum() + process.unanswered();
    }

    /** All brokers trade. */
    public void trade()
    {
        brokers.forEach(broker -> broker.trade(true));
        process.trade();
        gatewayTraders.forEach(trader -> trader.trade(traderPauseMs));
        if (usesAllShards())
        {
            sweeper.start();
        }
    }

    /** Moves no cash between the shards until {@link #trade()} is called again. The brokers go on. */
    public void stopSweepingCash() throws InterruptedException
    {
        sweeper.rest();
    }

    /** No more commands; waits until every one that was sent is answered: false where some have no answer. */
    public boolean rest(final Duration timeout) throws InterruptedException
    {
        if (usesAllShards())
        {
            sweeper.rest();
        }
        for (final GatewayTrader trader : gatewayTraders)
        {
            trader.rest();
        }
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        brokers.forEach(broker -> broker.trade(false));
        process.rest();
        boolean areAtRest = process.awaitRest(deadlineNs);
        for (final Broker broker : brokers)
        {
            areAtRest &= broker.awaitRest(deadlineNs);
        }
        return areAtRest;
    }

    /** What the journals say since the last call. To be called at rest: one for each connection. */
    public List<Journal.Pages> takeJournals()
    {
        return journals.stream().map(Journal::take).toList();
    }

    /** Ends all connections. */
    @Override
    public void close()
    {
        CloseHelper.close(process);
        CloseHelper.close(sweeper);
        brokers.forEach(Broker::close);
        gatewayTraders.forEach(GatewayTrader::close);
        operator.close();
    }
}
