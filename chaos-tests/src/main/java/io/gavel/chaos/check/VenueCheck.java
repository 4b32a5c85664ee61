package io.gavel.chaos.check;

import io.gavel.chaos.load.FixTrader;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.load.HttpTrader;
import io.gavel.chaos.load.Journal;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.itch.receiver.ItchBooks;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.watch.StateHash;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Members;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.UNRESOLVED;

/**
 * Checks a venue at rest, again and again over its life: each time only what came since is read, so that a check costs
 * what the round before it did, and the model that the events make is carried on.
 */
public final class VenueCheck implements AutoCloseable
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long STILL_MS = 1_000;

    private final LocalVenue venue;
    private final TradingLoad load;
    private final NodeRecordings recordings;
    private final Witness witness;
    private final GatewayReports gatewayReports = new GatewayReports();
    // A venue without shards has one.
    private final List<Shard> shards = new ArrayList<>();

    /** What has been read of one cluster. */
    private final class Shard
    {
        private final int id;
        private final StreamModel model;
        private final ToldEvents.Reader history;
        // It is the same on all nodes, also on one that has joined since.
        private Checkpoint checkpoint = Checkpoint.BEGINNING;

        Shard(final int id)
        {
            this.id = id;
            model = new StreamModel(id, gatewayReports);
            history = witness.history(id);
        }

        LocalVenue cluster()
        {
            return id == 0 ? venue : venue.shard(id);
        }

        GavelClient of(final GavelClient client)
        {
            return load.usesAllShards() ? client.shard(id) : client;
        }

        void count(final Violations found, final Violations all)
        {
            all.addAll(found, shards.size() == 1 ? "" : "shard " + id + ": ");
        }
    }

    /** A check that has seen nothing yet. */
    public VenueCheck(final LocalVenue venue, final TradingLoad load, final Path directory)
    {
        this.venue = venue;
        this.load = load;
        recordings = new NodeRecordings(directory, venue.follower());
        witness = new Witness(venue);
        shards.add(new Shard(0));
    }

    /** Once it is started, each check also counts the events that were told and then lost. */
    public Witness witness()
    {
        return witness;
    }

    /** Shows the watcher each ExecutionReport of shard 0 that a check reads from now on. */
    public void watchReports(final Consumer<ExecutionReportDecoder> watcher)
    {
        shards.getFirst().model.watchReports(watcher);
    }

    /**
     * What a check found.
     *
     * @param violations empty where all is well.
     * @param commands   on orders that were executed since the last check.
     * @param orders     that were accepted since the beginning.
     */
    public record Result(
        Violations violations, long commands, long events, long orders, long trades, long eventSeq, String stateHash)
    {
        /** This check and the next as one. */
        public Result followedBy(final Result next)
        {
            final Violations both = new Violations();
            both.addAll(violations);
            both.addAll(next.violations);
            return new Result(both, commands + next.commands, events + next.events, next.orders, next.trades,
                next.eventSeq, next.stateHash);
        }
    }

    /**
     * Brings the load to rest and checks everything. All nodes and the gateway have to be up, and so does a courier.
     */
    public Result check() throws Exception
    {
        final Violations violations = new Violations();
        rest(violations);
        final long eventsBefore = sum(shard -> shard.checkpoint.eventSeq());
        // Shard 0 is the last, as it has to give the other shards' events their places.
        for (int id = shards.size() - 1; id > 0; id--)
        {
            read(shards.get(id), violations);
            VenueOptions.await(load.operator().shards().merge(id));
        }
        final String hash = read(shards.get(0), violations);
        final long commands =
            sum(shard -> shard.model.answers().logs().values().stream().mapToLong(log -> log.executed().size()).sum());
        checkJournals(load.takeJournals(), violations);
        checkGatewayTraders(violations);
        for (final Shard shard : shards)
        {
            shard.count(checkState(shard), violations);
        }
        if (shards.size() > 1)
        {
            new FundsCheck(load.operator(), shards.stream().map(shard -> shard.model.ledger()).toList(), violations)
                .check();
        }
        // Like the traders' lists, the history is read whole each time. That is too much for the drills of hours.
        else if (venue.isGatewayAlive() && venue.hasClientGateway())
        {
            HistoryCheck.check(venue.gatewayUri(), load.operator().instruments(),
                eventSeq(), shards.get(0).model.trades().matchIds(), violations);
        }
        violations.addAll(witness.takeLost());
        return new Result(violations, commands, sum(shard -> shard.checkpoint.eventSeq()) - eventsBefore,
            sum(shard -> shard.model.orders().orders()), sum(shard -> shard.model.trades().trades()), eventSeq(), hash);
    }

    private long sum(final ToLongFunction<Shard> figure)
    {
        return shards.stream().mapToLong(figure).sum();
    }

    private void rest(final Violations violations) throws InterruptedException
    {
        if (!load.rest(TIMEOUT))
        {
            violations.add(UNRESOLVED, load.unanswered() + " commands have no answer " + TIMEOUT.toSeconds() +
                " s after the brokers stopped sending");
        }
        if (venue.hasClientGateway() && venue.clientGateway().hasFix())
        {
            awaitStill();
        }
        while (shards.size() < load.shardCount())
        {
            shards.add(new Shard(shards.size()));
        }
        violations.check(shards.size() == 1 || FundsCheck.awaitRest(load.operator().shards(), TIMEOUT), UNRESOLVED,
            "a transfer, a copy or a move has not ended " + TIMEOUT.toSeconds() + " s after the load");
    }

    /** A gateway saves a FIX session a moment after its last message, and that is an event too. */
    private void awaitStill() throws InterruptedException
    {
        final AtomicLong newest = new AtomicLong(-1);
        new Patience(TIMEOUT, STILL_MS).await(() ->
        {
            final long eventSeq = VenueStatus.ask(venue.members(), null).answers().stream()
                .mapToLong(NodeStatus::eventSeq).max().orElse(0);
            return eventSeq == newest.getAndSet(eventSeq);
        });
    }

    /** Compares the nodes of a shard, and carries its model on. Gives its state hash. */
    private String read(final Shard shard, final Violations all) throws Exception
    {
        final Violations violations = new Violations();
        final StateHash hash = hash(shard);
        violations.check(hash.areEqual(), DIVERGED, hash.line());
        final long eventSeq = hash.eventSeq() + 1;
        final List<Long> reached =
            hash.status().nodes().stream().map(node -> node.map(NodeStatus::eventSeq).orElse(-1L)).toList();
        violations.check(reached.stream().allMatch(seq -> seq == eventSeq), DIVERGED,
            "nodes are not at event " + eventSeq + ": " + reached);

        witness.awaitEvent(shard.id, eventSeq);
        readRecordings(shard, eventSeq, violations);
        shard.model.conclude();
        violations.check(shard.model.lastStateHash() == Long.parseUnsignedLong(hash.hash(), 16), DIVERGED,
            "the last StateHashed event is " +
            Long.toHexString(shard.model.lastStateHash()) + ", the nodes say " + hash.hash());
        shard.count(violations, all);
        return hash.hash();
    }

    private void checkGatewayTraders(final Violations violations) throws InterruptedException
    {
        gatewayReports.conclude(violations);
        for (final GatewayTrader trader : load.gatewayTraders())
        {
            if (trader instanceof HttpTrader http)
            {
                final HttpJournalCheck check = gatewayReports.httpTrader(trader.participantId());
                check.check(http.journal(check.lastEventSeq()), violations);
            }
            else
            {
                final FixJournalCheck check = gatewayReports.fixTrader(trader.participantId());
                check.check(((FixTrader)trader).journal(check.lastEventSeq()), violations);
            }
        }
    }

    private Violations checkState(final Shard shard) throws Exception
    {
        final Violations violations = shard.model.takeViolations();
        final AccountCheck accounts = new AccountCheck(shard.model, violations);
        accounts.checkAccounts(shard.of(load.operator()));
        for (final GavelClient broker : load.brokerClients())
        {
            accounts.checkOpenOrders(shard.of(broker));
        }
        if (shard.cluster().isGatewayAlive())
        {
            new GatewayCheck(shard.model, violations).check(shard.cluster().gatewayUri(), shard.checkpoint.eventSeq());
        }
        return violations;
    }

    /** How often a shard has refused an order or a change of one for a reason, up to the newest check. */
    public long rejections(final int shardId, final RejectReason reason)
    {
        return shards.get(shardId).model.rejections(reason);
    }

    /** How often a shard has made a debt, up to the newest check. */
    public long loans(final int shardId)
    {
        return shards.get(shardId).model.ledger().loans();
    }

    /** By trader of the client gateway: how many orders, trades and cancels it has had up to the newest check. */
    public Map<Integer, Integer> gatewayReportCounts()
    {
        return gatewayReports.counts();
    }

    /**
     * Holds a book that a reader of market data has against the one that the events of the newest check leave.
     *
     * @param book as {@code ./gavel book} shows it.
     */
    public void checkLevels(final JsonNode book, final Violations violations)
    {
        new GatewayCheck(shards.get(0).model, violations).checkLevels(book);
    }

    /** Holds an ITCH receiver's books, order by order, against those that the events of the newest check leave. */
    public void checkOrders(final String receiver, final ItchBooks books, final Violations violations)
    {
        ItchCheck.check(receiver, books, shards.get(0).model.books(), violations);
    }

    /** Up to where the newest check has read: an event's sequence, 0 before the first check. */
    public long eventSeq()
    {
        return eventSeq(0);
    }

    /** The same of any shard. */
    public long eventSeq(final int shardId)
    {
        return shardId < shards.size() ? shards.get(shardId).checkpoint.eventSeq() : 0;
    }

    private StateHash hash(final Shard shard) throws Exception
    {
        final AdminReport report =
            shard.of(load.operator()).operator().because("drill").hashState()
            .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (report.isRejected())
        {
            throw new IllegalStateException("the venue refused to hash its state: " + report.rejectReason());
        }
        return StateHash.await(shard.cluster().members(), report, TIMEOUT);
    }

    // The first node's events make the model; the other nodes must have the same bytes, whatever they are.
    private void readRecordings(final Shard shard, final long eventSeq, final Violations violations)
    {
        final Checkpoint from = shard.checkpoint;
        EventHashes first = null;
        for (final Members.Node node : shard.cluster().members().nodes())
        {
            final EventHashes hashes = new EventHashes(from.eventSeq() + 1);
            final boolean isModel = first == null;
            shard.checkpoint = recordings.read(node, from, eventSeq,
                (templateId, buffer, offset, length, seq) ->
                {
                    hashes.add(buffer, offset, length, seq);
                    if (isModel)
                    {
                        shard.history.onEvent(templateId, buffer, offset, length, seq);
                    shard.model.onEvent(templateId, buffer, offset);
                    }
                });
            first = isModel ? hashes : first;
            final long difference = first.firstDifference(hashes);
            violations.check(difference < 0, DIVERGED, "node " + node.nodeId() + " recorded event " + difference +
                " otherwise than node 0");
        }
    }

    private void checkJournals(final List<Journal.Pages> journals, final Violations violations)
    {
        final JournalCheck check = new JournalCheck(violations);
        final List<AnswerLog.Connection> known = new ArrayList<>();
        for (final Journal.Pages pages : journals)
        {
            final AnswerLog.Connection connection =
                new AnswerLog.Connection(pages.journal().participantId(), pages.journal().connectionId());
            known.add(connection);
            check.check(pages, shards.stream().map(shard -> shard.model.answers().log(connection)).toList());
        }
        for (final Shard shard : shards)
        {
            shard.model.answers().logs().forEach((connection, log) -> violations.check(
                known.contains(connection) || log.executed().isEmpty() || isGateway(connection) ||
                load.selfChecking().contains(connection.participantId()), DIVERGED, connection + ": " +
                log.executed().size() + " commands were executed, and no broker of the drill has this connection"));
            shard.model.answers().forget();
            shard.model.orders().forget();
        }
    }

    private boolean isGateway(final AnswerLog.Connection connection)
    {
        return venue.hasClientGateway() && connection.participantId() == venue.clientGateway().participantId();
    }

    /** Ends the reading of recordings. */
    @Override
    public void close()
    {
        witness.close();
        recordings.close();
    }
}
