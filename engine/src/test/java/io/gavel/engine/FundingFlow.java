package io.gavel.engine;

import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Destinations.Destination;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.funding.Doubts;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.session.Session;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.SchemaVersion;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import static io.gavel.engine.RandomFlow.GATEWAY;
import static io.gavel.engine.RandomFlow.OPERATOR;

/**
 * What custodians, a sign-up service, traders and staff send of funding, onboarding, rebates and tiers. Most of it is
 * valid. The custodians keep a list that outlives restores, and reconcile by it.
 */
final class FundingFlow
{
    private static final Map<String, Role> SYSTEMS =
        Map.of("bank", Role.CUSTODIAN, "vault", Role.CUSTODIAN, "signup", Role.ONBOARDING);
    // Two that are paid in, and one that is split.
    private static final int[] ASSETS = { 1, 1, 3, 4 };
    private static final int CUSTOMERS = 2;
    private static final int CONNECTION = 7;

    private final RandomFlow flow;
    private final CommandEncoder encoder;
    private final AdminEncoder admin;
    private final Map<Integer, Long> sessions = new HashMap<>();
    // What the custodians have reported or taken: a deposit by asset and reference, a withdrawal by its id.
    private final Map<Object, Payment> list = new LinkedHashMap<>();
    private final Queue<Runnable> reconciliation = new ArrayDeque<>();
    private final Map<Long, Payment> remembered = new HashMap<>();
    private long nextSession = 1L << 40;
    private int names;

    FundingFlow(final RandomFlow flow)
    {
        this.flow = flow;
        encoder = flow.encoder;
        admin = new AdminEncoder(encoder);
    }

    /** Notes the terms of all payments, before the venue forgets some. */
    void remember()
    {
        IntStream.range(0, custody().payments().count()).mapToObj(custody().payments()::at).filter(Payment::hasTerms)
            .forEach((each) -> remembered.put(each.paymentId(), each));
    }

    private Payment whole(final Payment payment)
    {
        return payment.hasTerms() ? payment : remembered.getOrDefault(payment.paymentId(), payment);
    }

    /** One command or query, once the venue has the rules. */
    void step()
    {
        encoder.why = "test";
        if (venue().behaviour().version() < Behaviour.TENTH || prepare())
        {
            return;
        }
        if (!reconciliation.isEmpty() && dice(4) > 0)
        {
            reconciliation.remove().run();
            return;
        }
        final int dice = dice(100);
        if (dice < 18)
        {
            deposit();
        }
        else if (dice < 38)
        {
            request();
        }
        else if (dice < 66)
        {
            advance();
        }
        else if (dice < 74)
        {
            destination();
        }
        else if (dice < 80)
        {
            onboard();
        }
        else if (dice < 86)
        {
            setting();
        }
        else if (dice < 88)
        {
            place(payment((each) -> 4 == each.instruction().assetId()));
        }
        else if (dice < 96)
        {
            reconcile(asset());
        }
        else
        {
            send(0 == dice(2) ? OPERATOR : anybody(), query());
        }
    }

    // Brings back what the other flows or a restore have taken away. Gives whether it sent a command.
    private boolean prepare()
    {
        final String name = any(List.of("bank", "vault", "signup"));
        final Participant system = venue().participants().named(name);
        final int assetId = any(ASSETS);
        final int trader = 1 + dice(RandomFlow.TRADERS);
        final int length = null == system ? encoder.addParticipant(0, name, SYSTEMS.get(name), 4096) :
            system.isDisabled() ? admin.enable(0, system.participantId()) :
            SYSTEMS.get(name) != system.role() ? admin.setRole(0, system.participantId(), SYSTEMS.get(name), -1) :
            custody().custodianOf(assetId) < 0 && 0 == dice(2) ? end(terms(assetId)) :
            null == venue().participants().apiKeys().get("w" + trader) && 0 == dice(2) ? end(key(trader)) :
            venue().killSwitches().isKilled(Scope.PARTICIPANT, system.participantId()) && 0 == dice(4) ?
            admin.release(0, Scope.PARTICIPANT, system.participantId()) : 0;
        if (length > 0)
        {
            send(OPERATOR, length);
        }
        return length > 0;
    }

    private void setting()
    {
        switch (dice(10))
        {
            case 0 -> send(OPERATOR, terms(asset()));
            case 1 -> send(OPERATOR, admin.revokeApiKey(0, "w" + (1 + dice(2 * RandomFlow.TRADERS))));
            case 2 -> send(OPERATOR, admin.kill(0, Scope.PARTICIPANT, 0 == dice(3) ? custodian(asset()) : 99));
            case 3 -> send(OPERATOR, admin.setFees(0, dice(5) - 1, dice(2), -1, -1, -1));
            case 4, 5 -> send(OPERATOR, begin(new SetFeesEncoder()).participantId(dice(3) > 0 ? -1 : 1 + dice(3))
                .feeClass(dice(2)).makerRate(0 == dice(10) ? 1 : 0).takerRate(dice(6_000)).auctionRate(dice(4_000))
                .makerRebateRate(0 == dice(20) ? flow.random.nextInt() : dice(6_000)).why(encoder.why));
            case 6, 7 -> Arrays.stream(ASSETS).distinct().forEach(this::endDebt);
            default -> send(OPERATOR, tiers());
        }
    }

    private void endDebt(final int assetId)
    {
        final var held = venue().accounts().debtors();
        if (held.holds.count() > 0)
        {
            final long balance = held.heldBalances.get(held.holds.at(0));
            send(OPERATOR, begin(new SettleDebtEncoder()).accountId(balance >> Integer.SIZE).assetId((int)balance)
                .endHold((short)1).why(encoder.why));
        }
        final int[] debtors = venue().accounts().debtors().accountsIn(assetId);
        final int accountId = 0 == debtors.length ? dice(9) : any(debtors);
        final int way = ifOwned(dice(3));
        if (0 == way)
        {
            encoder.requestKey = 0;
            send(OPERATOR, encoder.adjustBalance(0, accountId, assetId, 100 * unit(assetId)));
        }
        send(OPERATOR, begin(new SettleDebtEncoder()).accountId(accountId).assetId(assetId)
            .writeOff((short)(1 == way ? 1 : 0)).payerAccountId(2 == way ? dice(9) : 0).why(encoder.why));
    }

    // An older behaviour would refuse the whole message for a field that it lacks.
    private int ifOwned(final int field)
    {
        return venue().behaviour().has(Feature.OWNED_PAYMENTS) ? field : 0;
    }

    private int named(final int senderId)
    {
        return ifOwned(OPERATOR == senderId || 0 == dice(40) ? any(List.of(0, 0, -1, id("bank"), id("vault"), 1)) : 0);
    }

    private int assetVersion()
    {
        return ifOwned(0 == dice(6) ? 1 + dice(2) : 0);
    }

    private SetFundingTermsEncoder terms(final int assetId)
    {
        final long unit = unit(assetId);
        return begin(new SetFundingTermsEncoder()).assetId(assetId).why(encoder.why)
            .custodianId(0 == dice(8) ? dice(14) - 1 : id(0 == dice(4) ? "vault" : "bank"))
            .minimumMinor(dice(3) * unit).feeMinor(0 == dice(30) ? flow.random.nextLong() : dice(3))
            .dayLimitMinor(limit(150 * unit)).approvalAboveMinor(limit(60 * unit))
            .custodianDayLimitMinor(limit(2_000 * unit)).destinationWaitNs(dice(2) * dice(20_000_000));
    }

    private long limit(final long minor)
    {
        return 0 == dice(3) ? -1 : flow.random.nextLong(minor);
    }

    private AddApiKeyEncoder key(final int trader)
    {
        return begin(new AddApiKeyEncoder()).keyId("w" + trader).participantId(trader).kind(KeyKind.ED25519)
            .rights(KeyRights.TRADE).expireTimeNs(0).mayWithdraw((short)1).why(encoder.why);
    }

    private SetFeeTiersEncoder tiers()
    {
        final int count = 0 == dice(20) ? 0 : 1 + dice(5);
        final SetFeeTiersEncoder command = begin(new SetFeeTiersEncoder()).why(encoder.why)
            .assetId(0 == count ? 0 : 0 == dice(20) ? dice(4) : 1);
        final SetFeeTiersEncoder.RatesEncoder rows = command.ratesCount(count);
        long volumeMinor = 0;
        for (int i = 0; i < count; i++)
        {
            final int maker = dice(6_000) - 4_000;
            volumeMinor += 0 == dice(8) ? 0 : 1 + dice(1 << 18 + 2 * i);
            rows.next().volumeMinor(volumeMinor).feeClass(dice(2)).makerRate(Math.max(0, maker))
                .takerRate(dice(5_000)).auctionRate(dice(3_000)).makerRebateRate(Math.max(0, -maker));
        }
        return command;
    }

    private int anybody()
    {
        return venue().participants().at(dice(venue().participants().count())).participantId();
    }

    private void onboard()
    {
        final int sender = 0 == dice(10) ? anybody() : id("signup");
        final String name = 0 == dice(8) ? any(List.of("trader1", "C0", "")) : "c" + dice(CUSTOMERS);
        final Participant known = venue().participants().named(name);
        if (null == known || known.accountIds().isEmpty() || 0 == dice(4))
        {
            send(sender, begin(new OnboardTraderEncoder()).name(name).keyId(name + (0 == dice(8) ? "b" : ""))
                .kind(KeyKind.ED25519).rights(KeyRights.TRADE).mayWithdraw((short)1).why(encoder.why));
            return;
        }
        send(sender, begin(new ReportIdentityCheckEncoder()).accountId(known.accountIds().getInt(0))
            .status(0 == dice(3) ? any(List.of(AccountStatus.values())) : AccountStatus.VERIFIED)
            .reference(0 == dice(10) ? "a@b" : "check-" + dice(9)).why(encoder.why));
    }

    private void destination()
    {
        final int trader = trader();
        if (dice(6) > 0)
        {
            send(trader, begin(new AddDestinationEncoder()).assetId(asset()).address(address()).tag(tag())
                .keyId(keyId(trader)).why(encoder.why));
            return;
        }
        final Destination known = destination(trader);
        send(0 == dice(2) ? trader : dice(6), begin(new RemoveDestinationEncoder()).participantId(trader)
            .assetId(known.assetId()).address(known.address()).tag(known.tag()).why(encoder.why));
    }

    private Destination destination(final int trader)
    {
        final List<Destination> own = custody().destinations().of(trader);
        return own.isEmpty() || 0 == dice(20) ? new Destination(asset(), address(), tag(), 0, false) : any(own);
    }

    private void deposit()
    {
        final Payment known = 0 == dice(2) ? payment(Payment::isDeposit) : null;
        final PaymentStatus status = 0 == dice(20) ? any(List.of(PaymentStatus.values())) :
            PaymentStatus.get((short)(1 + dice(null == known && dice(8) > 0 ? 2 : 3)));
        if (null != known)
        {
            report(known.instruction(), known.reference(), status, 0 == dice(15) ? 1 : 0);
            return;
        }
        final int assetId = asset();
        final int accountId = venue().accounts().ids().id(dice(venue().accounts().count() + 2));
        report(new Payment.Instruction(PaymentKind.DEPOSIT, 0, accountId, assetId, amount(assetId, 100), 0, "", "", ""),
            0 == dice(30) ? "" : "d" + names++, status, 0);
    }

    private void report(
        final Payment.Instruction deposit, final String reference, final PaymentStatus status, final long moreMinor)
    {
        final long availableMinor = venue().accounts().balances().available(
            venue().accounts().balances().find(deposit.accountId(), deposit.assetId()));
        if (PaymentStatus.REVERSED == status && 0 == dice(3))
        {
            // The money is spent.
            encoder.requestKey = 0;
            send(OPERATOR, encoder.adjustBalance(0, deposit.accountId(), deposit.assetId(), dice(2) - availableMinor));
        }
        final int senderId = custodian(deposit.assetId());
        send(senderId, begin(new ReportDepositEncoder()).accountId(deposit.accountId())
            .assetId(deposit.assetId()).amountMinor(deposit.amountMinor() + moreMinor).status(status)
            .reference(reference).custodianId(named(senderId)).assetVersion(assetVersion()).why(encoder.why));
        note(firstDeposit(deposit.assetId(), reference));
        if (venue().accounts().funds().debtMinor(deposit.accountId(), deposit.assetId()) > 0 && 0 == dice(2))
        {
            endDebt(deposit.assetId());
        }
    }

    private void request()
    {
        final Payment known = 0 == dice(8) ? payment((each) -> !each.isDeposit()) : null;
        final int trader = null == known ? trader() : known.instruction().participantId();
        final Destination to = destination(trader);
        final List<Integer> accounts = venue().participants().get(trader).accountIds();
        final Payment.Instruction wanted = null != known ? known.instruction() : new Payment.Instruction(
            PaymentKind.WITHDRAWAL, trader, accounts.isEmpty() || 0 == dice(30) ? dice(20) : any(accounts),
            to.assetId(), amount(to.assetId(), 30), 0, "w" + names++, to.address(), to.tag());
        final boolean includesFee = venue().behaviour().has(Feature.INCLUDED_FEES) && 0 == names % 4;
        send(trader, begin(new RequestWithdrawalEncoder()).accountId(wanted.accountId()).assetId(wanted.assetId())
            .amountMinor(wanted.amountMinor() + (0 == dice(6) ? 1 : 0)).address(wanted.address()).tag(wanted.tag())
            .clientId(wanted.clientId()).keyId(keyId(trader)).feeIncluded((short)(includesFee ? 1 : 0))
            .why(encoder.why));
    }

    private void advance()
    {
        final Payment found = payment(0 == dice(5) ? (each) -> true : Payment::holdsFunds);
        if (null == found)
        {
            request();
            return;
        }
        final long paymentId = found.paymentId() + (0 == dice(40) ? 1 : 0);
        final int dice = dice(10);
        if (0 == dice)
        {
            send(0 == dice(8) ? trader() : found.instruction().participantId(),
                begin(new CancelWithdrawalEncoder()).paymentId(paymentId).why(encoder.why));
        }
        else if (1 == dice || dice < 8 && PaymentStatus.AWAITING_APPROVAL == found.status())
        {
            send(0 == dice(2) ? OPERATOR : RandomFlow.RISK_OFFICER, begin(new DecideWithdrawalEncoder())
                .paymentId(paymentId).approved((short)(0 == dice(4) ? dice(3) : 1)).why(encoder.why));
        }
        else
        {
            final PaymentStatus status = 0 == dice(3) ? PaymentStatus.get((short)(5 + dice(4))) :
                found.isUntaken() ? PaymentStatus.TAKEN : PaymentStatus.COMPLETED;
            send(custodian(found.instruction().assetId()), begin(new ReportWithdrawalEncoder()).paymentId(paymentId)
                .status(status).reference(0 == dice(8) ? "" : "p" + dice(2)).assetVersion(assetVersion())
                .why(encoder.why));
            note(custody().payments().get(paymentId));
        }
    }

    private Payment firstDeposit(final int assetId, final String reference)
    {
        return custody().payments().deposits(assetId, reference).stream().findFirst().orElse(null);
    }

    private void note(final Payment payment)
    {
        if (null != payment && payment.hasTerms() && payment.custodianId() >= 0)
        {
            list.put(payment.isDeposit() ? payment.instruction().assetId() + payment.reference() : payment.paymentId(),
                payment);
        }
    }

    // Of the list, it gives the newest rows and those that differ. A reconciled venue gets them too, now and then.
    private void reconcile(final int assetId)
    {
        final int epoch = venue().lineage().epoch();
        final Custody.FundedAsset asset = custody().asset(assetId);
        if (!reconciliation.isEmpty() || (null == asset || asset.reconciledEpoch == epoch) && dice(20) > 0)
        {
            advance();
            return;
        }
        final List<Payment> rows = new ArrayList<>(list.values());
        rows.removeIf((each) -> each.instruction().assetId() != assetId);
        for (int i = 0; i < rows.size(); i++)
        {
            final Payment row = rows.get(i);
            final Payment there = row.isDeposit() ?
                firstDeposit(assetId, row.reference()) : custody().payments().get(row.paymentId());
            if (i >= rows.size() - 4 || null == there || there.status() != row.status())
            {
                reconciliation.add(
                    row.isDeposit() ? () -> report(row.instruction(), row.reference(), row.status(), 0) :
                    () -> restate(row, row.status(), row.reference()));
            }
        }
        // As if a better copy had brought its end back.
        final Payment ended = payment((each) -> !each.isDeposit() && !each.isOpen());
        if (null != ended && ended.instruction().assetId() == assetId)
        {
            reconciliation.add(() -> restate(ended, 0 == dice(2) ? PaymentStatus.TAKEN : PaymentStatus.COMPLETED, "p"));
        }
        reconciliation.add(() -> send(custodian(assetId), begin(new EndReconciliationEncoder()).assetId(assetId)
            .epoch(0 == dice(10) ? dice(2) : epoch).why(encoder.why)));
        custody().payments().forEachProvisional(assetId, 0,
            (row, each) -> !new Doubts(venue()).isUnplaced(each) || reconciliation.add(() -> place(each)));
        reconciliation.add(() -> send(OPERATOR, begin(new EndReconciliationEncoder()).assetId(assetId).epoch(epoch)
            .custodianId(0 == dice(3) ? named(OPERATOR) : ifOwned(-1)).why(encoder.why)));
    }

    private void place(final Payment payment)
    {
        if (null != payment && venue().behaviour().has(Feature.PLACED_PAYMENTS))
        {
            final int assetId = payment.instruction().assetId();
            final var actions = venue().assets().actionLog().after(assetId, 0);
            send(OPERATOR, begin(new PlacePaymentEncoder()).paymentId(payment.paymentId()).assetId(assetId)
                .beforeActionId(actions.isEmpty() || 0 == dice(3) ? dice(5) / 4 : any(actions).actionId())
                .why(encoder.why));
        }
    }

    private void restate(final Payment row, final PaymentStatus status, final String reference)
    {
        final Payment.Instruction taken = row.instruction();
        final int senderId = custodian(taken.assetId());
        final Payment there = custody().payments().get(row.paymentId());
        final String tag = null != there && there.isForgotten() && 0 == row.paymentId() % 2 ? "" : taken.tag();
        send(senderId, begin(new RestateWithdrawalEncoder()).why(encoder.why)
            .custodianId(named(senderId)).assetVersion(assetVersion())
            .paymentId(0 == dice(20) ? row.paymentId() + dice(3) - 1 : row.paymentId()).accountId(taken.accountId())
            .amountMinor(0 == dice(10) ? 1_000 * taken.amountMinor() : taken.amountMinor()).feeMinor(taken.feeMinor())
            .assetId(taken.assetId()).address(taken.address()).tag(tag).clientId(taken.clientId())
            .status(0 == dice(5) ? PaymentStatus.get((short)(5 + dice(6))) : status).reference(reference));
    }

    private MessageEncoderFlyweight query()
    {
        return switch (dice(4))
        {
            case 0 -> begin(new PaymentQueryEncoder()).view(PaymentView.get((short)(1 + dice(5))))
                .kind(any(List.of(PaymentKind.values()))).participantId(trader()).cursor(dice(3) * dice(30))
                .assetId(dice(2) * asset()).reference("d" + dice(names + 1));
            case 1 -> begin(new FundingTermsQueryEncoder()).afterAssetId(dice(6) - 1);
            case 2 -> begin(new DestinationQueryEncoder()).participantId(trader());
            default -> begin(new FeeTierQueryEncoder());
        };
    }

    // One of the last few that fit; null for none.
    private Payment payment(final Predicate<Payment> fits)
    {
        final Payments payments = custody().payments();
        final List<Payment> found = new ArrayList<>();
        final int countMax = remembered.isEmpty() || 0 == dice(2) ? 8 : Integer.MAX_VALUE;
        for (int row = payments.count() - 1; row >= 0 && found.size() < countMax; row--)
        {
            if (fits.test(payments.at(row)))
            {
                found.add(whole(payments.at(row)));
            }
        }
        return found.isEmpty() ? null : any(found);
    }

    private int custodian(final int assetId)
    {
        final int id = custody().custodianOf(assetId);
        return id < 0 || 0 == dice(12) ? any(List.of(OPERATOR, OPERATOR, id("vault"), id("signup"), 1)) : id;
    }

    private int trader()
    {
        return 0 == dice(8) ? id("c" + dice(CUSTOMERS)) : 1 + dice(RandomFlow.TRADERS);
    }

    private String keyId(final int trader)
    {
        return 0 == dice(25) ? any(List.of("w1", "key1", "")) :
            trader > RandomFlow.TRADERS ? venue().participants().get(trader).credential().name() : "w" + trader;
    }

    // The operator's where nobody has the name.
    private int id(final String name)
    {
        final Participant participant = venue().participants().named(name);
        return null == participant ? OPERATOR : participant.participantId();
    }

    private int asset()
    {
        return 0 == dice(30) ? dice(12) : any(ASSETS);
    }

    private static long unit(final int assetId)
    {
        return 4 == assetId ? 1 : 1_000;
    }

    private long amount(final int assetId, final int unitsMax)
    {
        return 0 == dice(40) ? flow.random.nextLong() >> dice(4) : 1 + flow.random.nextLong(unitsMax * unit(assetId));
    }

    private String address()
    {
        return 0 == dice(30) ? "a b" : "iban-" + dice(2);
    }

    private String tag()
    {
        return 0 == dice(5) ? "memo" : "";
    }

    private void send(final int participantId, final MessageEncoderFlyweight message)
    {
        send(participantId, end(message));
    }

    // By a connection of this flow's own, or now and then by the gateway's.
    private void send(final int participantId, final int length)
    {
        final boolean isByGateway = participantId > OPERATOR && 0 == dice(5);
        final Session session = session(isByGateway ? GATEWAY : participantId);
        if (null == session || null == session.connection())
        {
            return;
        }
        encoder.buffer.putLong(
            MessageHeaderEncoder.ENCODED_LENGTH, session.connection().outcomes().last() + 1, ByteOrder.LITTLE_ENDIAN);
        encoder.buffer.putInt(length, participantId, ByteOrder.LITTLE_ENDIAN);
        flow.input.onMessage(
            session.sessionId(), encoder.buffer, length + (isByGateway ? Integer.BYTES : 0), flow.nowNs());
    }

    // Null for somebody who may not log on.
    private Session session(final int participantId)
    {
        final Session open = venue().sessions().get(sessions.getOrDefault(participantId, 0L));
        if (null == open || null == open.connection() || open.isFenced())
        {
            final CommandEncoder resume = new CommandEncoder();
            sessions.put(participantId, ++nextSession);
            flow.input.onOpen(nextSession, participantId, flow.nowNs());
            flow.input.onMessage(nextSession, resume.buffer, resume.resume(0, CONNECTION), flow.nowNs());
        }
        return venue().sessions().get(sessions.get(participantId));
    }

    private <E extends MessageEncoderFlyweight> E begin(final E message)
    {
        return GoldenListings.begin(encoder, message);
    }

    private int end(final MessageEncoderFlyweight message)
    {
        return SchemaVersion.rewriteAsOldest(
            encoder.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    private Venue venue()
    {
        return flow.exchange.venue();
    }

    private Custody custody()
    {
        return venue().custody();
    }

    private int dice(final int sides)
    {
        return flow.random.nextInt(sides);
    }

    private int any(final int[] choices)
    {
        return choices[dice(choices.length)];
    }

    private <T> T any(final List<T> choices)
    {
        return choices.get(dice(choices.size()));
    }
}
