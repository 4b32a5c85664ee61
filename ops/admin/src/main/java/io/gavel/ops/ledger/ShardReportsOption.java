package io.gavel.ops.ledger;

import io.gavel.ops.cli.Output;
import io.gavel.reporter.Reports;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The option {@code --shard-reports}, which names the ledgers of a venue's further shards. */
public final class ShardReportsOption
{
    private static final String NAME = "--shard-reports";

    @Option(names = NAME, paramLabel = "ID=PLACE",
        description = "On a venue with shards: the reporter's directory or database of each shard from 1 on.")
    private List<String> given = new ArrayList<>();

    /**
     * Shard 0's reports, joined with the other shards'.
     *
     * @param first     null where none is named, which is then the result too.
     * @param byDefault the places by shard id, for a call without the option.
     */
    public Reports join(final Reports first, final Map<Integer, String> byDefault, final Output output)
    {
        if (null == first)
        {
            output.refuseIf(!given.isEmpty(), NAME + " needs --reports too, for shard 0");
            return null;
        }
        final Map<Integer, String> places = new TreeMap<>(given.isEmpty() ? byDefault : Map.of());
        for (final String text : given)
        {
            final String[] parts = text.split("=", 2);
            if (2 != parts.length || !parts[0].matches("[0-9]{1,2}") || parts[1].isBlank())
            {
                throw output.wrongArgument(NAME + ": expected ID=PLACE, such as 1=data/shard1/reporter");
            }
            if (null != places.put(Integer.valueOf(parts[0]), parts[1]))
            {
                throw output.wrongArgument(NAME + " names shard " + parts[0] + " twice");
            }
        }
        return output.checked(NAME, () -> first.withShards(places));
    }
}
