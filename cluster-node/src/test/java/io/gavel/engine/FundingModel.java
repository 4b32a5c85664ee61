package io.gavel.engine;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.participant.ApiKeys;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.*;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

import static io.gavel.schema.PaymentStatus.*;
import static io.gavel.schema.RejectReason.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The rules of funding and onboarding in their plainest form. Before a command it lists every rule that the command
 * breaks. The engine has to give one of these reasons, or do what the model does where there is none.
 *
 * <p>It keeps terms, destinations and payments itself, and adds a day's sums up anew each time. What older commands
 * decide, such as roles, switches and available balances, it reads from the venue.
 */
final class FundingModel
{
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final long AMOUNT_MAX = 1L << 62;
    private static final Set<PaymentStatus> UNTAKEN = Set.of(AWAITING_APPROVAL, REQUESTED);
    private static final Set<PaymentStatus> OF_CUSTODIANS = Set.of(TAKEN, COMPLETED, FAILED);
    private static final Set<PaymentStatus> RELEASED = Set.of(FAILED, CANCELED, DECLINED);

    private final Venue venue;
    private final Map<Integer, Terms> terms = new HashMap<>();
    private final Map<Integer, Integer> reconciledEpochs = new HashMap<>();
    private final Map<Place, Long> destinations = new HashMap<>();
    private final List<Row> payments = new ArrayList<>();
    private final List<Moved> movedByCustodians = new ArrayList<>();
    private final Set<String> onboarded = new HashSet<>();

    // Of the command at hand.
    private final Set<RejectReason> broken = EnumSet.noneOf(RejectReason.class);
    private final Map<Holding, Long> moves = new HashMap<>();
    private Map<Holding, Long> ownedBefore;
    // Takes the resultId; null where the command is not the model's.
    private LongConsumer effect;
    private Participant sender;
    private Participant connected;
    private long nowNs;

    private record Terms(
        int custodianId, long minimum, long fee, long dayLimit, long approvalAbove, long waitNs, long custodianLimit)
    {
    }

    private record Place(int ownerId, int assetId, String address, String tag)
    {
    }

    private record Holding(long accountId, int assetId)
    {
    }

    private record Moved(int custodianId, int assetId, long day, boolean isIn, long amount)
    {
    }

    /** A payment. A deposit has no place, and its name is its reference. */
    private static final class Row
    {
        private final Holding holding;
        private final long amount;
        private final long fee;
        private final String name;
        private final Place place;
        private long id;
        private long day;
        private PaymentStatus status = PaymentStatus.NULL_VAL;
        private int takerId = -1;
        private String reference = "";
        private boolean isBeforeSplit;
        // A withdrawal that is restated as failed has never counted for a day.
        private boolean isCounted;

        private Row(final Holding holding, final long amount, final long fee, final String name, final Place place)
        {
            this.holding = holding;
            this.amount = amount;
            this.fee = fee;
            this.name = name;
            this.place = place;
        }

        private boolean isOpen()
        {
            return PENDING == status || TAKEN == status || UNTAKEN.contains(status);
        }
    }

    FundingModel(final Venue venue)
    {
        this.venue = venue;
    }

    /** An admin command is about to be executed at a log time. */
    void before(final InboundMessage command, final Participant connectedAs, final long timeNs)
    {
        broken.clear();
        moves.clear();
        nowNs = timeNs;
        connected = connectedAs;
        sender = venue.participants().get(command.onBehalfOf(connected.participantId()));
        effect = null == sender ? null : decide(command);
        ownedBefore = null == effect ? null : owned();
    }

    private LongConsumer decide(final InboundMessage command)
    {
        return switch (command.templateId())
        {
            case SetFundingTermsDecoder.TEMPLATE_ID -> setTerms(command.decode(new SetFundingTermsDecoder()));
            case AddDestinationDecoder.TEMPLATE_ID -> add(command.decode(new AddDestinationDecoder()));
            case RemoveDestinationDecoder.TEMPLATE_ID -> remove(command.decode(new RemoveDestinationDecoder()));
            case RequestWithdrawalDecoder.TEMPLATE_ID -> request(command.decode(new RequestWithdrawalDecoder()));
            case CancelWithdrawalDecoder.TEMPLATE_ID -> cancel(command.decode(new CancelWithdrawalDecoder()));
            case DecideWithdrawalDecoder.TEMPLATE_ID -> decide(command.decode(new DecideWithdrawalDecoder()));
            case ReportWithdrawalDecoder.TEMPLATE_ID -> report(command.decode(new ReportWithdrawalDecoder()));
            case RestateWithdrawalDecoder.TEMPLATE_ID -> restate(command.decode(new RestateWithdrawalDecoder()));
            case ReportDepositDecoder.TEMPLATE_ID -> deposit(command.decode(new ReportDepositDecoder()));
            case EndReconciliationDecoder.TEMPLATE_ID -> end(command.decode(new EndReconciliationDecoder()));
            case OnboardTraderDecoder.TEMPLATE_ID -> onboard(command.decode(new OnboardTraderDecoder()));
            case ReportIdentityCheckDecoder.TEMPLATE_ID -> identify(command.decode(new ReportIdentityCheckDecoder()));
            default -> null;
        };
    }

    /** The command was answered. */
    void after(final RejectReason reason, final long resultId)
    {
        if (null == effect)
        {
            return;
        }
        if (NONE == reason)
        {
            assertEquals(Set.of(), broken, "the rules that an accepted command breaks");
            effect.accept(resultId);
        }
        else
        {
            assertTrue(broken.contains(reason), () -> "refused as " + reason + ", but it breaks " + broken);
        }
        moves.forEach((holding, delta) -> ownedBefore.merge(holding, delta, Long::sum));
        ownedBefore.values().removeIf((amount) -> 0 == amount);
        assertEquals(ownedBefore, owned(), "balances less debts");
        assertEquals(payments.size(), venue.custody().payments().count());
        payments.forEach(this::compare);
    }

    /** A split of an asset has begun. */
    void onSplit(final int assetId)
    {
        for (final Row row : payments)
        {
            assertTrue(row.holding.assetId != assetId || !row.isOpen(), "no split meets an open payment");
            row.isBeforeSplit |= row.holding.assetId == assetId;
        }
    }

    private void compare(final Row row)
    {
        final Payment there = venue.custody().payments().get(row.id);
        assertEquals(row.status, there.status());
        assertEquals(row.takerId, there.custodianId());
        assertEquals(row.reference, there.reference());
        assertEquals(row.fee, there.instruction().feeMinor());
        assertTrue(there.instruction().moves(row.holding.accountId, row.holding.assetId, row.amount));
    }

    private Map<Holding, Long> owned()
    {
        final Map<Holding, Long> owned = new HashMap<>();
        final Ledger ledger = venue.accounts().balances();
        for (int row = 0; row < ledger.rowCount(); row++)
        {
            final Holding holding = new Holding(ledger.accountId(row), ledger.asset(row));
            owned.put(holding, ledger.balance(row) - debt(holding));
        }
        owned.values().removeIf((amount) -> 0 == amount);
        return owned;
    }

    private LongConsumer setTerms(final SetFundingTermsDecoder command)
    {
        final int assetId = command.assetId();
        final Terms next = new Terms(command.custodianId(), command.minimumMinor(), command.feeMinor(),
            command.dayLimitMinor(), command.approvalAboveMinor(), command.destinationWaitNs(),
            command.custodianDayLimitMinor());
        final Participant custodian = venue.participants().get(next.custodianId);
        onlyFor(Role.OPERATOR);
        rule(venue.assets().exists(assetId), UNKNOWN_ASSET);
        rule(-1 == next.custodianId || null != custodian, UNKNOWN_PARTICIPANT);
        rule(null == custodian || Role.CUSTODIAN == custodian.role(), INVALID_ROLE);
        rule(next.fee >= 0 && next.fee <= 1L << 60, INVALID_FUNDING_TERMS);

        return (result) ->
        {
            terms.put(assetId, next);
            reconciledEpochs.putIfAbsent(assetId, venue.lineage().epoch());
        };
    }

    private LongConsumer add(final AddDestinationDecoder command)
    {
        final Place place = new Place(sender.participantId(), command.assetId(), command.address(), command.tag());
        onlyFor(Role.TRADER);
        needsKey(command.keyId());
        rule(venue.assets().exists(place.assetId), UNKNOWN_ASSET);
        rule(terms.containsKey(place.assetId), FUNDING_NOT_OFFERED);
        needsText(place.address);
        rule(destinations.containsKey(place) || !isKilled(Scope.PARTICIPANT, place.ownerId), PARTICIPANT_KILLED);

        return (result) -> assertEquals(destinations.computeIfAbsent(place, (key) -> nowNs), result);
    }

    private LongConsumer remove(final RemoveDestinationDecoder command)
    {
        final Place place = new Place(command.participantId(), command.assetId(), command.address(), command.tag());
        onlyFor(Role.TRADER, Role.OPERATOR, Role.RISK_OFFICER);
        rule(Role.TRADER != sender.role() || place.ownerId == sender.participantId(), NOT_PERMITTED);
        rule(destinations.containsKey(place), UNKNOWN_DESTINATION);

        return (result) -> destinations.remove(place);
    }

    private LongConsumer request(final RequestWithdrawalDecoder command)
    {
        final Holding holding = new Holding(command.accountId(), command.assetId());
        final Place place = new Place(sender.participantId(), holding.assetId, command.address(), command.tag());
        final long amount = command.amountMinor();
        final Row known = withdrawal(place.ownerId, command.clientId());
        onlyFor(Role.TRADER);
        needsKey(command.keyId());
        needsText(place.address);
        needsAmount(amount);
        if (!hasAccount(holding) || !rule(owner(holding) == place.ownerId, ACCOUNT_NOT_OWNED))
        {
            return refused();
        }
        if (null != known)
        {
            rule(known.holding.equals(holding) && known.amount == amount && known.place.equals(place),
                REQUEST_KEY_REUSED);
            return (result) -> assertEquals(known.id, result);
        }
        if (!isOffered(holding.assetId))
        {
            return refused();
        }
        final Terms of = terms.get(holding.assetId);
        final Row row = new Row(holding, amount, of.fee, command.clientId(), place);
        final long[] today = payments.stream().filter((each) -> each.isCounted && each.day == today() &&
            each.place.ownerId == place.ownerId && each.holding.assetId == holding.assetId &&
            !RELEASED.contains(each.status)).mapToLong((each) -> each.amount).toArray();
        rule(of.custodianId >= 0, FUNDING_NOT_OFFERED);
        mayLeave(row);
        rule(amount >= of.minimum, BELOW_MINIMUM);
        rule(isWithin(of.dayLimit, amount, today), WITHDRAWAL_DAY_LIMIT);
        rule(amount <= available(holding) - debt(holding) - of.fee, INSUFFICIENT_BALANCE);

        return (result) ->
        {
            make(row, result).status = isWithin(of.approvalAbove, amount, today) ? REQUESTED : AWAITING_APPROVAL;
            row.isCounted = true;
        };
    }

    // Of a request, and again of the take.
    private void mayLeave(final Row row)
    {
        final Long registeredNs = destinations.get(row.place);
        needsReconciled(row.holding.assetId);
        rule(!isKilled(Scope.MARKET, 0), MARKET_KILLED);
        rule(!isKilled(Scope.PARTICIPANT, row.place.ownerId) && !isKilled(Scope.PARTICIPANT, connected.participantId()),
            PARTICIPANT_KILLED);
        rule(!isKilled(Scope.ACCOUNT, (int)row.holding.accountId), ACCOUNT_KILLED);
        rule(!venue.participants().get(row.place.ownerId).isDisabled(), PARTICIPANT_DISABLED);
        rule(AccountStatus.VERIFIED == status(row.holding), ACCOUNT_NOT_VERIFIED);
        rule(null != registeredNs, UNKNOWN_DESTINATION);
        rule(null == registeredNs || nowNs >= registeredNs + terms.get(row.holding.assetId).waitNs,
            DESTINATION_TOO_NEW);
    }

    private LongConsumer cancel(final CancelWithdrawalDecoder command)
    {
        final Row row = withdrawal(command.paymentId());
        onlyFor(Role.TRADER);

        return rule(null != row && row.place.ownerId == sender.participantId(), UNKNOWN_PAYMENT) ?
            beforeTheTake(row, CANCELED) : refused();
    }

    private LongConsumer decide(final DecideWithdrawalDecoder command)
    {
        final Row row = withdrawal(command.paymentId());
        onlyFor(Role.OPERATOR, Role.RISK_OFFICER);
        rule(command.approved() <= 1, INVALID_STATUS);
        rule(null == row || row.place.ownerId != sender.participantId(), NOT_PERMITTED);

        return rule(null != row, UNKNOWN_PAYMENT) ?
            beforeTheTake(row, 1 == command.approved() ? REQUESTED : DECLINED) : refused();
    }

    private LongConsumer beforeTheTake(final Row row, final PaymentStatus status)
    {
        if (status != row.status)
        {
            rule(UNTAKEN.contains(row.status), WRONG_PAYMENT_STATUS);
            isOffered(row.holding.assetId);
            needsReconciled(row.holding.assetId);
        }

        return (result) -> row.status = status;
    }

    private LongConsumer report(final ReportWithdrawalDecoder command)
    {
        final Row row = withdrawal(command.paymentId());
        final PaymentStatus status = command.status();
        onlyFor(Role.OPERATOR, Role.CUSTODIAN);
        if (!rule(null != row && isCustodianOf(row.holding.assetId), UNKNOWN_PAYMENT))
        {
            return refused();
        }
        isOffered(row.holding.assetId);
        needsOutcome(status, command.reference());
        if (TAKEN == status && TAKEN == row.status && row.takerId == sender.participantId())
        {
            needsReconciled(row.holding.assetId);
        }
        else if (TAKEN == status)
        {
            rule(REQUESTED == row.status, WRONG_PAYMENT_STATUS);
            mayLeave(row);
            needsRoomInCustodiansDay(row, false);
        }
        else if (status == row.status)
        {
            rule(COMPLETED != status || row.reference.equals(command.reference()), REFERENCE_REUSED);
        }
        else if (TAKEN != row.status)
        {
            rule(FAILED == status && REQUESTED == row.status, WRONG_PAYMENT_STATUS);
            needsReconciled(row.holding.assetId);
        }
        final String reference = command.reference();

        return (result) -> advance(row, status, reference);
    }

    private void advance(final Row row, final PaymentStatus status, final String reference)
    {
        if (status == row.status)
        {
            return;
        }
        if (TAKEN != row.status)
        {
            row.takerId = sender.participantId();
            movedByCustodians.add(moved(row, false, FAILED == status ? 0 : row.amount));
        }
        row.status = status;
        row.reference = reference.isEmpty() ? row.reference : reference;
        if (COMPLETED == status)
        {
            moves.merge(row.holding, -row.amount - row.fee, Long::sum);
            moves.merge(new Holding(venue.fees().accountId(), row.holding.assetId), row.fee, Long::sum);
        }
    }

    private LongConsumer restate(final RestateWithdrawalDecoder command)
    {
        final Holding holding = new Holding(command.accountId(), command.assetId());
        final PaymentStatus status = command.status();
        final String reference = command.reference();
        final long id = command.paymentId();
        final Row known = find((each) -> each.id == id);
        needsCustodianOf(holding.assetId);
        needsAmount(command.amountMinor());
        needsOutcome(status, reference);
        if (!isOffered(holding.assetId) | !hasAccount(holding) || !rule(!isReconciled(holding.assetId), ALREADY_SO))
        {
            return refused();
        }
        if (null != known)
        {
            rule(null != known.place && known.holding.equals(holding) && known.amount == command.amountMinor(),
                UNKNOWN_PAYMENT);
            return restate(known, status, reference);
        }
        final Row lost = new Row(holding, command.amountMinor(), command.feeMinor(), command.clientId(),
            new Place(owner(holding), holding.assetId, command.address(), command.tag()));
        final long takenMinor = FAILED == status ? 0 : lost.amount + lost.fee;
        rule(venue.lineage().events().isLost(id), UNKNOWN_PAYMENT);
        rule(null == withdrawal(lost.place.ownerId, lost.name), REQUEST_KEY_REUSED);
        final Runnable expectSuspension = takeFrom(holding, takenMinor);

        return (result) ->
        {
            advance(make(lost, id), status, reference);
            lost.isCounted = FAILED != status;
            expectSuspension.run();
        };
    }

    private LongConsumer restate(final Row known, final PaymentStatus status, final String reference)
    {
        if (known.isOpen())
        {
            return (result) -> advance(known, status, reference);
        }
        // The venue may know more than the list, but what was paid is always booked.
        if (COMPLETED == known.status || FAILED == status || FAILED == known.status && TAKEN == status)
        {
            rule(COMPLETED != known.status || FAILED != status, WRONG_PAYMENT_STATUS);
            rule(COMPLETED != status || known.reference.equals(reference), REFERENCE_REUSED);
            return (result) -> {};
        }
        final Runnable expectSuspension = takeFrom(known.holding, known.amount + known.fee);

        return (result) ->
        {
            known.reference = "";
            known.isCounted = true;
            advance(known, status, reference);
            expectSuspension.run();
        };
    }

    // What is not available is lent. Gives the check of what that does to the account.
    private Runnable takeFrom(final Holding holding, final long amount)
    {
        final long lent = Math.max(0, amount - available(holding));
        final AccountStatus before = status(holding);
        rule(lent <= AMOUNT_MAX - venue.accounts().balances().total(holding.assetId) &&
            lent <= AMOUNT_MAX - venue.accounts().funds().debtMinorIn(holding.assetId), BALANCE_OVERFLOW);

        return () ->
        {
            final boolean isSuspended = lent > 0 && AccountStatus.CLOSED != before;
            assertEquals(isSuspended ? AccountStatus.SUSPENDED : before, status(holding));
            assertTrue(0 == lent || 0 == debt(holding) || 0 == available(holding), "only what is spent is owed");
        };
    }

    private LongConsumer deposit(final ReportDepositDecoder command)
    {
        final Holding holding = new Holding(command.accountId(), command.assetId());
        final PaymentStatus status = command.status();
        final String reference = command.reference();
        final List<PaymentStatus> life = List.of(PENDING, CREDITED, REVERSED);
        final Row known = find(
            (each) -> null == each.place && each.holding.assetId == holding.assetId && each.name.equals(reference));
        final Row row = null != known ? known : new Row(holding, command.amountMinor(), 0, reference, null);
        needsCustodianOf(holding.assetId);
        needsAmount(command.amountMinor());
        needsText(reference);
        rule(life.contains(status), INVALID_STATUS);
        rule(row.holding.equals(holding) && row.amount == command.amountMinor(), REFERENCE_REUSED);
        if (!isOffered(holding.assetId) | !hasAccount(holding))
        {
            return refused();
        }
        if (life.indexOf(status) <= life.indexOf(row.status))
        {
            return (result) -> assertEquals(row.id, result);
        }
        final long delta = CREDITED == status ? row.amount : CREDITED == row.status ? -row.amount : 0;
        rule(REVERSED == status || AccountStatus.CLOSED != status(holding), ACCOUNT_CLOSED);
        rule(delta <= AMOUNT_MAX - venue.accounts().balances().total(holding.assetId), BALANCE_OVERFLOW);
        rule(!row.isBeforeSplit, DEPOSIT_BEFORE_SPLIT);
        if (0 != delta)
        {
            needsRoomInCustodiansDay(row, delta > 0);
        }
        final Runnable expectSuspension = takeFrom(holding, Math.max(0, -delta));

        return (result) ->
        {
            assertEquals(result, (null == known ? make(row, result) : row).id);
            row.status = status;
            row.reference = reference;
            row.takerId = sender.participantId();
            moves.put(holding, delta);
            movedByCustodians.add(moved(row, delta > 0, Math.abs(delta)));
            expectSuspension.run();
            assertTrue(delta <= 0 || 0 == debt(holding) || 0 == available(holding), "a deposit pays a debt first");
        };
    }

    private LongConsumer end(final EndReconciliationDecoder command)
    {
        final int assetId = command.assetId();
        needsCustodianOf(assetId);
        isOffered(assetId);
        rule(command.epoch() == venue.lineage().epoch(), NOT_RECONCILED);

        return (result) -> reconciledEpochs.put(assetId, venue.lineage().epoch());
    }

    private LongConsumer onboard(final OnboardTraderDecoder command)
    {
        final String name = command.name();
        final String keyId = command.keyId();
        final Participant known = venue.participants().named(name);
        final ApiKeys.ApiKey key = venue.participants().apiKeys().get(keyId);
        final int participantId = null == known ? venue.participants().count() : known.participantId();
        final int keys = venue.participants().apiKeys().count();
        onlyFor(Role.OPERATOR, Role.ONBOARDING);
        rule(!name.isEmpty(), INVALID_NAME);
        rule(isOnboarded(known) || !venue.participants().hasNameLike(name), DUPLICATE_NAME);
        rule(null == known ? null == key : null != key && key.participantId() == participantId,
            null == known ? DUPLICATE_NAME : REQUEST_KEY_REUSED);

        return (result) ->
        {
            final Participant trader = venue.participants().named(name);
            final int accountId = trader.accountIds().getInt(0);
            onboarded.add(name);
            assertEquals((long)participantId << Integer.SIZE | accountId, result);
            assertEquals(Role.TRADER, trader.role());
            assertEquals(keys + (null == known ? 1 : 0), venue.participants().apiKeys().count());
            assertTrue(null != known || AccountStatus.PENDING == venue.accounts().status(accountId));
        };
    }

    private boolean isOnboarded(final Participant participant)
    {
        return null != participant && onboarded.contains(participant.credential().name()) &&
            Role.TRADER == participant.role();
    }

    private LongConsumer identify(final ReportIdentityCheckDecoder command)
    {
        final Holding account = new Holding(command.accountId(), 0);
        final AccountStatus status = command.status();
        onlyFor(Role.OPERATOR, Role.ONBOARDING);
        rule(isOnboarded(venue.participants().get(owner(account))), UNKNOWN_ACCOUNT);
        rule(AccountStatus.CLOSED != status(account), ACCOUNT_CLOSED);
        rule(AccountStatus.SUSPENDED == status || AccountStatus.SUSPENDED != status(account) &&
            (AccountStatus.PENDING == status || AccountStatus.VERIFIED == status), INVALID_STATUS);
        rule(!command.reference().contains("@"), INVALID_REFERENCE);

        return (result) -> assertEquals(status, status(account));
    }

    private boolean rule(final boolean holds, final RejectReason otherwise)
    {
        if (!holds)
        {
            broken.add(otherwise);
        }
        return holds;
    }

    // A rule is broken already, so nothing comes of the command.
    private static LongConsumer refused()
    {
        return (result) -> {};
    }

    private void onlyFor(final Role... roles)
    {
        final Role role = sender.role();
        final boolean isSystem = Role.CUSTODIAN == role || Role.ONBOARDING == role;
        rule(List.of(roles).contains(role), NOT_PERMITTED);
        rule(sender == connected || Role.GATEWAY == connected.role() && !sender.isDisabled() &&
            (isSystem || Role.TRADER == role), NOT_PERMITTED);
        rule(Role.TRADER == role || !isKilled(Scope.PARTICIPANT, sender.participantId()) &&
            !isKilled(Scope.PARTICIPANT, connected.participantId()), PARTICIPANT_KILLED);
    }

    private boolean isCustodianOf(final int assetId)
    {
        return Role.CUSTODIAN != sender.role() ||
            terms.containsKey(assetId) && terms.get(assetId).custodianId == sender.participantId();
    }

    private void needsCustodianOf(final int assetId)
    {
        onlyFor(Role.OPERATOR, Role.CUSTODIAN);
        rule(isCustodianOf(assetId), NOT_PERMITTED);
    }

    private void needsRoomInCustodiansDay(final Row row, final boolean isIn)
    {
        final Moved next = moved(row, isIn, 0);
        final long[] today = movedByCustodians.stream()
            .filter((each) -> next.equals(new Moved(each.custodianId, each.assetId, each.day, each.isIn, 0)))
            .mapToLong(Moved::amount).toArray();
        rule(Role.CUSTODIAN != sender.role() || isWithin(terms.get(next.assetId).custodianLimit, row.amount, today),
            CUSTODIAN_DAY_LIMIT);
    }

    private Moved moved(final Row row, final boolean isIn, final long amount)
    {
        return new Moved(sender.participantId(), row.holding.assetId, today(), isIn, amount);
    }

    private static boolean isWithin(final long limit, final long amount, final long[] earlier)
    {
        BigInteger sum = BigInteger.valueOf(amount);
        for (final long each : earlier)
        {
            sum = sum.add(BigInteger.valueOf(each));
        }
        return -1 == limit || sum.compareTo(BigInteger.valueOf(limit)) <= 0;
    }

    private void needsKey(final String keyId)
    {
        final ApiKeys.ApiKey key = venue.participants().apiKeys().get(keyId);
        rule(null != key && key.participantId() == sender.participantId() && key.mayWithdraw(), NO_WITHDRAWAL_RIGHT);
    }

    private void needsText(final String text)
    {
        rule(text.matches("[!-~]+"), INVALID_REFERENCE);
    }

    private void needsAmount(final long amount)
    {
        rule(amount > 0 && amount <= AMOUNT_MAX, INVALID_AMOUNT);
    }

    private void needsOutcome(final PaymentStatus status, final String reference)
    {
        rule(OF_CUSTODIANS.contains(status), INVALID_STATUS);
        rule(COMPLETED != status || !reference.isEmpty(), INVALID_REFERENCE);
    }

    private void needsReconciled(final int assetId)
    {
        rule(isReconciled(assetId), NOT_RECONCILED);
    }

    private boolean isReconciled(final int assetId)
    {
        return reconciledEpochs.get(assetId) == venue.lineage().epoch();
    }

    private boolean isOffered(final int assetId)
    {
        return rule(venue.assets().exists(assetId), UNKNOWN_ASSET) &&
            rule(terms.containsKey(assetId), FUNDING_NOT_OFFERED) &&
            rule(!venue.corporateAction().freezes(assetId), ACTION_UNDER_WAY);
    }

    private boolean hasAccount(final Holding holding)
    {
        return rule(venue.accounts().exists(holding.accountId), UNKNOWN_ACCOUNT);
    }

    private Row make(final Row row, final long id)
    {
        assertEquals(null, find((each) -> each.id == id), "a payment's id is new");
        row.id = id;
        row.day = today();
        payments.add(row);
        return row;
    }

    private Row withdrawal(final long id)
    {
        return find((each) -> null != each.place && each.id == id);
    }

    private Row withdrawal(final int ownerId, final String clientId)
    {
        return find((each) -> null != each.place && each.place.ownerId == ownerId && each.name.equals(clientId));
    }

    private Row find(final Predicate<Row> fits)
    {
        return payments.stream().filter(fits).findFirst().orElse(null);
    }

    private long today()
    {
        return nowNs / DAY_NS;
    }

    private boolean isKilled(final Scope scope, final int ownerId)
    {
        return venue.killSwitches().isKilled(scope, ownerId);
    }

    private int owner(final Holding holding)
    {
        return venue.accounts().participantId((int)holding.accountId);
    }

    private AccountStatus status(final Holding holding)
    {
        return venue.accounts().status((int)holding.accountId);
    }

    private long available(final Holding holding)
    {
        final Ledger ledger = venue.accounts().balances();
        return ledger.available(ledger.find((int)holding.accountId, holding.assetId));
    }

    private long debt(final Holding holding)
    {
        return venue.accounts().funds().debtMinor((int)holding.accountId, holding.assetId);
    }
}
