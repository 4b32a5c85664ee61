package io.gavel.engine.account;

import io.gavel.engine.id.Ids;
import io.gavel.venue.FundsTotal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Compares {@link Sendings}, as {@link Funds} uses it, with a sorted map for each shard. */
class SendingsTest
{
    private static final int SHARDS = 3;

    private final List<TreeMap<Long, Integer>> rowsBySeq =
        Stream.generate(TreeMap<Long, Integer>::new).limit(SHARDS).toList();
    private final long[] lastSeqs = new long[SHARDS];
    private Funds funds = new Funds(new Ids(1));

    // With few accounts most entries are outdated, and with many most rows are new.
    @ParameterizedTest(name = "seed {0}, {1} accounts")
    @CsvSource({"1, 1", "2, 7", "3, 100", "4, 3000"})
    void shouldGiveEachRowOnceInTheOrderOfItsLastSending(final long seed, final int accounts)
    {
        final Random random = new Random(seed);
        for (int step = 0; step < 20_000; step++)
        {
            final int shardId = random.nextInt(SHARDS);
            final int choice = random.nextInt(1_000);
            if (choice == 0)
            {
                loadInAnyOrder(random);
            }
            else if (choice < 800)
            {
                final int row = funds.obtain(1 + random.nextInt(accounts), 1 + random.nextInt(2), shardId);
                // A row that has only received has the number 0, and a snapshot gives it that again.
                number(row, choice < 50 ? funds.sendSeq(row) : ++lastSeqs[shardId]);
            }
            else
            {
                final long afterSeq = random.nextBoolean() ?
                    random.nextLong(lastSeqs[shardId] + 2) : Math.max(0, lastSeqs[shardId] - random.nextInt(20));
                assertRows(shardId, afterSeq, random.nextInt(70));
            }
        }

        for (int shardId = 0; shardId < SHARDS; shardId++)
        {
            assertFalse(rowsBySeq.get(shardId).isEmpty());
            assertRows(shardId, 0, Integer.MAX_VALUE);
            assertRows(shardId, Long.MAX_VALUE, 1);
        }
    }

    private void number(final int row, final long sendSeq)
    {
        final TreeMap<Long, Integer> expected = rowsBySeq.get(funds.shardId(row));
        expected.remove(funds.sendSeq(row));
        if (sendSeq > 0)
        {
            expected.put(sendSeq, row);
        }
        funds.sent(row, new FundsTotal(0, sendSeq), sendSeq);
    }

    private void loadInAnyOrder(final Random random)
    {
        final Funds old = funds;
        final List<Integer> rows = new ArrayList<>(IntStream.range(0, old.rowCount()).boxed().toList());
        Collections.shuffle(rows, random);
        funds = new Funds(new Ids(1));
        rowsBySeq.forEach(TreeMap::clear);
        rows.forEach(
            (row) -> number(funds.obtain(old.owner(row), old.assetId(row), old.shardId(row)), old.sendSeq(row)));
    }

    private void assertRows(final int shardId, final long afterSeq, final int countMax)
    {
        assertArrayEquals(
            rowsBySeq.get(shardId).tailMap(afterSeq, false).values().stream().limit(countMax).mapToInt((row) -> row)
            .toArray(),
            funds.sentAfter(shardId, afterSeq, countMax), () -> "shard " + shardId + " after " + afterSeq);
    }
}
