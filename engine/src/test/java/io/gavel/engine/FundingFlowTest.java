package io.gavel.engine;

import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.funding.Forgetting;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.Session;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.RejectReason;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Holds the engine against {@link FundingModel}, {@link FeeModel} and {@link VenueChecks}, while payments mix with all
 * else that a venue does: trading, busts, corporate actions, switches, new days, restarts, and restores that lose the
 * end of the log. One seed again: {@code -Dflow.seed=N}.
 */
class FundingFlowTest
{
    private static final int STEPS = 4_000;
    private static final int LOST_INPUTS_MAX = 500;
    private static final int TRACED = 12;
    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final int BEHAVIOUR = Behaviour.NEWEST;

    // How often each thing happened: a flow that never got there proves nothing.
    private final Map<String, Long> seen = new TreeMap<>();
    private final List<Consumer<Run>> log = new ArrayList<>();
    private Run run;
    private boolean forgets;

    /** An engine with its models. A second one starts again and again from its own snapshot, and must do the same. */
    private final class Run
    {
        private final RecordedOutput output = new RecordedOutput();
        private final Exchange exchange = new Exchange(output, BEHAVIOUR);
        private final Venue venue = exchange.venue();
        private final VenueChecks checks = new VenueChecks(exchange);
        private final FundingModel funding = new FundingModel(venue);
        private final FeeModel fees = new FeeModel(venue);
        private final InboundMessage command = new InboundMessage();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final Deque<byte[]> lastEvents = new ArrayDeque<>();
        private final RecordedOutput restartedOutput = new RecordedOutput();
        private Exchange restarted = new Exchange(restartedOutput, BEHAVIOUR);
        private final Set<Long> forgotten = new HashSet<>();
        private boolean isCommand;

        private Run()
        {
            output.consumer = this::onEvent;
        }

        private void onMessage(final long sessionId, final DirectBuffer message, final long nowNs)
        {
            // The engine would fire it first, and the model must see what comes of that.
            final long calendarNs = venue.timers().deadlineNs(Timers.CALENDAR);
            final long timerId = venue.timers().id(Timers.CALENDAR);
            if (0 != calendarNs && calendarNs <= nowNs)
            {
                apply((each) -> each.onTimer(timerId, nowNs));
            }
            final Session session = venue.sessions().get(sessionId);
            command.wrap(message, 0, message.capacity());
            isCommand = InboundMessage.Kind.ADMIN == command.kind() && RejectReason.NONE == command.reason() &&
                null != session && null != session.connection();
            if (isCommand)
            {
                funding.before(
                    command, venue.participants().get(session.participantId()), Math.max(nowNs, venue.timeNs()));
            }
            apply((each) -> each.onMessage(sessionId, message, 0, message.capacity(), nowNs));
        }

        private void apply(final Consumer<Exchange> input)
        {
            input.accept(exchange);
            input.accept(restarted);
            isCommand = false;
            checks.check();
            fees.check();
            funding.checkDebts();
        }

        // Events come once the command is done.
        private void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
        {
            lastEvents.add(new byte[length]);
            buffer.getBytes(offset, lastEvents.getLast());
            if (lastEvents.size() > TRACED)
            {
                lastEvents.remove();
            }
            checks.onEvent(templateId, buffer, offset, length, eventSeq);
            fees.onEvent(templateId, buffer, offset);
            if (AdminReportDecoder.TEMPLATE_ID == templateId && isCommand)
            {
                final AdminReportDecoder report = new AdminReportDecoder().wrapAndApplyHeader(buffer, offset, header);
                funding.after(report.rejectReason(), report.resultId());
                see(report.rejectReason().name(), 1);
                see("forgotten one named", forgotten.contains(report.resultId()) ? 1 : 0);
            }
            else if (CorporateActionBeganDecoder.TEMPLATE_ID == templateId)
            {
                final var action = new CorporateActionBeganDecoder().wrapAndApplyHeader(buffer, offset, header);
                funding.onAction(action);
                see(action.actionType().name(), 1);
            }
            else if (PaymentChangedDecoder.TEMPLATE_ID == templateId)
            {
                final var change = new PaymentChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
                see(change.previousStatus() + " to " + change.status(), 1);
                see("forgotten to " + change.status(), forgotten.remove(change.paymentId()) ? 1 : 0);
            }
            else if (DebtChangedDecoder.TEMPLATE_ID == templateId)
            {
                final long delta = new DebtChangedDecoder().wrapAndApplyHeader(buffer, offset, header).deltaMinor();
                see(delta > 0 ? "debt made" : "debt paid", 1);
            }
        }

        private void forget(final int keptMax)
        {
            apply((each) -> new Forgetting(each.venue()).forgetBeyond(keptMax));
            final Payments payments = venue.custody().payments();
            IntStream.range(0, payments.count()).mapToObj(payments::at).filter(Payment::isForgotten)
                .forEach((each) -> forgotten.add(each.paymentId()));
        }

        private void restart()
        {
            assertArrayEquals(output.events.toByteArray(), restartedOutput.events.toByteArray());
            assertArrayEquals(output.sessionMessages.toByteArray(), restartedOutput.sessionMessages.toByteArray());
            for (final RecordedOutput each : List.of(output, restartedOutput))
            {
                each.events.reset();
                each.sessionMessages.reset();
            }
            restarted = RecordedOutput.restore(RecordedOutput.snapshot(restarted), restartedOutput);
            assertEquals(exchange.stateHash(), restarted.stateHash());
        }

        private String trace()
        {
            return String.join("\n",
                lastEvents.stream().map((event) -> new MessageText().event(new UnsafeBuffer(event), 0)).toList());
        }
    }

    /** Keeps each input for a restore, and gives it to the engine of the day. */
    private final class Log implements RandomFlow.Input
    {
        @Override
        public void onOpen(final long sessionId, final int participantId, final long nowNs)
        {
            add((to) -> to.apply((each) -> each.onSessionOpened(sessionId, participantId, BY_PASSWORD, nowNs)));
        }

        @Override
        public void onClose(final long sessionId, final long nowNs)
        {
            add((to) -> to.apply((each) -> each.onSessionClosed(sessionId, nowNs)));
        }

        @Override
        public void onMessage(final long sessionId, final DirectBuffer buffer, final int length, final long nowNs)
        {
            final UnsafeBuffer message = new UnsafeBuffer(new byte[length]);
            message.putBytes(0, buffer, 0, length);
            add((to) -> to.onMessage(sessionId, message, nowNs));
        }

        @Override
        public void onTimer(final long timerId, final long nowNs)
        {
            add((to) -> to.apply((each) -> each.onTimer(timerId, nowNs)));
        }

        @Override
        public void onNewTerm(final long nowNs, final int behaviourVersionMax, final int restores)
        {
            add((to) -> to.apply(
                (each) -> each.onNewLeadershipTerm(nowNs, behaviourVersionMax, Restores.leftOpen(restores))));
        }

        private void add(final Consumer<Run> input)
        {
            log.add(input);
            input.accept(run);
        }
    }

    @Test
    void shouldMoveMoneyAsTheNaiveModelDoes()
    {
        runFlows(Integer.getInteger("flow.seeds", 4));

        assertSeen("REQUESTED to TAKEN", "TAKEN to COMPLETED", "CREDITED to REVERSED", "NULL_VAL to COMPLETED",
            "AWAITING_APPROVAL to REQUESTED", "NOT_RECONCILED", "debt made", "debt paid", "rebates", "capped rebates",
            "trades in tiers", "trades older than 30 days", "another custodian's deposit");
    }

    @Test
    void shouldMoveTheSameMoneyWhileItForgets()
    {
        forgets = true;
        runFlows(Integer.getInteger("flow.seeds", 4));

        assertSeen("forgotten one named", "forgotten to REVERSED", "REFERENCE_REUSED", "REQUEST_KEY_REUSED",
            "another custodian's deposit");
    }

    @Test
    @Tag("long")
    void shouldBookLateNewsOfForgottenWithdrawalsInManySeeds()
    {
        forgets = true;
        runFlows(Integer.getInteger("flow.seeds", 60));

        assertSeen("forgotten to COMPLETED", "forgotten to TAKEN", "SPLIT", "CASH_DIVIDEND");
    }

    @Test
    @Tag("long")
    void shouldMeetEveryStatusAndReasonInManySeeds()
    {
        runFlows(60);

        assertSeen("NULL_VAL to TAKEN", "NULL_VAL to FAILED", "REQUESTED to COMPLETED", "REQUESTED to FAILED",
            "TAKEN to FAILED", "REQUESTED to CANCELED", "AWAITING_APPROVAL to DECLINED", "PENDING to REVERSED", "SPLIT",
            "CASH_DIVIDEND", "CANCELED to TAKEN", "CANCELED to COMPLETED");
        // Only older behaviours refuse to reverse a deposit from before a split. A golden script has that.
        assertSeen(Stream.of(RejectReason.values()).filter((reason) -> RejectReason.DEPOSIT_BEFORE_SPLIT != reason)
            .filter((reason) -> reason.value() >= RejectReason.FUNDING_NOT_OFFERED.value() &&
            reason.value() <= RejectReason.INVALID_FEE_TIERS.value()).map(Enum::name).toArray(String[]::new));
    }

    private void assertSeen(final String... things)
    {
        if (null == Long.getLong("flow.seed"))
        {
            assertEquals(List.of(), Stream.of(things).filter((each) -> 0 == seen.getOrDefault(each, 0L)).toList(),
                seen::toString);
        }
    }

    private void see(final String thing, final long times)
    {
        seen.merge(thing, times, Long::sum);
    }

    private void runFlows(final int seeds)
    {
        final Long only = Long.getLong("flow.seed");
        for (long seed = null == only ? 1 : only; seed <= (null == only ? seeds : only); seed++)
        {
            try
            {
                runFlow(seed);
            }
            catch (final RuntimeException | AssertionError e)
            {
                throw new AssertionError(e + "\n" + run.trace() + "\nrun it alone with -Dflow.seed=" + seed, e);
            }
        }
    }

    private void runFlow(final long seed)
    {
        log.clear();
        run = new Run();
        final RandomFlow flow = new RandomFlow(seed, new Log(), run.exchange, run.output);
        final FundingFlow funding = new FundingFlow(flow);
        flow.input.onNewTerm(flow.nowNs(), BEHAVIOUR, 0);
        flow.setUp();
        final int setUpInputs = log.size();
        for (int step = 1; step <= STEPS; step++)
        {
            flow.step();
            if (0 == flow.random.nextInt(3))
            {
                funding.step();
            }
            if (forgets && 0 == flow.random.nextInt(10))
            {
                final int keptMax = flow.random.nextInt(3);
                funding.remember();
                new Log().add((to) -> to.forget(keptMax));
            }
            if (0 == flow.random.nextInt(300))
            {
                run.restart();
            }
            // First days are long, so that their limits are reached. Then they are many, so that trades age.
            if (0 == flow.random.nextInt(step < STEPS * 3 / 4 ? 400 : 25))
            {
                flow.pass(HOUR_NS * flow.random.nextInt(50));
            }
            if (step < STEPS && 0 == step % (STEPS / 3 + 1))
            {
                restore(flow, Math.max(setUpInputs, log.size() - flow.random.nextInt(LOST_INPUTS_MAX)));
            }
        }
        run.restart();
        flow.end();
        run.checks.checkEmpty();
        see("another custodian's deposit", run.funding.depositsOfAnother);
        see("rebates", run.fees.rebates);
        see("capped rebates", run.fees.capped);
        see("trades in tiers", run.fees.inTiers);
        see("trades older than 30 days", run.fees.aged);
    }

    private void restore(final RandomFlow flow, final int keptInputs)
    {
        run.restart();
        run = new Run();
        log.subList(keptInputs, log.size()).clear();
        log.forEach((input) -> input.accept(run));
        // The second that names an epoch is over.
        flow.pass(HOUR_NS);
        flow.input.onNewTerm(flow.nowNs(), BEHAVIOUR, run.venue.lineage().events().restores().size() + 1);
        flow.goOnWith(run.exchange, run.output);
    }
}
