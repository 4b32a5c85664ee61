package io.gavel.engine;

import io.gavel.engine.account.CorporateAction;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payers.ListState;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Place.Basis;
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
import java.util.Objects;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.gavel.schema.PaymentStatus.*;
import static io.gavel.schema.RejectReason.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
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
    private static final int STAFF = -1;
    private static final long DAY_NS = 86_400_000_000_000L;
    private static final long AMOUNT_MAX = 1L << 62;
    private static final Set<PaymentStatus> UNTAKEN = Set.of(AWAITING_APPROVAL, REQUESTED);
    private static final Set<PaymentStatus> OF_CUSTODIANS = Set.of(TAKEN, COMPLETED, FAILED);
    private static final Set<PaymentStatus> RELEASED = Set.of(FAILED, CANCELED, DECLINED);
    private static final Set<RejectReason> OBSTACLES =
        Set.of(CUSTODIAN_DAY_LIMIT, ACTION_UNDER_WAY, BALANCE_OVERFLOW, NOT_RECONCILED, UNKNOWN_DESTINATION);

    /** Reports that only another custodian's equal deposit stood against. */
    long depositsOfAnother;

    private final Venue venue;
    private final Map<Integer, Terms> terms = new HashMap<>();
    private final Map<Integer, Integer> reconciledEpochs = new HashMap<>();
    // The last epoch in which staff, or a present or former custodian, has reconciled.
    private final Map<Payer, Integer> payersEpochs = new HashMap<>();
    private final Set<Payer> replacedWhileAwaited = new HashSet<>();
    private final Map<Payer, ListState> lists = new HashMap<>();
    private final List<Action> actions = new ArrayList<>();
    private final Map<Place, Long> destinations = new HashMap<>();
    private final List<Row> payments = new ArrayList<>();
    private final List<Moved> movedByCustodians = new ArrayList<>();
    private final Set<String> onboarded = new HashSet<>();
    private final Set<String> identityChecks = new HashSet<>();
    private final Map<Long, Holding> holds = new HashMap<>();

    // Of the command at hand.
    private final Map<Long, Holding> claimed = new HashMap<>();
    private final Set<RejectReason> broken = EnumSet.noneOf(RejectReason.class);
    private final Map<Holding, Long> moves = new HashMap<>();
    private final Set<Integer> debtors = new HashSet<>();
    private final Map<Holding, BigInteger> carried = new HashMap<>();
    private Runnable retiming;
    private Payer reporter;
    private boolean isAhead;
    private boolean isStranger;
    private boolean differs;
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

    private record Payer(int assetId, int id)
    {
    }

    private record Action(long id, long eventId, CorporateAction.Terms terms, int assetId, String symbol, int epoch)
    {
        boolean splits(final Row row)
        {
            return terms.isSplit() && assetId == row.holding.assetId;
        }
    }

    private record Timing(int actionsBefore, Basis basis, int epoch)
    {
        // Only a place that came without a version needs its epoch.
        Timing(final int actionsBefore, final Basis basis)
        {
            this(actionsBefore, basis, 0);
        }

        boolean isProvisional()
        {
            return Basis.GUESSED == basis || Basis.LAST_SO_FAR == basis;
        }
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
        private Timing timing = new Timing(0, Basis.STATED);
        // How many actions there were when its credit was taken back.
        private int reversedAfter;
        private int epoch;
        private int takenEpoch;
        private long takenDay;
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
        claimed.clear();
        moves.clear();
        carried.clear();
        retiming = () -> {};
        reporter = new Payer(0, 0);
        isAhead = false;
        isStranger = false;
        differs = false;
        debtors.clear();
        debts().forEach((each) -> debtors.add(owner(each)));
        nowNs = timeNs;
        connected = connectedAs;
        sender = venue.participants().get(command.onBehalfOf(connected.participantId()));
        effect = null == sender ? null : decide(command);
        ownedBefore = null == effect ? null : owned();
    }

    // A debtor's accounts pay for each other, so they count as his first. Everybody else's count one by one.
    private Holding pooled(final Holding holding)
    {
        return !venue.accounts().exists(holding.accountId) || !debtors.contains(owner(holding)) ? holding :
            new Holding(venue.participants().get(owner(holding)).accountIds().getInt(0), holding.assetId);
    }

    private List<Holding> debts()
    {
        final Funds funds = venue.accounts().funds();
        return IntStream.range(0, funds.rowCount()).filter((row) -> funds.debtMinor(row) > 0)
            .mapToObj((row) -> new Holding(funds.owner(row), funds.assetId(row))).toList();
    }

    private boolean hasDebtor(final Holding holding)
    {
        return Stream.concat(debts().stream(), holds.values().stream())
            .anyMatch((each) -> owner(each) == owner(holding));
    }

    /** After any input: nobody has available what he owes. */
    void checkDebts()
    {
        for (final Holding owed : debts())
        {
            for (final int accountId : venue.participants().get(owner(owed)).accountIds())
            {
                assertTrue(0 == available(new Holding(accountId, owed.assetId)) ||
                    venue.corporateAction().freezes(owed.assetId), "freed money pays a debt");
            }
        }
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
            case PlacePaymentDecoder.TEMPLATE_ID -> place(command.decode(new PlacePaymentDecoder()));
            case EndReconciliationDecoder.TEMPLATE_ID -> end(command.decode(new EndReconciliationDecoder()));
            case SettleDebtDecoder.TEMPLATE_ID -> settle(command.decode(new SettleDebtDecoder()));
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
            retiming.run();
            carried.forEach((holding, delta) -> moves.merge(holding, delta.longValueExact(), Long::sum));
            payments.stream().filter(this::isUnplaced).forEach((each) -> resumeWait(each.holding.assetId, true));
        }
        else
        {
            // The engine leaves room for the worst order of the moves.
            carried.forEach((holding, delta) -> rule(delta.abs().bitLength() < 56 &&
                venue.accounts().balances().total(holding.assetId) < AMOUNT_MAX / 2, BALANCE_OVERFLOW));
            assertTrue(broken.contains(reason), () -> "refused as " + reason + ", but it breaks " + broken);
            noteRefusal(reason);
            if (OBSTACLES.containsAll(broken))
            {
                claimed.forEach(holds::putIfAbsent);
            }
        }
        assertEquals(holds.keySet(), Set.copyOf(venue.accounts().debtors().holds.all()), "holds");
        moves.forEach((holding, delta) -> ownedBefore.merge(pooled(holding), delta, Long::sum));
        ownedBefore.values().removeIf((amount) -> 0 == amount);
        assertEquals(ownedBefore, owned(), "balances less debts");
        assertEquals(payments.size(), venue.custody().payments().count());
        payments.forEach(this::compare);
    }

    /** A corporate action has begun. */
    void onAction(final CorporateActionBeganDecoder action)
    {
        assertFalse(awaitsCustodian(action.assetId()), "no action misses lost payments");
        final int assetId = action.assetId();
        final Action begun = new Action(action.actionId(), venue.lineage().events().id(action.eventSeq()),
            venue.corporateAction().terms, assetId, action.symbol(), epoch());
        actions.add(begun);
        assertNull(find((row) -> begun.splits(row) && row.isOpen() && !row.timing.isProvisional()),
            "no split meets an open payment");
        if (terms.containsKey(assetId) && !isReconciled(assetId))
        {
            payersEpochs.keySet().stream().filter((each) -> each.assetId == assetId && STAFF != each.id)
                .filter((each) -> ListState.AHEAD == lists.get(each) ||
                CorporateActionType.SYMBOL_CHANGE == action.actionType() && !isDue(assetId, each.id))
                .forEach((each) -> lists.put(each, ListState.RECALLED));
            resumeWait(assetId, true);
        }
    }

    private void compare(final Row row)
    {
        final Payment there = venue.custody().payments().get(row.id);
        assertEquals(row.status, there.status());
        assertEquals(row.takerId, there.custodianId());
        assertEquals(row.timing.basis, there.place().basis());
        assertEquals(row.fee, there.instruction().feeMinor());
        if (there.isForgotten())
        {
            assertFalse(row.isOpen() || row.timing.isProvisional(), "only what is finished is forgotten");
            assertEquals(row.holding.assetId, there.instruction().assetId());
            return;
        }
        assertEquals(row.reference, there.reference());
        assertEquals(null == row.place ? "" : row.place.tag, there.instruction().tag());
        assertTrue(there.instruction().moves(row.holding.accountId, row.holding.assetId, row.amount));
    }

    // The model forgets nothing. The venue may differ only where a command needs terms that it does not bring.
    private void needsTerms(final Row row)
    {
        rule(null == row || venue.custody().payments().getWithTerms(row.id).hasTerms(), UNKNOWN_PAYMENT);
    }

    private Map<Holding, Long> owned()
    {
        final Map<Holding, Long> owned = new HashMap<>();
        final Ledger ledger = venue.accounts().balances();
        for (int row = 0; row < ledger.rowCount(); row++)
        {
            final Holding holding = new Holding(ledger.accountId(row), ledger.asset(row));
            owned.merge(pooled(holding), ledger.balance(row) - debt(holding), Long::sum);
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
            if (awaitsPresentCustodian(assetId) && custodianOf(assetId) != next.custodianId)
            {
                replacedWhileAwaited.add(new Payer(assetId, custodianOf(assetId)));
            }
            payersEpochs.putIfAbsent(new Payer(assetId, STAFF), 0);
            payersEpochs.putIfAbsent(new Payer(assetId, next.custodianId), 0);
            reconciledEpochs.putIfAbsent(assetId, 0);
            if (next.custodianId >= 0 && next.custodianId != custodianOf(assetId) && isDue(assetId, next.custodianId))
            {
                lists.replace(new Payer(assetId, next.custodianId), ListState.REFUSED, ListState.RECALLED);
                resumeWait(assetId, false);
            }
            terms.put(assetId, next);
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
        final long asked = command.amountMinor();
        final boolean includesFee = 1 == command.feeIncluded();
        final Row known = withdrawal(place.ownerId, command.clientId());
        onlyFor(Role.TRADER);
        needsKey(command.keyId());
        needsText(place.address);
        needsAmount(asked);
        if (!hasAccount(holding) || !rule(owner(holding) == place.ownerId, ACCOUNT_NOT_OWNED))
        {
            return refused();
        }
        if (null != known)
        {
            rule(known.holding.equals(holding) && known.amount + (includesFee ? known.fee : 0) == asked &&
                known.place.equals(place), REQUEST_KEY_REUSED);
            return (result) -> assertEquals(known.id, result);
        }
        if (!isOffered(holding.assetId))
        {
            return refused();
        }
        final Terms of = terms.get(holding.assetId);
        final long amount = includesFee ? asked - of.fee : asked;
        final Row row = new Row(holding, amount, of.fee, command.clientId(), place);
        final long[] today = payments.stream().filter((each) -> each.isCounted && each.day == today() &&
            each.place.ownerId == place.ownerId && each.holding.assetId == holding.assetId &&
            !RELEASED.contains(each.status)).mapToLong((each) -> each.amount).toArray();
        rule(of.custodianId >= 0, FUNDING_NOT_OFFERED);
        mayLeave(row);
        rule(amount > 0 && amount >= of.minimum, BELOW_MINIMUM);
        rule(isWithin(of.dayLimit, amount, today), WITHDRAWAL_DAY_LIMIT);
        rule(!hasDebtor(holding), TRADER_IN_DEBT);
        rule(amount <= available(holding) - of.fee, INSUFFICIENT_BALANCE);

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
        needsTerms(row);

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
        }
        if (status != row.status && DECLINED != status)
        {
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
        if (!rule(null != row && mayBook(row), UNKNOWN_PAYMENT))
        {
            return refused();
        }
        isOffered(row.holding.assetId);
        needsOutcome(status, command.reference());
        rule(TAKEN != status || !hasDebtor(row.holding), ACCOUNT_NOT_VERIFIED);
        rule(TAKEN != row.status || isOperator() || row.takerId == sender.participantId(), WRONG_PAYMENT_STATUS);
        reporter = new Payer(row.holding.assetId, isOperator() ? 0 : sender.participantId());
        if (COMPLETED == status)
        {
            final Runnable unmoved = retiming;
            reportOn(row, status, timingOfCompletion(row, command.assetVersion()), command.assetVersion());
            needsTerms(unmoved == retiming ? null : row);
        }
        if (TAKEN == status && TAKEN == row.status && row.takerId == sender.participantId())
        {
            needsReconciled(row.holding.assetId);
        }
        else if (TAKEN == status)
        {
            rule(REQUESTED == row.status, WRONG_PAYMENT_STATUS);
            rule(custodianOf(row.holding.assetId) >= 0, FUNDING_NOT_OFFERED);
            mayLeave(row);
            needsRoomInCustodiansDay(row, false, row.amount);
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

        return (result) -> advance(row, status, sender.participantId(), reference);
    }

    private void reportOn(final Row known, final PaymentStatus status, final Timing given, final int version)
    {
        final boolean isPaid = COMPLETED == status || CREDITED == status && PENDING == known.status;
        if (status == known.status)
        {
            repeat(known, given, version);
        }
        else if (isPaid || TAKEN == status && (CANCELED == known.status || DECLINED == known.status))
        {
            expect(known, status, timingOfMove(known, given));
            if (isPaid && Basis.STATED != given.basis && mayRepeatActions(known.holding.assetId))
            {
                needsActionsUpTo(known.holding.assetId, version);
            }
        }
    }

    private void advance(final Row row, final PaymentStatus status, final int payerId, final String reference)
    {
        if (status == row.status)
        {
            return;
        }
        if (TAKEN != row.status)
        {
            row.takerId = DECLINED == status ? -1 : payerId;
            row.takenDay = today();
            row.takenEpoch = epoch();
            movedByCustodians.add(moved(row, false, RELEASED.contains(status) ? 0 : row.amount));
        }
        else if (FAILED == status && row.takenDay == today() && isCustodian(row.takerId))
        {
            final Moved taken = new Moved(row.takerId, row.holding.assetId, today(), false, 0);
            movedByCustodians.add(new Moved(row.takerId, row.holding.assetId, today(), false,
                -Math.min(row.amount, LongStream.of(sameDay(taken)).sum())));
        }
        if (DECLINED != status)
        {
            holds.remove(row.id);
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
        final int namedId = given(command.custodianId());
        final boolean isSame = null != known && null != known.place && known.holding.equals(holding) &&
            known.amount == command.amountMinor();
        differs = null != known && !isSame;
        needsRightTo(isSame ? known : new Row(holding, 0, 0, "", null), namedId);
        needsAmount(command.amountMinor());
        needsOutcome(DECLINED == status && isOperator() ? FAILED : status, reference);
        if ((TAKEN == status || COMPLETED == status) &&
            (null == known ? venue.lineage().events().isLost(id) : isSame && mayHaveLeft(known, status)))
        {
            claimed.put(id, holding);
        }
        if (!isOffered(holding.assetId) | !hasAccount(holding) || !rule(null == known || isSame, UNKNOWN_PAYMENT))
        {
            return refused();
        }
        if (null != known)
        {
            reportOn(known, status, timing(holding.assetId, command.assetVersion(), false), command.assetVersion());
            if (claimed.containsKey(id) && venue.custody().payments().get(id).isForgotten())
            {
                rule(known.place.tag.equals(command.tag()) || destinations.containsKey(known.place),
                    UNKNOWN_DESTINATION);
            }

            return TAKEN == known.status ? restateTaken(known, status, namedId, reference) :
                restate(known, status, payer(holding.assetId, namedId), reference);
        }
        final Row lost = new Row(holding, command.amountMinor(), command.feeMinor(), command.clientId(),
            new Place(owner(holding), holding.assetId, command.address(), command.tag()));
        final Row repeat = FAILED == status ? null : repeatOf(lost);
        rule(venue.lineage().events().isLost(id), UNKNOWN_PAYMENT);
        expect(lost, status, timing(holding.assetId, command.assetVersion(), true));
        lost.isCounted = !RELEASED.contains(status);
        needsActionsUpTo(holding.assetId, command.assetVersion());
        if (lost.isCounted)
        {
            needsRoomOnceReconciled(lost);
        }
        final Runnable expectSuspension = takeFrom(holding, lost.isCounted ? lost.amount + lost.fee : 0, repeat);

        return (result) ->
        {
            advance(make(lost, id), status, payer(holding.assetId, namedId), reference);
            lost.epoch = -1;
            expectSuspension.run();
        };
    }

    private boolean mayHaveLeft(final Row row, final PaymentStatus status)
    {
        return TAKEN != row.status && COMPLETED != row.status && (FAILED != row.status || COMPLETED == status) &&
            (row.epoch != epoch() || COMPLETED == status && (isOperator() || row.takerId == sender.participantId()));
    }

    private LongConsumer restateTaken(
        final Row row, final PaymentStatus status, final int namedId, final String reference)
    {
        final boolean isTakersList = row.takerId == payer(row.holding.assetId, namedId) ||
            isOperator() && (0 == namedId || !isCustodian(row.takerId));
        final boolean mayBeOlderThanTake = row.takerId != sender.participantId() && row.takenEpoch == epoch() &&
            isReconciled(row.holding.assetId);
        rule(isTakersList || COMPLETED == status && (isOperator() || row.epoch != epoch()), WRONG_PAYMENT_STATUS);
        rule(DECLINED != status && (FAILED != status || !mayBeOlderThanTake), WRONG_PAYMENT_STATUS);

        return (result) -> advance(row, status, row.takerId, reference);
    }

    private LongConsumer restate(final Row known, final PaymentStatus status, final int payerId, final String reference)
    {
        // The venue may know more than the list, but what was paid is always booked.
        if (!known.isOpen() &&
            (COMPLETED == known.status || RELEASED.contains(status) || FAILED == known.status && TAKEN == status))
        {
            rule(COMPLETED != known.status || !RELEASED.contains(status), WRONG_PAYMENT_STATUS);
            rule(COMPLETED != status || known.reference.equals(reference), REFERENCE_REUSED);
            return (result) -> {};
        }
        rule(known.epoch != epoch() || DECLINED == status ||
            COMPLETED == status && (isOperator() || known.takerId == sender.participantId()), WRONG_PAYMENT_STATUS);
        if (!RELEASED.contains(status))
        {
            needsRoomOnceReconciled(known);
        }
        if (known.isOpen())
        {
            return (result) -> advance(known, status, payerId, reference);
        }
        final Runnable expectSuspension = takeFrom(known.holding, known.amount + known.fee, repeatOf(known));

        return (result) ->
        {
            known.reference = "";
            known.isCounted = true;
            advance(known, status, payerId, reference);
            expectSuspension.run();
        };
    }

    private void needsRoomOnceReconciled(final Row row)
    {
        if (isReconciled(row.holding.assetId) && !isDue(row.holding.assetId, sender.participantId()))
        {
            needsRoomInCustodiansDay(row, false, row.amount);
        }
    }

    private boolean mayRepeatActions(final int assetId)
    {
        return !isReconciled(assetId) || -1 == terms.get(assetId).custodianId;
    }

    private long version(final int assetId)
    {
        final String symbol = venue.assets().symbols().symbol(assetId);

        return 1 + actions.stream().filter((each) -> each.symbol.equals(symbol)).count();
    }

    private void needsActionsUpTo(final int assetId, final int version)
    {
        isAhead = !rule(version <= version(assetId), NOT_RECONCILED);
    }

    // How many of all actions came before a version.
    private int actionsBefore(final int assetId, final int version)
    {
        final String symbol = venue.assets().symbols().symbol(assetId);

        return version <= 0 ? actions.size() : IntStream.range(0, actions.size())
            .filter((i) -> actions.get(i).symbol.equals(symbol)).skip(version - 1).findFirst().orElse(actions.size());
    }

    private Timing timing(final int assetId, final int version, final boolean isLost)
    {
        final boolean isGuess = !isReconciled(assetId) ||
            (isLost || isDue(assetId, sender.participantId())) && hasActionSinceRestore(assetId);
        final boolean isNew = isGuess && !isLost && !isOperator() && !isDue(assetId, sender.participantId());

        return new Timing(actionsBefore(assetId, version), isNew && version == version(assetId) ? Basis.LAST_SO_FAR :
            version > 0 && version <= version(assetId) ? Basis.STATED : isGuess ? Basis.GUESSED : Basis.ASSUMED,
            epoch());
    }

    // A known payment stays between the same two splits.
    private Timing timingOfMove(final Row row, final Timing wanted)
    {
        int at = row.timing.isProvisional() ? wanted.actionsBefore : row.timing.actionsBefore;
        while (at < wanted.actionsBefore && !actions.get(at).splits(row))
        {
            at++;
        }
        while (at > wanted.actionsBefore && !actions.get(at - 1).splits(row))
        {
            at--;
        }
        return new Timing(at, wanted.basis, at < wanted.actionsBefore ? actions.get(at).epoch : epoch());
    }

    private Timing timingOfCompletion(final Row row, final int version)
    {
        final int assetId = row.holding.assetId;
        for (int i = actions.size() - 1; i >= 0 && version != version(assetId); i--)
        {
            final Action action = actions.get(i);
            if (action.assetId == assetId && action.eventId > row.id && version ==
                actions.subList(0, i + 1).stream().filter((each) -> each.symbol.equals(action.symbol)).count())
            {
                return new Timing(i, Basis.STATED);
            }
        }
        return timing(assetId, version == version(assetId) ? version : 0, false);
    }

    private boolean hasActionSinceRestore(final int assetId)
    {
        return epoch() > 0 && actions.stream().anyMatch(
            (each) -> each.assetId == assetId && (each.epoch == epoch() || each.epoch > reconciledEpochs.get(assetId)));
    }

    private boolean isUnplaced(final Row row)
    {
        final int assetId = row.holding.assetId;

        return Basis.GUESSED == row.timing.basis ? hasActionSinceRestore(assetId) : row.timing.isProvisional() &&
            actions.stream().skip(row.timing.actionsBefore).anyMatch((each) -> each.assetId == assetId);
    }

    private void resumeWait(final int assetId, final boolean isForStaff)
    {
        if (isForStaff || isReconciled(assetId))
        {
            payersEpochs.put(new Payer(assetId, STAFF), isForStaff ? 0 : epoch());
        }
        reconciledEpochs.merge(assetId, epoch() - 1, Math::min);
    }

    // Lets an amount live through some actions, and adds the cash that it gets, or with the sign -1 gives.
    private long live(final Holding holding, final long amount, final List<Action> some, final int sign)
    {
        long left = amount;
        for (final Action action : some.stream().filter((each) -> each.assetId == holding.assetId).toList())
        {
            final BigInteger cash = !action.terms.paysCash() ? BigInteger.ZERO :
                action.terms.cashMinor(left, venue.assets()).toBigInteger().multiply(BigInteger.valueOf(sign));
            carried.merge(new Holding(holding.accountId, action.terms.cashAssetId()), cash, BigInteger::add);
            carried.merge(
                new Holding(action.terms.payerAccountId(), action.terms.cashAssetId()), cash.negate(), BigInteger::add);
            left = BigInteger.valueOf(left).multiply(BigInteger.valueOf(action.terms.newShares()))
                .divide(BigInteger.valueOf(action.terms.oldShares())).min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValue();
        }
        return left;
    }

    private long amountToday(final Row row, final Timing timing)
    {
        return live(row.holding, row.amount, actions.subList(timing.actionsBefore, actions.size()), 0);
    }

    // If the command is accepted, the row has this status and this timing.
    private void expect(final Row row, final PaymentStatus status, final Timing timing)
    {
        carry(row, row.status, row.timing, -1);
        carry(row, status, timing, 1);
        carried.values().removeIf((each) -> 0 == each.signum());
        carried.keySet().forEach((each) -> debtors.add(owner(each)));
        carried.keySet().forEach((each) -> rule(!venue.corporateAction().freezes(each.assetId), ACTION_UNDER_WAY));
        retiming = () -> row.timing = timing;
    }

    private void carry(final Row row, final PaymentStatus status, final Timing timing, final int sign)
    {
        final boolean stands = CREDITED == status || COMPLETED == status;
        final List<Action> met =
            actions.stream().limit(stands ? actions.size() : row.reversedAfter).skip(timing.actionsBefore).toList();
        final Holding fees = new Holding(venue.fees().accountId(), row.holding.assetId);
        final int direction = null == row.place ? sign : -sign;
        final long more = live(row.holding, row.amount + row.fee, met, direction) - row.amount - row.fee;
        final long moreFee = live(fees, row.fee, met, sign) - row.fee;
        carried.merge(row.holding, BigInteger.valueOf(stands ? direction * more : 0), BigInteger::add);
        carried.merge(fees, BigInteger.valueOf(stands ? sign * moreFee : 0), BigInteger::add);
    }

    private void repeat(final Row row, final Timing given, final int version)
    {
        final boolean isOlderRow = Basis.ASSUMED == row.timing.basis && Basis.STATED == given.basis &&
            (0 == epoch() || row.timing.epoch < epoch()) && given.actionsBefore >= row.timing.actionsBefore;
        if (isOperator() && Basis.STATED != row.timing.basis && !isOlderRow)
        {
            if (Basis.STATED == given.basis)
            {
                expect(row, row.status, given);
            }
            else if (mayRepeatActions(row.holding.assetId))
            {
                needsActionsUpTo(row.holding.assetId, version);
            }
        }
    }

    private LongConsumer place(final PlacePaymentDecoder command)
    {
        final Row row = find((each) -> each.id == command.paymentId());
        final int at = actions.stream().map((each) -> each.assetId == command.assetId() ? each.id : -1).toList()
            .indexOf(command.beforeActionId());
        onlyFor(Role.OPERATOR);
        rule(at >= 0 || 0 == command.beforeActionId(), INVALID_REFERENCE);
        if (rule(null != row, UNKNOWN_PAYMENT) && rule(!UNTAKEN.contains(row.status), WRONG_PAYMENT_STATUS) &&
            isOffered(command.assetId()))
        {
            needsTerms(row);
            rule(at >= 0 || isReconciled(command.assetId()) || !venue.custody().payments().get(row.id).isForgotten(),
                NOT_RECONCILED);
            expect(row, row.status, new Timing(at < 0 ? actions.size() : at,
                at < 0 && !isReconciled(command.assetId()) ? Basis.LAST_SO_FAR : Basis.STATED));
        }
        return (result) -> assertEquals(row.id, result);
    }

    // Only refusals that the rules of funding give count, and not those of the sender's rights.
    private void noteRefusal(final RejectReason reason)
    {
        final ListState state = lists.get(reporter);
        final boolean isDismissed = ListState.VOUCHED == state && !isDue(reporter.assetId, reporter.id);
        if (reporter.id > 0 && terms.containsKey(reporter.assetId) && !isReconciled(reporter.assetId) &&
            ListState.AHEAD != state && ListState.REFUSED != state &&
            (NOT_RECONCILED == reason && isAhead || NOT_PERMITTED == reason && isStranger && !isDismissed ||
            (UNKNOWN_PAYMENT == reason || UNKNOWN_ACCOUNT == reason) && differs && !isDismissed))
        {
            payersEpochs.putIfAbsent(reporter, 0);
            lists.put(reporter, NOT_RECONCILED == reason ? ListState.AHEAD : ListState.REFUSED);
        }
    }

    // Only with a payer or as a write-off: else it moves nothing but between a debtor's own accounts.
    private LongConsumer settle(final SettleDebtDecoder command)
    {
        final Holding owed = new Holding(command.accountId(), command.assetId());
        final Holding payer = new Holding(command.payerAccountId(), owed.assetId);
        final boolean isWrittenOff = 1 == command.writeOff();
        if (1 == command.endHold())
        {
            onlyFor(Role.OPERATOR);
            rule(!venue.corporateAction().freezes(owed.assetId), ACTION_UNDER_WAY);
            rule(holds.containsValue(owed), ALREADY_SO);
            return (result) -> holds.values().removeIf(owed::equals);
        }
        if (!isWrittenOff && payer.accountId <= 0)
        {
            return null;
        }
        final long debt = debt(owed);
        onlyFor(Role.OPERATOR);
        hasAccount(owed);
        rule(!venue.corporateAction().freezes(owed.assetId), ACTION_UNDER_WAY);
        rule(debt > 0, ALREADY_SO);
        rule(!isWrittenOff || debt <= AMOUNT_MAX - venue.accounts().balances().total(owed.assetId), BALANCE_OVERFLOW);
        rule(isWrittenOff || !hasAccount(payer) || !hasDebtor(payer), TRADER_IN_DEBT);
        rule(isWrittenOff || hasAccount(payer) && debt <= available(payer), INSUFFICIENT_BALANCE);

        return (result) ->
        {
            moves.put(owed, debt);
            moves.put(payer, isWrittenOff ? 0 : -debt);
            assertEquals(0, debt(owed));
        };
    }

    private Row repeatOf(final Row first)
    {
        final Row repeat = withdrawal(first.place.ownerId, first.name);
        return null != repeat && UNTAKEN.contains(repeat.status) && repeat.holding.equals(first.holding) &&
            (repeat.amount == first.amount || repeat.amount + repeat.fee == first.amount + first.fee) ? repeat : null;
    }

    // The trader's repeat, if there is one, is declined first.
    private Runnable takeFrom(final Holding holding, final long amount, final Row repeat)
    {
        final long freed = null == repeat ? 0 : Math.max(0, repeat.amount + repeat.fee - debt(holding));
        final Runnable expectSuspension = takeFrom(holding, amount - freed);

        return null == repeat ? expectSuspension : () ->
        {
            repeat.status = DECLINED;
            expectSuspension.run();
        };
    }

    // What is not available is lent. Gives the check of what that does to the account.
    private Runnable takeFrom(final Holding holding, final long amount)
    {
        final long lent = Math.max(0, amount - available(holding));
        final AccountStatus before = status(holding);
        if (lent > 0)
        {
            debtors.add(owner(holding));
        }
        rule(lent <= AMOUNT_MAX - venue.accounts().balances().total(holding.assetId) &&
            lent <= AMOUNT_MAX - venue.accounts().funds().debtMinorIn(holding.assetId), BALANCE_OVERFLOW);

        return () ->
        {
            final boolean isSuspended = lent > 0 && AccountStatus.CLOSED != before;
            final boolean isCarried = carried.values().stream().anyMatch((each) -> 0 != each.signum());
            assertTrue(isCarried || (isSuspended ? AccountStatus.SUSPENDED : before) == status(holding), "its status");
            assertTrue(0 == lent || 0 == debt(holding) || 0 == available(holding), "only what is spent is owed");
        };
    }

    private LongConsumer deposit(final ReportDepositDecoder command)
    {
        final Holding holding = new Holding(command.accountId(), command.assetId());
        final PaymentStatus status = command.status();
        final String reference = command.reference();
        final List<PaymentStatus> life = List.of(PENDING, CREDITED, REVERSED);
        final int namedId = given(command.custodianId());
        final int payerId = payer(holding.assetId, namedId);
        final Predicate<Row> isNamed =
            (each) -> null == each.place && each.holding.assetId == holding.assetId && each.name.equals(reference);
        final Predicate<Row> isOwn =
            (each) -> each.takerId == payerId || !payersEpochs.containsKey(new Payer(holding.assetId, each.takerId));
        final Predicate<Row> isSame = (each) -> each.holding.equals(holding) && each.amount == command.amountMinor();
        final Row known = Stream.of(isOwn.and(isSame), isSame.and((each) -> isOperator() && namedId <= 0), isOwn)
            .map((fits) -> find(isNamed.and(fits))).filter(Objects::nonNull).findFirst().orElse(null);
        final Row row = null != known ? known : new Row(holding, command.amountMinor(), 0, reference, null);
        needsRightTo(row, namedId);
        needsAmount(command.amountMinor());
        needsText(reference);
        rule(life.contains(status), INVALID_STATUS);
        rule(row.holding.equals(holding) && row.amount == command.amountMinor(), REFERENCE_REUSED);
        final boolean isOfAnother = null == known && null != find(isNamed.and(isSame));
        depositsOfAnother += isOfAnother && broken.isEmpty() ? 1 : 0;
        rule(!isOfAnother, REFERENCE_REUSED);
        if (CREDITED == row.status && REVERSED == status)
        {
            claimed.put(row.id, holding);
        }
        if (!isOffered(holding.assetId) | !hasAccount(holding))
        {
            return refused();
        }
        final Timing given = timing(holding.assetId, command.assetVersion(), false);
        if (null == known)
        {
            needsActionsUpTo(holding.assetId, command.assetVersion());
            expect(row, status, given);
        }
        else
        {
            reportOn(row, status, given, command.assetVersion());
        }
        if (life.indexOf(status) <= life.indexOf(row.status))
        {
            return (result) -> assertEquals(row.id, result);
        }
        final long today =
            amountToday(row, null == known ? given : CREDITED == status ? timingOfMove(row, given) : row.timing);
        final long delta = CREDITED == status ? row.amount : CREDITED == row.status ? -today : 0;
        final long counted = delta > 0 ? Math.max(delta, today) : -delta;
        rule(REVERSED == status || AccountStatus.CLOSED != status(holding) || today <= debt(holding) ||
            !isReconciled(holding.assetId), ACCOUNT_CLOSED);
        rule(delta <= AMOUNT_MAX - venue.accounts().balances().total(holding.assetId), BALANCE_OVERFLOW);
        if (CREDITED == status || CREDITED == row.status)
        {
            needsRoomInCustodiansDay(row, delta > 0, counted);
        }
        final Runnable expectSuspension = takeFrom(holding, Math.max(0, -delta));

        return (result) ->
        {
            assertEquals(result, (null == known ? make(row, result) : row).id);
            holds.remove(row.id);
            row.reversedAfter = CREDITED == row.status ? actions.size() : 0;
            row.status = status;
            row.reference = reference;
            if (null == known && namedId > 0)
            {
                payersEpochs.putIfAbsent(new Payer(holding.assetId, namedId), 0);
            }
            row.takerId = null == known ? payerId : row.takerId;
            moves.put(holding, delta);
            movedByCustodians.add(moved(row, delta > 0, counted));
            expectSuspension.run();
            assertTrue(delta <= 0 || 0 == debt(holding) || 0 == available(holding), "a deposit pays a debt first");
        };
    }

    private LongConsumer end(final EndReconciliationDecoder command)
    {
        final int assetId = command.assetId();
        final Payer payer = new Payer(assetId, isOperator() ? given(command.custodianId()) : sender.participantId());
        onlyFor(Role.OPERATOR, Role.CUSTODIAN);
        rule(isOperator() || 0 == given(command.custodianId()), NOT_PERMITTED);
        rule(0 == payer.id || payersEpochs.containsKey(payer), isOperator() ? UNKNOWN_PARTICIPANT : NOT_PERMITTED);
        isOffered(assetId);
        rule(command.epoch() == epoch(), NOT_RECONCILED);
        rule(payer.id > 0 || null == find((row) -> row.holding.assetId == assetId && isUnplaced(row)), NOT_RECONCILED);

        return (result) ->
        {
            lists.remove(payer, ListState.RECALLED);
            if (isOperator())
            {
                lists.put(payer, ListState.VOUCHED);
            }
            else if (isDue(assetId, payer.id))
            {
                lists.remove(payer, ListState.VOUCHED);
            }
            payersEpochs.replace(payer, epoch());
            replacedWhileAwaited.removeIf((each) -> 0 == payer.id ? each.assetId == assetId : each.equals(payer));
            if (0 == payer.id || !isDue(assetId, STAFF) && !awaitsCustodian(assetId) &&
                lists.keySet().stream().noneMatch((each) -> each.assetId == assetId && isUnheard(each)))
            {
                lists.keySet().removeIf((each) -> each.assetId == assetId);
                payments.stream().filter((row) -> row.holding.assetId == assetId && row.timing.isProvisional())
                    .forEach((row) -> row.timing = new Timing(
                    row.timing.actionsBefore, Basis.GUESSED == row.timing.basis ? Basis.ASSUMED : Basis.STATED,
                    row.timing.epoch));
                reconciledEpochs.put(assetId, epoch());
            }
        };
    }

    private boolean isDue(final int assetId, final int payerId)
    {
        return payersEpochs.getOrDefault(new Payer(assetId, payerId), epoch()) != epoch() ||
            isUnheard(new Payer(assetId, payerId));
    }

    private boolean isUnheard(final Payer payer)
    {
        return ListState.VOUCHED != lists.getOrDefault(payer, ListState.VOUCHED);
    }

    private boolean awaitsPresentCustodian(final int assetId)
    {
        return custodianOf(assetId) >= 0 && !isReconciled(assetId) &&
            payersEpochs.get(new Payer(assetId, custodianOf(assetId))) != epoch();
    }

    private boolean awaitsCustodian(final int assetId)
    {
        return awaitsPresentCustodian(assetId) ||
            replacedWhileAwaited.stream().anyMatch((each) -> each.assetId == assetId);
    }

    private LongConsumer onboard(final OnboardTraderDecoder command)
    {
        final String name = command.name();
        final String keyId = command.keyId();
        final Participant known = venue.participants().named(name);
        final ApiKeys.ApiKey key = venue.participants().apiKeys().get(keyId);
        final int participantId =
            null == known ? venue.participants().ids().nextIn(venue.lineage().firstId()) : known.participantId();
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
        final AccountStatus before = status(account);
        final String report = command.accountId() + " " + status + " " + command.reference();

        return (result) ->
        {
            assertTrue(!identityChecks.add(report) || 0 == result, "only a repeat is passed over");
            assertEquals(0 == result ? status : before, status(account));
        };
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

    private boolean isOperator()
    {
        return Role.OPERATOR == sender.role();
    }

    private boolean isCustodian(final int id)
    {
        return null != venue.participants().get(id) && Role.CUSTODIAN == venue.participants().get(id).role();
    }

    private int custodianOf(final int assetId)
    {
        return terms.containsKey(assetId) ? terms.get(assetId).custodianId : -1;
    }

    private int epoch()
    {
        return venue.lineage().epoch();
    }

    private static int given(final int field)
    {
        return Integer.MIN_VALUE == field ? 0 : field;
    }

    private int payer(final int assetId, final int namedId)
    {
        final int id = 0 == namedId ? custodianOf(assetId) : namedId;
        return isOperator() && id >= 0 ? id : sender.participantId();
    }

    private boolean mayBook(final Row row)
    {
        final int id = sender.participantId();
        return isOperator() || id == row.takerId || id == custodianOf(row.holding.assetId) ||
            replacedWhileAwaited.contains(new Payer(row.holding.assetId, id));
    }

    private void needsRightTo(final Row row, final int namedId)
    {
        onlyFor(Role.OPERATOR, Role.CUSTODIAN);
        reporter = new Payer(row.holding.assetId, isOperator() ? namedId : sender.participantId());
        isStranger = broken.isEmpty() && 0 == namedId;
        rule(mayBook(row) && (isOperator() || 0 == namedId), NOT_PERMITTED);
        rule(0 == namedId || STAFF == namedId || isCustodian(namedId), INVALID_ROLE);
    }

    private void needsRoomInCustodiansDay(final Row row, final boolean isIn, final long amount)
    {
        rule(isOperator() || isWithin(terms.get(row.holding.assetId).custodianLimit, amount,
            sameDay(moved(row, isIn, 0))), CUSTODIAN_DAY_LIMIT);
    }

    private long[] sameDay(final Moved next)
    {
        return movedByCustodians.stream()
            .filter((each) -> next.equals(new Moved(each.custodianId, each.assetId, each.day, each.isIn, 0)))
            .mapToLong(Moved::amount).toArray();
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
        row.timing = new Timing(actions.size(), Basis.STATED);
        row.day = today();
        row.epoch = epoch();
        payments.add(row);
        return row;
    }

    private Row withdrawal(final long id)
    {
        return find((each) -> null != each.place && each.id == id);
    }

    private Row withdrawal(final int ownerId, final String clientId)
    {
        return payments.stream()
            .filter((each) -> null != each.place && each.place.ownerId == ownerId && each.name.equals(clientId))
            .reduce((first, late) -> TAKEN == late.status || COMPLETED == late.status ? late : first).orElse(null);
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
