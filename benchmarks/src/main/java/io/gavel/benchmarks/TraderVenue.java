package io.gavel.benchmarks;

import io.gavel.client.Account;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.watch.StateHash;
import io.gavel.schema.Role;
import io.gavel.venue.Members;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.function.Consumer;

import static io.gavel.ops.cli.VenueOptions.done;

/** Three node processes with one trader, who has one account with money. */
public final class TraderVenue implements AutoCloseable
{
    /** What is traded; a tick is a cent, and nobody sells. */
    public static final String SYMBOL = "BENCH";
    private static final Duration BOUND = Duration.ofSeconds(60);
    // Long: where three processes on a busy machine start slowly, that is no reason to throw the rounds before away.
    private static final Duration START_BOUND = Duration.ofSeconds(180);
    private static final String NAME = "trader";
    private static final char[] PASSWORD = "benchmark-secret".toCharArray();
    private static final BigDecimal DEPOSIT = BigDecimal.valueOf(1_000_000);

    private final String step;
    private final LocalVenue venue;
    private final GavelClient operator;
    private final long accountId;

    /** Starts the nodes, and opens the account. */
    public TraderVenue(final VenueContext context, final String step) throws IOException, InterruptedException
    {
        this.step = step;
        venue = LocalVenue.start(context.startTimeout(START_BOUND));
        try
        {
            operator = venue.connectOperator();
            final GavelOperator desk = operator.operator().because("benchmark");
            Shares.list(desk, SYMBOL, BigDecimal.valueOf(1, 2));
            accountId = done(desk.addAccount((int)done(desk.addParticipant(NAME, PASSWORD, Role.TRADER))));
            done(desk.deposit(accountId, Shares.CURRENCY, DEPOSIT));
        }
        catch (final InterruptedException | RuntimeException e)
        {
            venue.close();
            throw e;
        }
    }

    /** Logs the trader on, with what is special about the connection. */
    public GavelClient connect(final GavelClient.Context context)
    {
        return GavelClient.connect(
            context.members(venue.members().toString()).participant(NAME).password(PASSWORD).connectTimeout(BOUND));
    }

    public LocalVenue processes()
    {
        return venue;
    }

    public long accountId()
    {
        return accountId;
    }

    /** The newest leadership term: each election begins one. */
    public long newestTerm() throws InterruptedException
    {
        return status(venue.members().nodes().get(venue.awaitLeader(BOUND))).path("leadershipTermId").asLong();
    }

    private JsonNode status(final Members.Node node) throws InterruptedException
    {
        return NodeStatus.of(node).orElseThrow(
            () -> new CommandFailure(step + ": node " + node.nodeId() + " gives no status")).document();
    }

    /** Shows the status of each node. */
    public void forEachStatus(final Consumer<JsonNode> consumer) throws InterruptedException
    {
        for (final Members.Node node : venue.members().nodes())
        {
            consumer.accept(status(node));
        }
    }

    /** There is one account, which has what it was given, no order is open, and the nodes have one state. */
    public void check(final GavelClient trader) throws InterruptedException
    {
        final Account account = VenueOptions.await(trader.account(accountId));
        final Account.Balance cash = account.balance(Shares.CURRENCY);
        final int open = VenueOptions.await(trader.openOrders(0)).size();
        final int accounts = VenueOptions.await(operator.accounts()).size();
        if (cash.balance().compareTo(DEPOSIT) != 0 || cash.held().signum() != 0 || account.balances().size() != 1 ||
            open != 0 || accounts != 1)
        {
            throw new CommandFailure(step + ": expected one account with " + DEPOSIT + ", nothing held and no open " +
                "order, actual " + account + ", " + open + " open orders and " + accounts + " accounts");
        }
        final StateHash hash = StateHash.ask(operator, venue.members(), BOUND);
        if (!hash.areEqual())
        {
            throw new CommandFailure(step + ": " + hash.line());
        }
    }

    /** Ends everything. */
    @Override
    public void close()
    {
        operator.close();
        venue.close();
    }
}
