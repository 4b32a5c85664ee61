package io.gavel.chaos.simulation;

import io.gavel.schema.MergePointDecoder;
import io.gavel.schema.MergePointEncoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ReceiveFundsDecoder;
import io.gavel.schema.ReceiveFundsEncoder;
import io.gavel.schema.ReceiveVolumesDecoder;
import io.gavel.schema.ReceiveVolumesEncoder;
import io.gavel.schema.SendFundsDecoder;
import io.gavel.schema.SendFundsEncoder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Seeds of three shards, and spoiled messages that the simulation must notice. */
class ShardSimulationTest
{
    private static final int SABOTAGED_SEEDS_MAX = 40;

    @Test
    void shouldMakeAndLoseNoMoneyWhateverFails() throws InterruptedException
    {
        final Coverage coverage = simulate(24);

        assertTrue(coverage.of(CoverageEvent.SHARD_0_RESTORED) > 0 && coverage.of(CoverageEvent.DEBT_MADE) > 0);
        assertEquals(List.of(), Stream.of(CoverageEvent.DEPOSIT_REVERSED, CoverageEvent.WITHDRAWAL_MADE_AGAIN,
            CoverageEvent.PAYMENT_FUNDS_NEEDED, CoverageEvent.REBATE_PAID).filter((each) -> 0 == coverage.of(each))
            .toList(), coverage::toString);
    }

    @Test
    @Tag("long")
    void shouldMeetEveryFaultInHundredsOfSeeds() throws InterruptedException
    {
        final Coverage coverage = simulate(500);

        assertEquals(List.of(), coverage.events().stream().filter((each) -> coverage.of(each) < 10).toList());
    }

    private static Coverage simulate(final long seeds) throws InterruptedException
    {
        final SeedRange range =
            new SeedRange(1, (begun) -> begun < seeds, (done, coverage) -> {}, ShardSimulation::run);
        range.run(Runtime.getRuntime().availableProcessors());
        assertEquals(seeds, range.done());

        return range.coverage();
    }

    @Test
    void shouldSettleWhenANewShardIsOfferedAnOutdatedControl()
    {
        assertEquals(1, ShardSimulation.run(436).of(CoverageEvent.SHARD_ADDED_LATE));
    }

    @Test
    void shouldDoTheSameForTheSameSeed()
    {
        assertEquals(trace(7), trace(7));
    }

    private static String trace(final long seed)
    {
        final ByteArrayOutputStream lines = new ByteArrayOutputStream();
        ShardSimulation.trace(seed, new PrintStream(lines, false, StandardCharsets.UTF_8));

        return lines.toString(StandardCharsets.UTF_8);
    }

    @Test
    void shouldNoticeWhereLostSendingsAreNotRepeated()
    {
        assertNoticed("sent is not received|stay in transit", ReceiveFundsDecoder.TEMPLATE_ID, (message) ->
        {
            if (0 != new ReceiveFundsDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()).repeat())
            {
                new ReceiveFundsEncoder().wrap(message, MessageHeaderEncoder.ENCODED_LENGTH).repeat((short)0);
            }
        });
    }

    @Test
    void shouldNoticeWhereCashIsNotGathered()
    {
        assertNoticed("refused: .*(INSUFFICIENT_BALANCE|SHARD_NOT_READY)", SendFundsDecoder.TEMPLATE_ID, (message) ->
            new SendFundsEncoder().wrap(message, MessageHeaderEncoder.ENCODED_LENGTH).amountMinor(1)
            .automatic((short)0));
    }

    @Test
    void shouldNoticeWhereShardZeroMiscountsWhatARestoreHasKept()
    {
        assertNoticed("another event is at place", MergePointDecoder.TEMPLATE_ID,
            (message) -> new MergePointEncoder().wrap(message, MessageHeaderEncoder.ENCODED_LENGTH).keptSeq(0));
    }

    @Test
    void shouldNoticeWhereVolumesOfOtherShardsAreLeftOut()
    {
        assertNoticed("has a volume of", ReceiveVolumesDecoder.TEMPLATE_ID, (message) ->
            new ReceiveVolumesEncoder().wrap(message, MessageHeaderEncoder.ENCODED_LENGTH).rollNs(0));
    }

    private static void assertNoticed(final String failure, final int templateId, final Consumer<UnsafeBuffer> spoil)
    {
        final UnaryOperator<byte[]> sabotage = (bytes) ->
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(bytes), 0);
            if (SendFundsDecoder.SCHEMA_ID == header.schemaId() && templateId == header.templateId())
            {
                spoil.accept(new UnsafeBuffer(bytes));
            }

            return bytes;
        };

        final String said = assertThrows(SimulationFailure.class, () -> LongStream.rangeClosed(1, SABOTAGED_SEEDS_MAX)
            .forEach((seed) -> ShardSimulation.run(seed, Trace.off(), sabotage))).getMessage();
        assertTrue(Pattern.compile(failure).matcher(said).find(), said);
    }
}
