package io.gavel.cluster.consensus;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LeaderNoteTest
{
    @Test
    void shouldTellItsReaderWhatDiffersAndNothingElse()
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 1_000; i++)
        {
            final long beginning = random.nextInt(8) == 0 ? TermTable.UNKNOWN : anyBeginning(random);
            final long timeNs = random.nextBoolean() ? TermTable.UNKNOWN : random.nextLong(1, Long.MAX_VALUE - 1);
            final LaterEpoch epoch = LaterEpoch.values()[random.nextInt(LaterEpoch.values().length)];
            final boolean hasEntries = random.nextBoolean();

            final LeaderNote read =
                LeaderNote.decode(new LeaderNote(beginning, LeaderNote.hashOf(timeNs), hasEntries, epoch).encode());

            assertEquals(epoch, read.laterEpoch());
            assertEquals(hasEntries, read.hasEntries());
            assertFalse(read.beginsElsewhere(beginning) || read.beginsElsewhere(TermTable.UNKNOWN));
            assertFalse(read.hasOtherFirstEntry(timeNs) || read.hasOtherFirstEntry(TermTable.UNKNOWN));
            assertEquals(TermTable.UNKNOWN != beginning, read.beginsElsewhere(anyBeginning(random)));
            assertEquals(TermTable.UNKNOWN != timeNs, read.hasOtherFirstEntry(timeNs + 1));
            assertTrue(TermTable.UNKNOWN != timeNs || read.beginning() == beginning, "as an older reader needs it");
        }
    }

    private static long anyBeginning(final SplittableRandom random)
    {
        return random.nextLong(1L << LeaderNote.BEGINNING_BITS) | 1;
    }
}
