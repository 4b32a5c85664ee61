package io.gavel.ops.ledger;

import io.gavel.ops.cli.Output;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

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
     * @param first      null where none is named, which is then the result too.
     * @param withShards joins it with the ledgers at other places, by shard id.
     * @param byDefault  the places by shard id, for a call without the option.
     */
    public <T> T join(
        final T first,
        final BiFunction<T, Map<Integer, String>, T> withShards,
        final Map<Integer, String> byDefault,
        final Output output)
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
        return output.checked(NAME, () -> withShards.apply(first, places));
    }
}
