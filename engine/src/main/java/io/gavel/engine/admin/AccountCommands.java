package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.EmptyBalances;
import io.gavel.engine.shard.ClosedAccounts;
import io.gavel.engine.shard.Filling;
import io.gavel.schema.*;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.*;

/** Opens accounts, and sets their status. */
final class AccountCommands
{
    private final CommandContext context;
    private final NewIds newIds;
    private final Venue venue;
    private final EventEncoder events;
    private final MassCancels massCancels;

    AccountCommands(final CommandContext context, final MassCancels massCancels)
    {
        this.context = context;
        this.massCancels = massCancels;
        venue = context.venue;
        events = context.events;
        newIds = new NewIds(context);
    }

    /** Emits AdminReport and AccountAdded, and AccountStatusChanged where it may not trade yet. */
    void onAddAccount(final AddAccountDecoder command)
    {
        final Accounts accounts = venue.accounts();
        final Participant owner = venue.participants().get(command.participantId());
        final AccountStatus status = CommandContext.NULL_RAW == command.statusRaw() ? AccountStatus.VERIFIED :
            CommandContext.known(AccountStatus.values(), command.statusRaw());
        final RejectReason reason =
            !context.hasRoomFor(Table.REFERENCE_DATA, Table.ACCOUNT_BYTES) ? TOO_MANY :
            null == owner ? UNKNOWN_PARTICIPANT :
            accounts.count() >= venue.accountsMax() ? TOO_MANY :
            AccountStatus.NULL_VAL == status ||
                !context.isCopy() && AccountStatus.PENDING != status && AccountStatus.VERIFIED != status ?
                INVALID_STATUS : NONE;
        if (context.answer(newIds.next(accounts.ids()), reason))
        {
            addAccount(owner, status);
        }
    }

    /** Emits AccountAdded, and AccountStatusChanged where it may not trade yet. */
    void addAccount(final Participant owner, final AccountStatus status)
    {
        newIds.prepare(venue.accounts().ids());
        final int accountId = venue.accounts().add(owner.participantId(), status);
        owner.addAccount(accountId);
        events.begin(new AccountAddedEncoder()).accountId(accountId).participantId(owner.participantId());
        if (AccountStatus.VERIFIED != status)
        {
            events.accountStatusChanged(accountId, owner.participantId(), status);
        }
    }

    /** Emits AdminReport, AccountStatusChanged, and what is cancelled where the account may trade no more. */
    void onSetAccountStatus(final SetAccountStatusDecoder command)
    {
        final int accountId = (int)command.accountId();
        final AccountStatus status = CommandContext.known(AccountStatus.values(), command.statusRaw());
        final RejectReason reason = checkStatus(command.accountId(), status);
        if (context.answer(0, reason))
        {
            setStatus(accountId, status);
            new ClosedAccounts(venue).check(accountId, events);
        }
    }

    private RejectReason checkStatus(final long accountId, final AccountStatus status)
    {
        if (!venue.accounts().exists(accountId))
        {
            return UNKNOWN_ACCOUNT;
        }
        if (AccountStatus.NULL_VAL == status)
        {
            return INVALID_STATUS;
        }
        final AccountStatus before = venue.accounts().status((int)accountId);
        final boolean mayReopen = context.isCopy() && venue.behaviour().has(Feature.REOPENED_ACCOUNTS);
        if (AccountStatus.CLOSED == before && !mayReopen)
        {
            return ACCOUNT_CLOSED;
        }
        if (status == before)
        {
            return ALREADY_SO;
        }
        return AccountStatus.CLOSED == status && !context.isCopy() ? checkClosing((int)accountId) : NONE;
    }

    private RejectReason checkClosing(final int accountId)
    {
        if (!venue.accounts().isEmpty(accountId) || accountId == venue.fees().accountId())
        {
            return ACCOUNT_NOT_EMPTY;
        }
        if (venue.behaviour().has(Feature.FUNDING) && venue.accounts().hasDebt(accountId))
        {
            return ACCOUNT_NOT_EMPTY;
        }
        // Only a client of all shards can have seen that it is empty everywhere.
        return venue.shards().isSharded() && !venue.shards().usesAllShards(context.connection()) ? WRONG_SHARD : NONE;
    }

    /** As {@link #changeStatus}, for a decision that no earlier identity check may undo. */
    void setStatus(final int accountId, final AccountStatus status)
    {
        venue.accounts().identityChecks().onDecision(accountId);
        changeStatus(accountId, status);
        if (AccountStatus.CLOSED == status && venue.behaviour().has(Feature.MANY_CUSTOMERS))
        {
            // With shards a close may be taken back.
            if (!venue.shards().isSharded())
            {
                venue.accounts().identityChecks().forget(accountId);
            }
            EmptyBalances.free(venue, accountId, Ledger.NIL);
        }
    }

    /** Emits AccountStatusChanged, and what is cancelled where the account may trade no more. */
    void changeStatus(final int accountId, final AccountStatus status)
    {
        final Accounts accounts = venue.accounts();
        new Filling(venue).beforeStatus(accountId);
        accounts.status(accountId, status);
        events.accountStatusChanged(accountId, accounts.participantId(accountId), status);
        if (AccountStatus.VERIFIED != status)
        {
            massCancels.beginOrRemember(accounts.openOrders(accountId) > 0,
                new MassCancel().account(accountId).because(ExecType.CANCELED, CancelReason.ACCOUNT_STATUS));
        }
    }
}
