package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetAccountStatusEncoder;
import io.gavel.venue.Feature;

/**
 * A further shard may credit an account before it hears that shard 0 has closed it. It then tells shard 0 by a sending
 * of nothing, and shard 0 takes the close back: the account is suspended instead.
 */
public record ClosedAccounts(Venue venue)
{
    // A closed debtor gets only what pays his debt.
    boolean hasMoney(final int accountId)
    {
        return isClosed(accountId) && !venue.accounts().isEmpty(accountId) && !venue.accounts().hasDebt(accountId);
    }

    // Until it is reconciled, a restored shard may show money that has left long ago.
    private boolean isClosed(final int accountId)
    {
        return venue.behaviour().has(Feature.REOPENED_ACCOUNTS) && venue.shards().isReady() &&
            AccountStatus.CLOSED == venue.accounts().status(accountId);
    }

    /** An account has got another status, or funds from another shard. */
    public void check(final int accountId, final EventEncoder events)
    {
        if (!hasMoney(accountId))
        {
            return;
        }
        if (0 == venue.shards().ownId)
        {
            reopen(accountId, events);
            return;
        }
        final Ledger ledger = venue.accounts().balances();
        for (int row = ledger.first(accountId); Ledger.NIL != row; row = ledger.next(row))
        {
            Positions.send(venue, accountId, ledger.asset(row), 0);
        }
    }

    /** On shard 0. Emits AccountStatusChanged, or gives why that has to wait. */
    RejectReason reopen(final long account, final EventEncoder events)
    {
        final Accounts accounts = venue.accounts();
        final Shards shards = venue.shards();
        final int accountId = (int)account;
        if (!accounts.exists(account) || !isClosed(accountId))
        {
            return RejectReason.NONE;
        }
        if (!shards.mayLogCopy())
        {
            return RejectReason.SHARD_NOT_READY;
        }
        accounts.identityChecks().onDecision(accountId);
        new Filling(venue).beforeStatus(accountId);
        accounts.status(accountId, AccountStatus.SUSPENDED);
        events.accountStatusChanged(accountId, accounts.participantId(accountId), AccountStatus.SUSPENDED);
        shards.copies.add(Commands.bytes(
            Commands.begin(new SetAccountStatusEncoder()).accountId(accountId).status(AccountStatus.SUSPENDED)));

        return RejectReason.NONE;
    }
}
