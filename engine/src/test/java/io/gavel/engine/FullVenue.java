package io.gavel.engine;

import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.snapshot.SnapshotOutput;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.TimeInForce.GTC;
import static io.gavel.schema.TimeInForce.IOC;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** In a JVM of its own: fills each table of a venue, and then all of one, with the heap that the capacity asks for. */
final class FullVenue
{
    /** The capacity is three quarters of what is above 24 MiB. A node keeps 160 MiB aside, for what is not here. */
    static final int HEAP_MIB = 56;

    private static final long CAPACITY = 24 << 20;
    // Of those that can be busted, which the capacity does not count.
    private static final long TRADE_BYTES = 360;
    private static final int TRADERS = 4;
    private static final int INSTRUMENTS = 400;
    private static final int BASES = 20;

    private final SmallVenue small = new SmallVenue(CAPACITY, CAPACITY);
    private long far;

    private FullVenue()
    {
        for (int i = 0; i < TRADERS; i++)
        {
            small.addTrader();
        }
        // Each is its own asset, and then they share a few: those trade, so they keep exposures, and few balances.
        for (int i = 1; i < INSTRUMENTS; i++)
        {
            small.addInstrument();
        }
        for (int i = 0; i < INSTRUMENTS; i++)
        {
            small.send(OPERATOR,
                small.encoder.addInstrument(small.seq(OPERATOR), "T" + i, 2 + i % BASES, 1, CommandEncoder.TICK, 1));
        }
        for (int i = 0; i < INSTRUMENTS; i++)
        {
            small.send(OPERATOR, small.encoder.adjustBalance(small.seq(OPERATOR), 1, 2 + i % BASES, 10_000));
            small.send(1,
                small.encoder.newOrder(small.seq(1), 1, i + 1, INSTRUMENTS + 1 + i, Side.SELL, 10_000, 100, GTC));
        }
        assertEquals(NONE, small.buy(1, 100, GTC, "first"));
    }

    public static void main(final String[] args) throws IOException
    {
        final Path file = Path.of(args[0], "snapshot");
        for (final Table table : Table.values())
        {
            new FullVenue().run(List.of(table), file);
        }
        new FullVenue().run(List.of(Table.PRICE_LEVELS, Table.ORDERS, Table.CL_ORD_IDS, Table.BALANCES,
            Table.EXPOSURES, Table.CONNECTIONS, Table.REFERENCE_DATA), file);
    }

    private void run(final List<Table> tables, final Path file) throws IOException
    {
        final long heapBefore = heapBytes();
        for (final Table table : tables)
        {
            for (int trader = 1; trader <= TRADERS; trader++)
            {
                final RejectReason reason = fill(table, trader);
                assertTrue(tables.size() > 1 || reason(table) == reason, table + ": " + reason);
            }
        }
        final Capacity capacity = small.venue().capacity();
        capacity.measure(small.venue());
        final long usedBytes = capacity.usedBytes();
        final long heapBytes = heapBytes() - heapBefore;
        System.out.printf("%s: %d KiB counted, %d KiB of heap, ", tables, usedBytes >> 10, heapBytes >> 10);
        assertTrue(capacity.neededBytes() > CAPACITY * 0.8 && capacity.neededBytes() <= CAPACITY * 1.01,
            "needed " + capacity.neededBytes());
        assertTrue(heapBytes <= usedBytes + small.venue().trades().count() * TRADE_BYTES);

        final long hash = small.exchange.stateHash();
        restart(file);
        assertEquals(hash, small.exchange.stateHash());
        small.venue().capacity().measure(small.venue());
        assertEquals(usedBytes, small.venue().capacity().usedBytes());
        assertEquals(NONE, small.send(1, small.encoder.cancel(small.seq(1), 0, "first")));
        assertEquals(NONE, small.send(OPERATOR, new AdminEncoder(small.encoder).halt(small.seq(OPERATOR), 0)));
        assertEquals(NONE, small.send(OPERATOR, small.encoder.adjustBalance(small.seq(OPERATOR), 1, 1, -1)));
        assertEquals(NONE, small.window(1, 100));
        small.exchange.onSessionOpened(-1, OPERATOR, BY_PASSWORD, 1);
        small.send(-1, small.encoder.resume(0, 1));
        assertEquals(-1, small.venue().participants().get(OPERATOR).connection(1).ownerSessionId());
        System.out.println("restarted");
    }

    private static RejectReason reason(final Table table)
    {
        return switch (table)
        {
            case ORDERS -> RejectReason.ORDERS_FULL;
            case PRICE_LEVELS -> RejectReason.PRICE_LEVELS_FULL;
            case CL_ORD_IDS -> RejectReason.CL_ORD_IDS_FULL;
            default -> RejectReason.TOO_MANY;
        };
    }

    // Each row as costly as it can be: long ids, brackets, far prices, full windows.
    private RejectReason fill(final Table table, final int trader)
    {
        RejectReason reason = NONE;
        for (int i = 0; NONE == reason; i++)
        {
            small.order.instrument = 1;
            small.order.stopLoss = Table.ORDERS == table ? 50 : 0;
            reason = switch (table)
            {
                case ORDERS -> small.buy(trader, 100, GTC);
                case PRICE_LEVELS -> small.buy(trader, ++far << 22, GTC);
                case CL_ORD_IDS -> small.buy(trader, 100, IOC, small.randomId());
                case BALANCES -> buyEach(trader, i, 1);
                case EXPOSURES -> buyEach(trader, i, INSTRUMENTS + 1);
                case CONNECTIONS -> connectAnother();
                case REFERENCE_DATA -> 0 == i % 2 ? small.addParticipant() : small.addInstrument();
            };
        }
        return reason;
    }

    private RejectReason buyEach(final int trader, final int i, final int firstInstrument)
    {
        final RejectReason account = 0 == i % INSTRUMENTS ? small.addAccount(trader) : NONE;
        small.order.instrument = firstInstrument + i % INSTRUMENTS;
        return NONE != account ? account : small.buy(trader, 100, IOC);
    }

    private RejectReason connectAnother()
    {
        final int trader = small.venue().participants().count();
        if (NONE != small.addParticipant() || NONE != small.addAccount(trader) || !small.connect(trader))
        {
            return RejectReason.TOO_MANY;
        }
        for (int i = 0; i < Limits.COMMAND_WINDOW; i++)
        {
            small.buy(trader, 100, IOC);
        }
        return NONE;
    }

    private void restart(final Path file) throws IOException
    {
        save(small.exchange::writeSnapshot, file);
        small.exchange = new Exchange(small, Behaviour.FIFTH);
        load(small.exchange, file);
    }

    static void save(final Consumer<SnapshotOutput> snapshot, final Path file) throws IOException
    {
        final byte[] record = new byte[32 << 10];
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file))))
        {
            snapshot.accept((buffer, offset, length) ->
            {
                try
                {
                    buffer.getBytes(offset, record, 0, length);
                    out.writeInt(length);
                    out.write(record, 0, length);
                }
                catch (final IOException e)
                {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    static void load(final Exchange exchange, final Path file) throws IOException
    {
        final byte[] record = new byte[32 << 10];
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file))))
        {
            int length;
            do
            {
                length = in.readInt();
                in.readFully(record, 0, length);
            }
            while (!exchange.onSnapshotRecord(new UnsafeBuffer(record), 0, length));
        }
    }

    static long heapBytes()
    {
        // The serial collector leaves some garbage in place, but for every fourth time.
        for (int i = 0; i < 4; i++)
        {
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
