package io.gavel.sandbox.crowd;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A participant of the crowd: a connection, an account, and the commands that it has decided on and not yet sent. */
final class Member
{
    private final GavelClient client;
    private final long accountId;
    private final List<Function<GavelClient, CompletableFuture<ExecutionReport>>> planned = new ArrayList<>();

    Member(final GavelClient client, final long accountId)
    {
        this.client = client;
        this.accountId = accountId;
    }

    GavelClient client()
    {
        return client;
    }

    long accountId()
    {
        return accountId;
    }

    void plan(final NewOrder order)
    {
        order.account(accountId).selfTradePrevention(SelfTradePrevention.CANCEL_RESTING, SelfTradeScope.PARTICIPANT);
        plan(each -> each.placeOrder(order));
    }

    void plan(final Function<GavelClient, CompletableFuture<ExecutionReport>> command)
    {
        planned.add(command);
    }

    /** Hands over the planned commands, in order. */
    List<Function<GavelClient, CompletableFuture<ExecutionReport>>> takePlanned()
    {
        final List<Function<GavelClient, CompletableFuture<ExecutionReport>>> commands = List.copyOf(planned);
        planned.clear();
        return commands;
    }
}
