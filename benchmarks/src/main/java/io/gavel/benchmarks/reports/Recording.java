package io.gavel.benchmarks.reports;

import io.gavel.benchmarks.engine.VenueCommands;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.account.Ledger;
import io.gavel.events.EventSource;
import io.gavel.events.TypedEvents;
import io.gavel.format.UncheckedIo;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderAddedDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.EventStream;
import io.gavel.venue.PackedEvents;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A day of the real state machine's events, in a file: 100 brokers with ten accounts each trade 100 instruments, and
 * pay fees. Its last command is of the next day. A position is an offset in the file.
 */
final class Recording implements EventSource
{
    /** The answer to the last command, and the account that it adds. */
    static final int NEXT_DAY_EVENTS = 2;

    private static final int ACCOUNTS = 1_000;
    private static final int BROKERS = 100;
    private static final int INSTRUMENTS = 100;
    private static final int CYCLE = 20;
    private static final long FUNDS = 1L << 40;
    private static final long OPENING_NS = Duration.ofDays(20_000).toNanos();
    private static final long COMMAND_NS = 1_000_000_000 / 43_000;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int BATCHES_PER_POLL = 64;

    private final Path file;
    private final long[] cashMinor = new long[ACCOUNTS + 1];
    private long orders;
    private long executions;
    private long events;
    private volatile long eventSeqMax = Long.MAX_VALUE;

    /** What the brokers send. */
    enum Mix
    {
        /** Of 20 commands, 8 are new orders, 5 replaces, 6 cancels, and one trades twice. */
        USUAL,
        /** Every order is one side of a trade. */
        ALL_TRADE
    }

    Recording(final Path file, final Mix mix, final long wantedOrders, final Progress progress) throws IOException
    {
        this.file = file;
        try (DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)))
        {
            new Maker(out).make(mix, wantedOrders, progress);
        }
    }

    /** Commands of brokers: new orders, replaces and cancels. */
    long orders()
    {
        return orders;
    }

    long executions()
    {
        return executions;
    }

    /** Also the eventSeq of the last. */
    long events()
    {
        return events;
    }

    /** What the state machine says that an account has at the end, in 1/10,000 USD. */
    long cashMinor(final int accountId)
    {
        return cashMinor[accountId];
    }

    /** Any thread: its streams wait behind the batch that has an event. */
    void holdAt(final long eventSeq)
    {
        eventSeqMax = eventSeq;
    }

    @Override
    public Projection.Stream apply(final Checkpoint from, final EventListener listener)
    {
        return UncheckedIo.call(() -> new Replay(from, listener));
    }

    private final class Replay implements Projection.Stream
    {
        private final DataInputStream in;
        private final EventListener listener;
        private final UnsafeBuffer batch = new UnsafeBuffer(new byte[EventStream.BATCH_BYTES_MAX]);
        private final PackedEvents batches = new PackedEvents();
        private final EventStream.EventConsumer consumer = this::onEvent;
        private long eventSeq;
        private long position;

        Replay(final Checkpoint from, final EventListener listener) throws IOException
        {
            this.listener = listener;
            eventSeq = from.eventSeq();
            position = from.position();
            in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES));
            in.skipNBytes(position);
            listener.onBegin(from);
        }

        @Override
        public int poll()
        {
            try
            {
                int count = 0;
                for (; count < BATCHES_PER_POLL && eventSeq < Math.min(events, eventSeqMax); count++)
                {
                    final int length = in.readInt();
                    in.readFully(batch.byteArray(), 0, length);
                    batches.forEachEvent(batch, 0, length, consumer);
                    position += Integer.BYTES + length;
                }
                return count;
            }
            catch (final IOException e)
            {
                throw new UncheckedIOException(e);
            }
        }

        private void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
        {
            listener.onEvent(templateId, buffer, offset, length, seq);
            eventSeq = seq;
        }

        @Override
        public Checkpoint reached()
        {
            return new Checkpoint(eventSeq, position);
        }

        @Override
        public void close()
        {
            CloseHelper.close(in);
        }
    }

    private final class Maker implements EngineOutput
    {
        private final DataOutputStream out;
        private final byte[] batch = new byte[EventStream.BATCH_BYTES_MAX];
        private final Random random = new Random(1);
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final TypedEvents rested =
            new TypedEvents().on(new OrderAddedDecoder(), added -> this.restedOrderId = added.orderId());
        private final Exchange exchange = VenueCommands.withSessions(this, BROKERS);
        private final VenueCommands commands = new VenueCommands(this::execute);
        private long restedOrderId;
        private long nowNs = OPENING_NS;

        Maker(final DataOutputStream out)
        {
            this.out = out;
        }

        private void execute(
            final long sessionId, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
        {
            nowNs += COMMAND_NS;
            exchange.onMessage(sessionId, buffer, offset, length, nowNs);
        }

        @Override
        public void onEventBatch(
            final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
        {
            EventStream.forEachEvent(header, buffer, offset, length,
                (templateId, event, at, eventLength, seq) -> rested.onMessage(event, at));
            buffer.getBytes(offset, batch, 0, length);
            events = lastSeq;
            try
            {
                out.writeInt(length);
                out.write(batch, 0, length);
            }
            catch (final IOException e)
            {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason reason)
        {
            if (RejectReason.NONE != reason)
            {
                throw new CommandFailure("the state machine rejected a command of the recording: " + reason);
            }
        }

        void make(final Mix mix, final long wantedOrders, final Progress progress)
        {
            setUp();
            for (; orders < wantedOrders; orders += Mix.USUAL == mix ? CYCLE : 2)
            {
                progress.onProgress("recording", orders, wantedOrders);
                cycle(Mix.USUAL == mix ? 8 : 1, Mix.USUAL == mix ? 2 : 1);
            }
            executions = 2 * exchange.venue().matchId();
            final Ledger ledger = exchange.venue().accounts().balances();
            Arrays.setAll(cashMinor, id -> 0 == id ? 0 : ledger.balance(ledger.find(id, 1)));
            nowNs += Duration.ofDays(1).toNanos();
            commands.addAccount(1);
        }

        private void setUp()
        {
            commands.resume(VenueCommands.OPERATOR_SESSION);
            IntStream.range(0, INSTRUMENTS).forEach(i -> commands.addShare("S" + i, 100));
            for (int broker = 0; broker < BROKERS; broker++)
            {
                commands.addTrader("broker" + broker);
                commands.resume(VenueCommands.session(broker));
            }
            for (int accountId = 1; accountId <= ACCOUNTS; accountId++)
            {
                commands.addAccount(accountId % BROKERS + 1);
                commands.depositMoney(accountId, FUNDS);
                for (int instrumentId = 1; instrumentId <= INSTRUMENTS; instrumentId++)
                {
                    commands.depositShares(accountId, instrumentId, FUNDS);
                }
            }
            commands.addAccount(1);
            commands.fees(ACCOUNTS + 1, 100, 300);
        }

        // Those that don't trade are cancelled, all but one after a replace.
        private void cycle(final int resting, final int trading)
        {
            final int instrumentId = 1 + random.nextInt(INSTRUMENTS);
            final long priceTicks = 10_000 + random.nextInt(100);
            final long lots = 1 + random.nextInt(100);
            for (int i = 0; i < resting; i++)
            {
                final int broker = order(instrumentId, Side.SELL, priceTicks, lots, i);
                if (i > trading)
                {
                    commands.replace(broker, restedOrderId, priceTicks + 1, lots);
                }
                if (i >= trading)
                {
                    commands.cancel(broker, restedOrderId);
                }
            }
            order(instrumentId, Side.BUY, priceTicks, trading * lots, resting);
        }

        private int order(final int instrumentId, final Side side, final long priceTicks, final long lots, final int i)
        {
            final int accountId = 1 + random.nextInt(ACCOUNTS);
            commands.order(accountId % BROKERS, accountId, Long.toString(orders + i + 1), instrumentId, side,
                priceTicks, lots, Side.BUY == side ? TimeInForce.IOC : TimeInForce.GTC);
            return accountId % BROKERS;
        }
    }
}
