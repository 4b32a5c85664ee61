package io.gavel.gateway.republish;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentFramesTest
{
    @Test
    void shouldKeepWhatAListWithTheSameLimitsKeeps()
    {
        final Random random = new Random(Long.getLong("stream.seed", 20_200_130));
        final RecentFrames recent = new RecentFrames();
        final List<byte[]> expected = new ArrayList<>();
        for (final int lengthMax : new int[]{10, 300, 3_000, 2 * RecentFrames.BYTES_MAX, 100})
        {
            for (int i = 0; i < 300; i++)
            {
                final byte[] frame = new byte[1 + random.nextInt(lengthMax)];
                random.nextBytes(frame);
                recent.add(frame);
                expected.add(frame);
                while (expected.size() > RecentFrames.FRAMES_MAX ||
                    expected.stream().mapToInt(each -> each.length).sum() > RecentFrames.BYTES_MAX)
                {
                    expected.remove(0);
                }
                assertEquals(expected.size(), recent.size());
                final int from = random.nextInt(expected.size() + 1);
                assertArrayEquals(
                    expected.subList(from, expected.size()).toArray(), recent.newest(expected.size() - from).toArray());
            }
        }
    }
}
