package io.gavel.engine;

import com.sun.management.ThreadMXBean;
import io.gavel.engine.id.Restores;
import io.gavel.engine.participant.FirstIds;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.engine.table.SaltedHash;
import io.gavel.engine.trade.TradeHistory;
import io.gavel.schema.*;
import io.gavel.venue.SchemaVersion;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.function.Executable;

import java.lang.management.ManagementFactory;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;

import static io.gavel.schema.RejectReason.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** An engine with retail customers, who trade through a gateway. As a program it measures so many of them. */
final class CustomerVenue
{
    static final int MAKER = 1;
    static final int GATEWAY = 2;
    static final int SIGN_UP = 3;
    private static final int BANK = 4;
    private static final long CAPACITY_BYTES_EACH = 4_096;
    static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    final SmallVenue small;
    final CommandEncoder encoder;
    final AdminEncoder admin;
    private long clOrdId;

    CustomerVenue(final int behaviour)
    {
        small = new SmallVenue(behaviour);
        encoder = small.encoder;
        admin = new AdminEncoder(encoder);
        small.addTrader();
        for (final Role role : new Role[]{Role.GATEWAY, Role.ONBOARDING, Role.CUSTODIAN})
        {
            small.operate((seq) -> encoder.addParticipant(seq, role.name(), role, 4_096));
            small.connect(small.venue().participants().count() - 1);
        }
        small.operate((seq) -> SchemaMessage.named("SetFundingTerms").encode(encoder, seq, Map.of("assetId", "1",
            "custodianId", "" + BANK, "dayLimitMinor", "-1", "custodianDayLimitMinor", "-1")));
        small.operate((seq) -> encoder.adjustBalance(seq, 1, 2, Limits.ORDER_LOTS_MAX));
        assertEquals(NONE, small.enter(MAKER, OrderSpec.limit(Side.SELL, Limits.ORDER_LOTS_MAX, 100)));
    }

    /** Signs one up, with a name and a key id in no order. */
    RejectReason signUp()
    {
        final String name = HexFormat.of().toHexDigits(SaltedHash.mix(small.venue().participants().count(), 1));
        return send(SIGN_UP, GoldenListings.begin(encoder, new OnboardTraderEncoder()).clientSeq(small.seq(SIGN_UP))
            .name(name + name).keyId(name).kind(KeyKind.ED25519).rights(KeyRights.TRADE).why("test"));
    }

    /** Adds one with a key, an identity check and a deposit, and gives his id. */
    int addCustomer()
    {
        assertEquals(NONE, signUp());
        final int account = small.venue().accounts().count();
        assertEquals(NONE, send(SIGN_UP, GoldenListings.begin(encoder, new ReportIdentityCheckEncoder())
            .clientSeq(small.seq(SIGN_UP)).accountId(account).status(AccountStatus.VERIFIED).reference("check")
            .why("test")));
        assertEquals(NONE, send(BANK, GoldenListings.begin(encoder, new ReportDepositEncoder())
            .clientSeq(small.seq(BANK)).accountId(account).assetId(1).amountMinor(1_000_000)
            .status(PaymentStatus.CREDITED).reference("d" + account).why("test")));
        return small.venue().participants().count() - 1;
    }

    int accountOf(final int customer)
    {
        return small.venue().participants().get(customer).accountId(0);
    }

    /** Enters an order for one lot. The maker sells the instrument 1 at 100. */
    void enter(final int customer, final int instrument, final Side side, final long price, final TimeInForce time)
    {
        assertEquals(NONE, sendFor(customer,
            encoder.newOrder(small.seq(GATEWAY), accountOf(customer), ++clOrdId, instrument, side, 1, price, time)));
    }

    RejectReason sendFor(final int customer, final int length)
    {
        encoder.buffer.putInt(length, customer, ByteOrder.LITTLE_ENDIAN);
        return small.send(GATEWAY, length + Integer.BYTES);
    }

    private RejectReason send(final int sender, final MessageEncoderFlyweight message)
    {
        return small.send(sender, SchemaVersion.rewriteAsOldest(
            encoder.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength()));
    }

    void addTradedCustomers(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            enter(addCustomer(), 1, Side.BUY, 100, TimeInForce.IOC);
        }
    }

    /** Gives each customer a limit, one more request key, and more client order ids than fit among the first. */
    void makeAllBusy()
    {
        final Venue venue = small.venue();
        for (int id = BANK + 1; id < venue.participants().count(); id++)
        {
            venue.participantLimits().set(id, 0, LimitType.ORDER_RATE, 100, 100);
            venue.obtainRequestKeys(id).add(++clOrdId, 0, 0);
            for (int i = 0; i <= FirstIds.IDS_MAX; i++)
            {
                venue.participants().get(id).useId(++clOrdId, 0);
            }
        }
    }

    /** Takes the number of customers, and a file for their snapshot. */
    public static void main(final String[] args) throws Throwable
    {
        final int half = Integer.parseInt(args[0]) / 2;
        final Path file = Path.of(args[1]);
        final Saved saved = fillAndSave(half, file);
        // The first venue is collected fastest while nothing else is live.
        System.gc();
        final Exchange loaded = new Exchange(EngineOutput.NONE, Behaviour.NEWEST);
        time("load " + Files.size(file) + " bytes", () -> FullVenue.load(loaded, file));
        time("hash", () -> assertEquals(saved.hash, loaded.stateHash()));
        assertEquals(2L * half, loaded.venue().matchId());
        System.out.println("heap bytes a customer: " + saved.heapBytesEach);
    }

    private record Saved(long hash, long heapBytesEach)
    {
    }

    // The bytes are those of the second half: the first fills what has a fixed size, such as the last payments.
    private static Saved fillAndSave(final int half, final Path file) throws Throwable
    {
        final CustomerVenue customers = new CustomerVenue(Behaviour.NEWEST);
        final Exchange exchange = customers.small.exchange;
        final FrozenSnapshot frozen = new FrozenSnapshot(exchange.venue());
        exchange.venue().capacity().bytes(2 * half * CAPACITY_BYTES_EACH);
        final long[] heapBytes = new long[2];
        for (int i = 0; i < heapBytes.length; i++)
        {
            time("adding " + half, () -> customers.addTradedCustomers(half));
            frozen.reserve(Long.MAX_VALUE);
            time("freeze", () -> exchange.freezeSnapshot(frozen));
            time("encode", () -> frozen.write((buffer, offset, length) -> {}));
            heapBytes[i] = heapBytesBeside(exchange.venue().trades());
        }
        final long hash = exchange.stateHash();
        time("freeze", () -> exchange.freezeSnapshot(frozen));
        time("roll", () -> customers.small.operate(customers.encoder::closeDay));
        time("new term", () -> exchange.onNewLeadershipTerm(1, Behaviour.NEWEST, Restores.NONE));
        time("save", () -> FullVenue.save(frozen::write, file));

        return new Saved(hash, (heapBytes[1] - heapBytes[0]) / half);
    }

    // The last trades have a bound of their own. The venue and its frozen snapshot each have them.
    private static long heapBytesBeside(final TradeHistory trades)
    {
        System.gc();
        final long bytes = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        System.out.println("heap: " + bytes + " bytes");
        final ArrayCopier copier = new ArrayCopier();
        copier.beginCopy();
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        trades.copyTo(new TradeHistory(), copier);

        return bytes - 2 * (THREADS.getCurrentThreadAllocatedBytes() - before);
    }

    private static void time(final String what, final Executable work) throws Throwable
    {
        final long beganNs = System.nanoTime();
        work.execute();
        System.out.println(what + ": " + (System.nanoTime() - beganNs) / 1_000_000 + " ms");
    }
}
