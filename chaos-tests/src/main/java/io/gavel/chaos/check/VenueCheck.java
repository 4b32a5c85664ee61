package io.gavel.chaos.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.chaos.load.FixTrader;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.load.HttpTrader;
import io.gavel.chaos.load.Journal;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.itch.receiver.ItchBooks;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.NodeStatus;
import io.gavel.ops.watch.StateHash;
import io.gavel.venue.Members;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.UNRESOLVED;

/**
 * Checks a venue at rest, again and again over its life: each time only what came since is read, so that a check costs
 * what the round before it did, and the model that the events make is carried on.
 */
public final class VenueCheck implements AutoCloseable
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final LocalVenue venue;
    private final TradingLoad load;
    private final NodeRecordings recordings;
    private final StreamModel model = new StreamModel();
    // It is the same on all nodes, also on one that has joined since.
    private Checkpoint checkpoint = Checkpoint.BEGINNING;

    /** A check that has seen nothing yet. */
    public VenueCheck(final LocalVenue venue, final TradingLoad load, final Path directory)
    {
        this.venue = venue;
        this.load = load;
        recordings = new NodeRecordings(directory, venue.follower());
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

    /** Brings the load to rest and checks everything. All nodes and the gateway have to be up. */
    public Result check() throws Exception
    {
        final Violations violations = new Violations();
        if (!load.rest(TIMEOUT))
        {
            violations.add(UNRESOLVED, load.unanswered() + " commands have no answer " + TIMEOUT.toSeconds() +
                " s after the brokers stopped sending");
        }
        final StateHash hash = hash();
        violations.check(hash.areEqual(), DIVERGED, hash.line());
        final long eventSeq = hash.eventSeq() + 1;
        final List<Long> reached =
            hash.status().nodes().stream().map(node -> node.map(NodeStatus::eventSeq).orElse(-1L)).toList();
        violations.check(reached.stream().allMatch(seq -> seq == eventSeq), DIVERGED,
            "nodes are not at event " + eventSeq + ": " + reached);

        final long events = eventSeq - checkpoint.eventSeq();
        readRecordings(eventSeq, violations);
        model.conclude();
        violations.check(model.lastStateHash() == Long.parseUnsignedLong(hash.hash(), 16), DIVERGED,
            "the last StateHashed event is " +
            Long.toHexString(model.lastStateHash()) + ", the nodes say " + hash.hash());
        final List<Journal.Pages> journals = load.takeJournals();
        final long commands = model.answers().logs().values().stream().mapToLong(log -> log.executed().size()).sum();
        checkJournals(journals, violations);
        for (final GatewayTrader trader : load.gatewayTraders())
        {
            if (trader instanceof HttpTrader http)
            {
                final HttpJournalCheck check = model.httpTrader(trader.participantId());
                check.check(http.journal(check.lastEventSeq()), violations);
            }
            else
            {
                final FixJournalCheck check = model.fixTrader(trader.participantId());
                check.check(((FixTrader)trader).journal(check.lastEventSeq()), violations);
            }
        }
        violations.addAll(model.takeViolations());
        final AccountCheck accounts = new AccountCheck(model, violations);
        accounts.checkAccounts(load.operator());
        for (final GavelClient broker : load.brokerClients())
        {
            accounts.checkOpenOrders(broker);
        }
        if (venue.isGatewayAlive())
        {
            new GatewayCheck(model, violations).check(venue.gatewayUri(), eventSeq);
        }
        // Like the traders' lists, the history is read whole each time. That is too much for the drills of hours.
        if (venue.isGatewayAlive() && venue.hasClientGateway())
        {
            HistoryCheck.check(venue.gatewayUri(), load.operator().instruments(),
                eventSeq, model.trades().matchIds(), violations);
        }
        return new Result(violations, commands, events,
            model.orders().orders(), model.trades().trades(), eventSeq, hash.hash());
    }

    /**
     * Holds a book that a reader of market data has against the one that the events of the newest check leave.
     *
     * @param book as {@code ./gavel book} shows it.
     */
    public void checkLevels(final JsonNode book, final Violations violations)
    {
        new GatewayCheck(model, violations).checkLevels(book);
    }

    /** Holds an ITCH receiver's books, order by order, against those that the events of the newest check leave. */
    public void checkOrders(final String receiver, final ItchBooks books, final Violations violations)
    {
        ItchCheck.check(receiver, books, model.books(), violations);
    }

    /** Up to where the newest check has read: an event's sequence, 0 before the first check. */
    public long eventSeq()
    {
        return checkpoint.eventSeq();
    }

    private StateHash hash() throws Exception
    {
        final AdminReport report =
            load.operator().operator().because("drill").hashState().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        if (report.isRejected())
        {
            throw new IllegalStateException("the venue refused to hash its state: " + report.rejectReason());
        }
        return StateHash.await(venue.members(), report, TIMEOUT);
    }

    // The first node's events make the model; the other nodes must have the same bytes, whatever they are.
    private void readRecordings(final long eventSeq, final Violations violations)
    {
        final Checkpoint from = checkpoint;
        EventHashes first = null;
        for (final Members.Node node : venue.members().nodes())
        {
            final EventHashes hashes = new EventHashes(from.eventSeq() + 1);
            final boolean isModel = first == null;
            checkpoint = recordings.read(node, from, eventSeq,
                (templateId, buffer, offset, length, seq) ->
                {
                    hashes.add(buffer, offset, length, seq);
                    if (isModel)
                    {
                        model.onEvent(templateId, buffer, offset);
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
            check.check(pages, model.answers().log(connection));
        }
        if (venue.hasClientGateway())
        {
            model.answers().logs().keySet().stream()
                .filter(connection -> connection.participantId() == venue.clientGateway().participantId())
                .forEach(known::add);
        }
        model.answers().logs().forEach((connection, log) -> violations.check(
            known.contains(connection) || log.executed().isEmpty() ||
            load.selfChecking().contains(connection.participantId()), DIVERGED, connection + ": " +
            log.executed().size() + " commands were executed, and no broker of the drill has this connection"));
        model.answers().forget();
        model.orders().forget();
    }

    /** Ends the reading of recordings. */
    @Override
    public void close()
    {
        recordings.close();
    }
}
