package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.IdentityChecks;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.funding.Fields;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.table.RowTable;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.IdentityCheckedEncoder;
import io.gavel.schema.OnboardTraderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportIdentityCheckDecoder;
import io.gavel.schema.Role;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.NONE;

/** The commands of the operator's sign-up service. It reaches only traders that were added by such a service. */
final class OnboardingCommands
{
    private static final int ITERATIONS = 4_096;
    private static final int TRADER_BYTES =
        Table.PARTICIPANT_BYTES + Table.VOLUMES_BYTES + Table.ACCOUNT_BYTES + Table.API_KEY_BYTES;

    private final CommandContext context;
    private final NewIds newIds;
    private final Venue venue;
    private final Participants participants;
    private final ParticipantCommands access;
    private final KeyCommands keys;
    private final AccountCommands accountCommands;

    OnboardingCommands(final CommandContext context, final ParticipantCommands access, final KeyCommands keys,
        final AccountCommands accountCommands)
    {
        this.context = context;
        this.access = access;
        this.keys = keys;
        this.accountCommands = accountCommands;
        venue = context.venue;
        participants = venue.participants();
        newIds = new NewIds(context);
    }

    /** Emits AdminReport, ParticipantAdded, AccountAdded, AccountStatusChanged and ApiKeyAdded. */
    void onOnboard(final OnboardTraderDecoder command)
    {
        final boolean isRepeat =
            venue.behaviour().has(Feature.EXIT_RESERVE) && participants.hasNameLike(command.name());
        if (!isRepeat && !context.hasRoomFor(Table.REFERENCE_DATA, TRADER_BYTES))
        {
            context.answer(0, RejectReason.TOO_MANY);
            return;
        }
        final String name = command.name();
        final int participantId = newIds.next(participants.ids());
        final ApiKeys.ApiKey key = ApiKeys.ApiKey.of(command.keyId(), participantId, command.buffer(),
            command.offset() + OnboardTraderDecoder.kindEncodingOffset(), 1 == command.mayWithdraw());
        if (!Participants.isName(command.buffer(), command.offset() + OnboardTraderDecoder.nameEncodingOffset()))
        {
            context.answer(0, RejectReason.INVALID_NAME);
            return;
        }
        if (participants.hasNameLike(name))
        {
            answerRepeat(participants.named(name), key);
            return;
        }
        final RejectReason form =
            keys.checkNew(key, command.buffer(), command.offset() + OnboardTraderDecoder.keyIdEncodingOffset());
        final boolean hasRoom = venue.mayAdd(Role.TRADER) && venue.accounts().count() < venue.accountsMax() &&
            participants.apiKeys().hasRoomFor(key.participantId(), venue.behaviour());
        final RejectReason reason = NONE != form ? form :
            keys.hasExpired(key) ? RejectReason.INVALID_EXPIRE_TIME : hasRoom ? NONE : RejectReason.TOO_MANY;
        if (context.answer(RowTable.key(participantId, newIds.next(venue.accounts().ids())), reason))
        {
            // No password has a stored key of zeros.
            final ParticipantCredential credential = new ParticipantCredential(key.participantId(), name, ITERATIONS,
                new byte[Participants.SALT_LENGTH], new byte[Participants.KEY_LENGTH],
                new byte[Participants.KEY_LENGTH]);
            command.getSalt(credential.salt(), 0, Participants.SALT_LENGTH);
            command.getServerKey(credential.serverKey(), 0, Participants.KEY_LENGTH);
            final Participant trader = access.add(credential, Role.TRADER, Participant.NOBODY);
            trader.access(trader.access().onboarded());
            accountCommands.addAccount(trader, AccountStatus.PENDING);
            keys.add(key);
        }
    }

    // A repeat never adds a key, or the service could take over a customer who has money by now.
    private void answerRepeat(final Participant trader, final ApiKeys.ApiKey key)
    {
        final ApiKeys.ApiKey first = participants.apiKeys().get(key.keyId());
        context.markRepeat();
        if (!isOnboarded(trader))
        {
            context.answer(0, RejectReason.DUPLICATE_NAME);
            return;
        }
        final boolean isSame = null != first && first.participantId() == trader.participantId() && first.isLike(key);
        context.answer(RowTable.key(trader.participantId(), trader.accountIds().getInt(0)),
            isSame ? NONE : RejectReason.REQUEST_KEY_REUSED);
    }

    private static boolean isOnboarded(final Participant participant)
    {
        return null != participant && participant.isOnboarded() && Role.TRADER == participant.role();
    }

    /**
     * Emits AdminReport and IdentityChecked, and what SetAccountStatus does where the status is another. An outdated
     * repeat gets only the report, whose resultId is the status that the account keeps.
     */
    void onIdentityCheck(final ReportIdentityCheckDecoder command)
    {
        final AccountStatus status = CommandContext.known(AccountStatus.values(), command.statusRaw());
        final int accountId = (int)command.accountId();
        final Accounts accounts = venue.accounts();
        final boolean isReachable = accounts.exists(command.accountId()) &&
            (context.isCopy() || isOnboarded(participants.get(accounts.participantId(accountId))));
        final AccountStatus before = isReachable ? accounts.status(accountId) : AccountStatus.NULL_VAL;
        final RejectReason reason = isReachable ? checkResult(command, before, status) : RejectReason.UNKNOWN_ACCOUNT;
        if (NONE == reason)
        {
            takeCheck(accountId, status, command.reference());
        }
        else
        {
            context.answer(0, reason);
        }
    }

    private static RejectReason checkResult(
        final ReportIdentityCheckDecoder command, final AccountStatus before, final AccountStatus status)
    {
        if (AccountStatus.CLOSED == before)
        {
            return RejectReason.ACCOUNT_CLOSED;
        }
        // Staff or a debt may have caused a suspension, so only staff ends one.
        final boolean endsSuspension = AccountStatus.SUSPENDED == before && status != before;
        if (AccountStatus.NULL_VAL == status || AccountStatus.CLOSED == status || endsSuspension)
        {
            return RejectReason.INVALID_STATUS;
        }
        final boolean isText = Fields.isText(command, ReportIdentityCheckDecoder.referenceEncodingOffset(),
            ReportIdentityCheckDecoder.referenceLength());
        return isText && command.reference().indexOf('@') < 0 ? NONE : RejectReason.INVALID_REFERENCE;
    }

    private void takeCheck(final int accountId, final AccountStatus status, final String reference)
    {
        final Accounts accounts = venue.accounts();
        final AccountStatus before = accounts.status(accountId);
        final IdentityChecks checks = accounts.identityChecks();
        final IdentityChecks.Report report = IdentityChecks.Report.of(reference, status);
        if (!context.isCopy() && checks.isOutdated(accountId, report))
        {
            context.markRepeat();
            context.answer(before.value(), NONE);
            return;
        }
        final boolean isKept = venue.behaviour().has(Feature.REMEMBERED_CHECKS) && 0 == venue.shards().ownId;
        final boolean suspends = AccountStatus.SUSPENDED == status && status != before;
        final boolean withdraws = AccountStatus.VERIFIED == before && status != before &&
            venue.behaviour().has(Feature.DEBTS_AND_CHECKS_WHEN_FULL);
        final boolean needsRoom = isKept && !suspends && !withdraws && !checks.isKnown(accountId, report);
        final boolean hasRoom = !needsRoom || context.hasRoomFor(Table.REFERENCE_DATA, Table.IDENTITY_CHECK_BYTES);
        final boolean letsOut = AccountStatus.VERIFIED == status && status != before;
        if (context.answer(0, hasRoom || letsOut && context.reserve.coversExit() ? NONE : RejectReason.TOO_MANY))
        {
            if (isKept)
            {
                checks.onReport(accountId, report);
            }
            context.events.begin(new IdentityCheckedEncoder()).accountId(accountId)
                .participantId(accounts.participantId(accountId)).status(status).reference(reference);
            if (status != before)
            {
                accountCommands.changeStatus(accountId, status);
            }
        }
    }
}
