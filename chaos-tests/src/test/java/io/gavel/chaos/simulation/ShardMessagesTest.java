package io.gavel.chaos.simulation;

import io.gavel.client.query.Futures;
import io.gavel.client.query.ShardQueries;
import io.gavel.engine.Exchange;
import io.gavel.engine.Venue;
import io.gavel.engine.admin.ShardAdapter;
import io.gavel.schema.AddShardDecoder;
import io.gavel.schema.ApplyCopiesDecoder;
import io.gavel.schema.ApplyCopiesEncoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ReceiveFundsDecoder;
import io.gavel.schema.ReceiveFundsEncoder;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.ShardStepType;
import io.gavel.venue.CopiedCommands;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** No message of shards makes an engine throw, or keep what its snapshot lacks, whatever an operator puts into it. */
class ShardMessagesTest extends TwoShards
{
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int PAGE = BODY + ApplyCopiesDecoder.BLOCK_LENGTH + ApplyCopiesDecoder.commandsHeaderLength();
    private static final List<Long> NUMBERS = List.of(0L, 1L, 2L, 3L, 4L, 5L, 15L, 16L, 17L, -1L, -2L, 1L << 31,
        (1L << 31) - 1, 1L << 32, 1L << 62, Long.MAX_VALUE, Long.MIN_VALUE);

    private final Map<SimulatedShard, Long> sessions = new HashMap<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void shouldSurviveMutations(final int seed)
    {
        final List<byte[]> kinds = everyKind(seed);
        final SplittableRandom random = new SplittableRandom(seed);
        final long eventsBefore = second.events.size();

        for (int i = 1; i <= 20_000; i++)
        {
            final SimulatedShard shard = scene.shards.get(random.nextInt(scene.shards.size()));
            final byte[] message = kinds.get(random.nextInt(kinds.size())).clone();
            final long sessionId = operatorSession(shard);
            address(new UnsafeBuffer(message), shard.venue(), sessionId);
            for (int left = random.nextInt(3); left > 0; left--)
            {
                mutate(new UnsafeBuffer(message), random);
            }
            final int logLength = shard.logLength();
            shard.onIngress(sessionId, message);
            if (locksOperatorOut(shard))
            {
                restore(shard, shard.backup().subList(0, logLength));
                final int epoch = shard.venue().lineage().epoch();
                final DirectBuffer end = ShardQueries.step(ShardStepType.END_RESTORE, 0, epoch).message();
                shard.onIngress(operatorSession(shard), Arrays.copyOf(end.byteArray(), end.capacity()));
            }
            if (0 == i % 1_000)
            {
                scene.shards.forEach(SimulatedShard::restart);
            }
        }

        assertTrue(second.events.size() > eventsBefore + 1_000, "the messages had effects");
    }

    // Each message, and each copied command as a page of its own. It leaves the shards in the midst of something.
    private List<byte[]> everyKind(final int seed)
    {
        final ShardPayments payments = new ShardPayments(scene, first, load, seed);
        payments.connect();
        final List<Consumer<Exchange>> backup = first.backup();
        for (int i = 0; i < 100; i++)
        {
            await(payments.any());
        }
        for (int i = 0; i < 300; i++)
        {
            await(Futures.attempt(() -> (0 == scene.dice(2) ? load.change() : 0 == scene.dice(2) ? load.shift() :
                load.trade()).thenApply((answer) -> true)).exceptionally((refusal) -> false));
        }
        restore(first, backup);
        await(shards().reconcile());
        settle();
        load.done(add(newCluster()));
        settle();
        load.done(add(newCluster()));
        faults.killCourier(0);
        await(shards().connected());
        if (seed > 2)
        {
            load.done(shards().cancelAdd());
            await(shards().move("USD", 1));
        }
        await(shards().totals());
        ask(0, ShardQueries.requestKey(1));
        ask(0, ShardQueries.clOrdId("any", 1));
        if (0 == seed % 2)
        {
            restore(first, first.backup());
        }
        load.clients.forEach(ShardClient::die);
        final Map<Integer, byte[]> kinds = new TreeMap<>();
        List.copyOf(messages).forEach((message) -> note(message, kinds));

        return List.copyOf(kinds.values());
    }

    private static void note(final byte[] message, final Map<Integer, byte[]> kinds)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0);
        final boolean isAdmin = AddShardDecoder.SCHEMA_ID == header.schemaId();
        if (isAdmin || ShardAdapter.takes(header.templateId()))
        {
            kinds.merge(header.schemaId() << 8 | header.templateId(), message,
                (one, other) -> one.length > other.length ? one : other);
        }
        if (isAdmin)
        {
            kinds.put(-header.templateId(), page(message));
        }
        else if (ApplyCopiesDecoder.TEMPLATE_ID == header.templateId())
        {
            CopiedCommands.forEach(Arrays.copyOfRange(message, PAGE, message.length), (cursor, buffer, at, length) ->
            {
                kinds.put(0 == length ? 0 : -new MessageHeaderDecoder().wrap(buffer, at).templateId(),
                    page(Arrays.copyOfRange(buffer.byteArray(), at, at + length)));

                return true;
            });
        }
    }

    private static byte[] page(final byte[] command)
    {
        final UnsafeBuffer page = new UnsafeBuffer(new byte[CopiedCommands.ENTRY_HEADER_BYTES + command.length]);
        CopiedCommands.put(page, 0, -1, command);
        final UnsafeBuffer message = new UnsafeBuffer(new byte[PAGE + page.capacity()]);
        new ApplyCopiesEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .putCommands(page, 0, page.capacity());

        return message.byteArray();
    }

    // Such a message is taken back, as no later one would be executed.
    private static boolean locksOperatorOut(final SimulatedShard shard)
    {
        final Venue venue = shard.venue();

        return venue.participants().isLockedOut(0) || Role.OPERATOR != venue.participants().get(0).role() ||
            venue.killSwitches().isKilled(Scope.PARTICIPANT, 0);
    }

    // A restore, a new password or too many malformed messages end a session.
    private long operatorSession(final SimulatedShard shard)
    {
        if (null == shard.venue().sessions().get(sessions.getOrDefault(shard, 0L)))
        {
            final ShardLink deaf = new ShardLink(scene, shard, 0, () -> {});
            deaf.close();
            scene.pass(3 * VirtualTime.SECOND);
            sessions.put(shard, shard.open(0, deaf));
            final UnsafeBuffer resume = new UnsafeBuffer(new byte[BODY + ResumeEncoder.BLOCK_LENGTH]);
            new ResumeEncoder().wrapAndApplyHeader(resume, 0, new MessageHeaderEncoder()).connectionId(9)
                .sdkVersion(ShardMap.ALL_SHARDS_BIT).lastReportSeq(Long.MAX_VALUE - 1);
            shard.onIngress(sessions.get(shard), resume.byteArray());
        }

        return sessions.get(shard);
    }

    // So that the message gets past the checks of its sequence, epoch and cursor.
    private void address(final UnsafeBuffer message, final Venue target, final long sessionId)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        final Venue source = (target == first.venue() ? second : first).venue();
        final long cursor = target.shards().isSharded() ? target.shards().copies.cursor() : CopiedCommands.FIRST_CURSOR;
        if (AddShardDecoder.SCHEMA_ID == header.schemaId())
        {
            message.putLong(BODY, target.sessions().get(sessionId).connection().outcomes().last() + 1);
        }
        else if (ApplyCopiesDecoder.TEMPLATE_ID == header.templateId())
        {
            new ApplyCopiesEncoder().wrap(message, BODY).cursor(cursor).digest(target.shards().copies.digest(cursor))
                .sourceVenueId(source.lineage().venueId()).sourceEpoch(Integer.MAX_VALUE)
                .targetVenueId(target.lineage().venueId()).targetEpoch(target.lineage().epoch());
        }
        else if (ReceiveFundsDecoder.TEMPLATE_ID == header.templateId())
        {
            new ReceiveFundsEncoder().wrap(message, BODY).sourceShardId(source.shards().ownId)
                .sourceEpoch(Integer.MAX_VALUE);
        }
    }

    // Most of a command's bytes are its reason, so its first ones are picked more often.
    private static void mutate(final UnsafeBuffer message, final SplittableRandom random)
    {
        final int from = message.capacity() > PAGE + 4 * BODY && random.nextBoolean() ? PAGE : 2 * BODY;
        final int end = Math.min(message.capacity(), random.nextBoolean() ? from + 56 : Integer.MAX_VALUE);
        final int at = end <= from ? BODY : from + random.nextInt(end - from) & -Integer.BYTES;
        final long number = NUMBERS.get(random.nextInt(NUMBERS.size()));
        if (at + Long.BYTES <= message.capacity() && random.nextBoolean())
        {
            message.putLong(at, number);
        }
        else if (at + Integer.BYTES <= message.capacity())
        {
            message.putInt(at, (int)number);
        }
        else
        {
            message.putByte(at, (byte)number);
        }
    }
}
