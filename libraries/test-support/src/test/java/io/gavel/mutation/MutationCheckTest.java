package io.gavel.mutation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The check finds decoders that are wrong in the usual ways, and passes one that is right. */
class MutationCheckTest
{
    private static final int FRAME_LENGTH = 64;
    private static final int LENGTH_OFFSET = 41;

    private final List<byte[]> frames = List.of(new byte[FRAME_LENGTH]);
    private final MutationCheck check = new MutationCheck(2_000).refusingWith(IOException.class);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFindALengthThatIsBelieved(final boolean isBigEndian)
    {
        final AssertionError failure = assertThrows(AssertionError.class, () -> check.bytes(frames, frame ->
        {
            final int length = length(frame, isBigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
            ByteBuffer.allocate(Math.min(length, 2 * (int)MutationCheck.ALLOCATION_MAX));
        }));

        assertTrue(failure.getMessage().matches("seed -?\\d+, round \\d+ allocated \\d+ bytes, .*: \\p{XDigit}+"),
            failure::getMessage);
    }

    @Test
    void shouldFindAnExceptionThatIsNoRefusal()
    {
        final AssertionError failure = assertThrows(AssertionError.class,
            () -> check.bytes(frames, frame -> ByteBuffer.wrap(frame).getInt(LENGTH_OFFSET)));

        assertInstanceOf(IndexOutOfBoundsException.class, failure.getCause());
    }

    @Test
    void shouldCountRefusalsAndLeaveTheSamplesAlone()
    {
        final int refused = check.bytes(frames, frame -> length(frame, ByteOrder.BIG_ENDIAN));

        assertTrue(refused > 100 && refused < 1_900, "refused " + refused);
        assertArrayEquals(new byte[FRAME_LENGTH], frames.get(0));
    }

    @Test
    void shouldFailIfASampleIsRefused()
    {
        assertThrows(AssertionError.class,
            () -> check.bytes(List.of(new byte[1]), frame -> length(frame, ByteOrder.BIG_ENDIAN)));
    }

    @Test
    void shouldPutExtremeNumbersAndDeepNestingIntoTextTheSameWayEachTime()
    {
        final List<String> samples = List.of("{\"price\":\"1.5\"}");
        final List<String> first = new ArrayList<>();
        final List<String> second = new ArrayList<>();

        check.text(samples, first::add);
        check.text(samples, second::add);

        assertEquals(first, second);
        assertTrue(first.contains("{\"price\":\"1e999999999\"}"));
        assertTrue(first.stream().anyMatch(text -> text.startsWith("{\"price\":" + "[".repeat(2_000))));
    }

    @Test
    void shouldFindWhatAnotherThreadAllocates()
    {
        final ExecutorService server = Executors.newSingleThreadExecutor();
        try
        {
            final MutationCheck.Decoder<Integer> decoder = length -> server.submit(() -> new byte[length]).get();
            check.inAllThreads().isRefused(1, decoder);

            assertThrows(AssertionError.class, () -> check.isRefused(65 << 20, decoder));
        }
        finally
        {
            server.shutdown();
        }
    }

    private static int length(final byte[] frame, final ByteOrder order) throws IOException
    {
        if (frame.length < FRAME_LENGTH)
        {
            throw new IOException("too short");
        }
        return ByteBuffer.wrap(frame).order(order).getInt(LENGTH_OFFSET) & Integer.MAX_VALUE;
    }
}
