package io.gavel.ops.action;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.LedgerDesk;
import io.gavel.ops.action.Change.Actor;
import io.gavel.ops.action.Change.Outcome;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The ways to end what an account owes of an asset, on all shards. Each uses the trader's own money first. */
public record DebtChanges(long accountId, String symbol)
{
    private static final List<String> FORGIVING = List.of("What the trader has available pays it first.",
        "The debt then no longer holds back his open withdrawals, so decline those first. This can't be undone.");

    /** It fails where some of the debt is left. */
    public Change settle()
    {
        return new Change(debt() + " will be paid from what its trader has available.", List.of(), this::settle);
    }

    public Change payFrom(final long payerId)
    {
        if (payerId <= 0 || payerId == accountId)
        {
            throw new IllegalArgumentException("account " + payerId + " can't pay: expected somebody else's account");
        }
        return new Change(debt() + " will be paid by account " + payerId + ".", FORGIVING, actor ->
            forgive(actor, "was paid by account " + payerId, ledger -> ledger.payDebt(accountId, symbol, payerId)));
    }

    public Change writeOff()
    {
        return new Change(debt() + " will be written off, and the venue must bring that much to the custodian.",
            FORGIVING, actor -> forgive(actor, "was written off", ledger -> ledger.writeOffDebt(accountId, symbol)));
    }

    /** It needs only shard 0. */
    public Change endHold()
    {
        final String hold = "hold of account " + accountId + " in " + symbol;
        return new Change("The " + hold + " will end, although its payment is not booked.", List.of(), actor ->
        {
            actor.answers().resultOf(actor.operator().ledger().endHold(accountId, symbol));
            return new Outcome(document(true), "the " + hold + " has ended");
        });
    }

    private String debt()
    {
        return "The debt of account " + accountId + " in " + symbol;
    }

    private Outcome settle(final Actor actor) throws InterruptedException
    {
        final boolean hasOwed = collect(actor);
        final BigDecimal left = owed(actor.client());
        if (left.signum() > 0)
        {
            throw new CommandFailure("account " + accountId + " still owes " + left.toPlainString() + " " + symbol +
                ": deposit that or cancel its orders, " +
                (actor.client().isSharded() ? "see that a courier runs, " : "") + "and settle again");
        }
        return new Outcome(document(hasOwed),
            "account " + accountId + (hasOwed ? " has paid its debt in " : " owes no ") + symbol);
    }

    private Outcome forgive(final Actor actor, final String how,
        final Function<LedgerDesk, CompletableFuture<AdminReport>> command) throws InterruptedException
    {
        collect(actor);
        final BigDecimal left = owed(actor.client());
        final boolean hasEnded = onEachShard(actor, command, RejectReason.ALREADY_SO);
        return new Outcome(document(hasEnded).put("amount", left.toPlainString()), hasEnded ?
            "the debt of " + left.toPlainString() + " " + symbol + " on account " + accountId + " " + how :
            "account " + accountId + " owes no " + symbol);
    }

    private ObjectNode document(final boolean isSettled)
    {
        return Output.object().put("accountId", accountId).put("asset", symbol).put("settled", isSettled);
    }

    /** Gives whether the venue has taken a payment, now or before. */
    private boolean collect(final Actor actor) throws InterruptedException
    {
        final GavelClient client = actor.client();
        if (client.isSharded())
        {
            ShardCalls.requireAll(client);
        }
        boolean hasPaid = false;
        for (final long id : payingAccounts(client))
        {
            hasPaid |= onEachShard(actor, ledger -> ledger.settleDebt(id, symbol),
                RejectReason.ALREADY_SO, RejectReason.INSUFFICIENT_BALANCE, RejectReason.TRADER_IN_DEBT);
        }
        return hasPaid;
    }

    // One command covers all accounts of a trader, but fetches only the named one's funds from other shards.
    private List<Long> payingAccounts(final GavelClient client) throws InterruptedException
    {
        final List<Long> ids = new ArrayList<>(List.of(accountId));
        if (client.isSharded())
        {
            final int ownerId = VenueOptions.await(client.account(accountId)).participantId();
            VenueOptions.await(client.directory().accountsOf(ownerId)).stream()
                .filter(each -> each.accountId() != accountId)
                .forEach(each -> ids.add(each.accountId()));
        }
        return ids;
    }

    /** Gives whether any shard has accepted the command. A refusal that is not expected is a failure. */
    private static boolean onEachShard(final Actor actor,
        final Function<LedgerDesk, CompletableFuture<AdminReport>> command, final RejectReason... expected)
        throws InterruptedException
    {
        boolean isAccepted = false;
        for (int id = 0; id < shardCount(actor.client()); id++)
        {
            final CompletableFuture<AdminReport> answer =
                command.apply(actor.client().shard(id).operator().because(actor.operator().why()).ledger());
            if (!List.of(expected).contains(VenueOptions.await(answer).rejectReason()))
            {
                actor.answers().resultOf(answer);
                isAccepted = true;
            }
        }
        return isAccepted;
    }

    private static int shardCount(final GavelClient client)
    {
        return client.isSharded() ? client.shards().placement().map().count() : 1;
    }

    private BigDecimal owed(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.account(accountId)).balance(symbol).debt();
    }
}
