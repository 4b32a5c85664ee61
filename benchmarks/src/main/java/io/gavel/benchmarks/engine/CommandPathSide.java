package io.gavel.benchmarks.engine;

import io.gavel.engine.Exchange;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.RejectReason;

/**
 * The whole state machine of this exchange: encoded commands of sessions in, batches of encoded events out; between
 * them idempotency, risk limits, money and shares, matching, fees and settlement.
 */
public final class CommandPathSide implements EngineSide
{
    // More than the set-up of a slice, or one command, can write.
    private static final int FIRST_BYTES = 1 << 24;

    private final Exchange exchange;
    private final CommandTape.Reader tape;
    // Null where each entry of the tape is one command.
    private final BatchTape batches;
    private final EventBuffer events;
    private final OrderCommands commands;

    /** How the flow's commands arrive. */
    enum Input
    {
        /** One by one, with client order ids that count up. */
        PLAIN,

        /** One by one, with a UUID as each client order id. */
        RANDOM_IDS,

        /** In batches, through one gateway's session. Only whole slices can be run. */
        BATCHES
    }

    private CommandPathSide(
        final Exchange exchange,
        final CommandTape.Reader tape,
        final BatchTape batches,
        final EventBuffer events,
        final OrderCommands commands)
    {
        this.exchange = exchange;
        this.tape = tape;
        this.batches = batches;
        this.events = events;
        this.commands = commands;
    }

    /**
     * Encodes the flow, as its brokers do, who learn the venue's ids of their orders from the reports. The venue has
     * eight participants, a thousand accounts or as many as instruments, limits and fees.
     *
     * @return makes venues at the beginning of the flow.
     * @throws CommandFailure where the venue refuses a command.
     */
    public static Maker prepare(final OrderFlow flow)
    {
        return prepare(flow, Input.PLAIN);
    }

    /** Encodes the flow in another way, for the usual venue. */
    static Maker prepare(final OrderFlow flow, final Input input)
    {
        return prepare(flow, VenueShape.of(flow.symbols()), input);
    }

    /** Encodes the flow for any venue that has all its instruments. */
    static Maker prepare(final OrderFlow flow, final VenueShape venue, final Input input)
    {
        final CommandTape tape = new CommandTape();
        final VenueCommands operator = new VenueCommands(tape);
        venue.encode(operator);
        final BatchTape batches = Input.BATCHES == input ? new BatchTape(flow) : null;
        if (null != batches)
        {
            operator.sendThroughGateway(venue.participants(), batches);
        }
        final int sessions = venue.participants() + (null == batches ? 0 : 1);
        final int setUp = (int)tape.commands();
        final OrderCommands commands = new OrderCommands(flow, venue, operator, Input.RANDOM_IDS == input);
        final EventBuffer first = new EventBuffer(FIRST_BYTES);
        final CommandTape.Reader reader = tape.reader();
        final Exchange exchange = setUp(first, reader, sessions, setUp);
        final int[] bytes = new int[flow.size()];
        for (int i = 0; i < flow.size(); i++)
        {
            commands.encode(i);
            tape.end();
            reader.replay(exchange, 1);
            bytes[i] = first.position();
            first.drain(new Learner(flow, commands, i));
        }
        final int capacity = (int)Math.max(SLICE * 1_024, flow.sliceMax(bytes));
        return () ->
        {
            final EventBuffer events = new EventBuffer(capacity);
            final CommandTape.Reader single = tape.reader();
            return new CommandPathSide(setUp(events, single, sessions, setUp),
                null == batches ? single : batches.reader(), batches, events, commands);
        };
    }

    /** A venue that has executed the first commands of a tape, which make it. */
    private static Exchange setUp(
        final EventBuffer events, final CommandTape.Reader tape, final int sessions, final int commands)
    {
        final Exchange exchange = VenueCommands.withSessions(events, sessions);
        for (int left = commands; left > 0; left -= SLICE)
        {
            tape.replay(exchange, Math.min(left, SLICE));
            events.clear();
        }
        return exchange;
    }

    @Override
    public void run(final int from, final int to)
    {
        tape.replay(exchange, null == batches ? to - from : batches.entries(from, to));
    }

    @Override
    public void drain(final FlowDigest digest)
    {
        events.drain(new Digester(commands, digest));
    }

    @Override
    public void discard()
    {
        events.clear();
    }

    /** Takes reports to a digest. */
    private record Digester(OrderCommands commands, FlowDigest digest) implements EventBuffer.ReportListener
    {
        @Override
        public void onReport(final ExecutionReportDecoder report)
        {
            final long number = number(report);
            switch (report.execType())
            {
                case NEW -> digest.onAccepted(number, report.priceTicks(), report.orderQtyLots());
                case CANCELED -> digest.onCanceled(number, report.lastQtyLots());
                case REPLACED -> digest.onReplaced(number, report.priceTicks(), report.leavesQtyLots());
                default -> throw new IllegalStateException("order " + number + " of the flow: " + report.execType() +
                    " " + report.rejectReason());
            }
        }

        @Override
        public void onTrade(final long resting, final ExecutionReportDecoder aggressor)
        {
            digest.onTrade(number(aggressor), resting, aggressor.lastPxTicks(), aggressor.lastQtyLots());
        }

        @Override
        public long number(final ExecutionReportDecoder report)
        {
            return commands.number(report);
        }
    }

    /** The brokers: learn the venue's ids of their orders. */
    private record Learner(OrderFlow flow, OrderCommands commands, int index) implements EventBuffer.ReportListener
    {
        @Override
        public void onReport(final ExecutionReportDecoder report)
        {
            if (RejectReason.NONE != report.rejectReason())
            {
                throw new CommandFailure("flow " + flow.name() + ": the venue refuses command " + (index + 1) +
                    ", " + report.rejectReason() + ": all money, and all shares of an instrument, have to stay below " +
                    "2^62, so give a flow of smaller prices or quantities");
            }
            if (ExecType.NEW == report.execType())
            {
                commands.accepted(flow.order(index), report.orderId());
            }
        }

        @Override
        public void onTrade(final long resting, final ExecutionReportDecoder aggressor)
        {
            // Told when the flow is run.
        }

        @Override
        public long number(final ExecutionReportDecoder report)
        {
            return 0;
        }
    }
}
