package io.gavel.reporter.report;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The rows of one shard among those of all. Each gets the shard's id as its last cell. */
public record ShardRows(Rows rows, int shardId) implements Rows
{
    /** A report's columns with that of the shard. */
    public static List<String> columns(final List<String> ofReport)
    {
        return Stream.concat(ofReport.stream(), Stream.of(">shard")).toList();
    }

    @Override
    public void add(final Object... cells)
    {
        final Object[] longer = Arrays.copyOf(cells, cells.length + 1, Object[].class);
        longer[cells.length] = shardId;
        rows.add(longer);
    }

    @Override
    public void note(final String sentence)
    {
        rows.note("Shard " + shardId + ": " + sentence);
    }
}
