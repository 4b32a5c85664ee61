package io.gavel.reporter.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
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

    /** The same, with that column where the report wants it. */
    public static List<String> columnsOf(final Report report)
    {
        final List<String> columns = new ArrayList<>(report.columns());
        columns.add(report.originalColumnCount(), ">shard");
        return columns;
    }

    /** Takes one shard's rows for {@link #columnsOf}. */
    public static Rows of(final Report report, final Rows rows, final int shardId)
    {
        final int shardColumn = report.originalColumnCount();
        return new ShardRows(new Rows()
        {
            @Override
            public void add(final Object... cells)
            {
                Collections.rotate(Arrays.asList(cells).subList(shardColumn, cells.length), 1);
                rows.add(cells);
            }

            @Override
            public void note(final String sentence)
            {
                rows.note(sentence);
            }
        }, shardId);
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
