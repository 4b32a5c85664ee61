package io.gavel.trading.records;

import org.agrona.collections.Long2ObjectHashMap;

import java.util.function.Function;

/** Decodes each of one participant's rows once, however many of his listeners get it. For one thread. */
final class DecodedRows implements Function<Execution, Attributed>
{
    final Catalog catalog;

    private final Long2ObjectHashMap<Attributed> bySeq = new Long2ObjectHashMap<>();

    DecodedRows(final Catalog catalog)
    {
        this.catalog = catalog;
    }

    Update update(final Row row)
    {
        if (row.isMovement())
        {
            return MovementBody.of(row.body()).movement(row, catalog);
        }
        return bySeq.computeIfAbsent(row.eventSeq(), _ -> ExecutionBody.of(row.body()).attributed(catalog)).execution();
    }

    /** Of an execution that it has decoded. */
    @Override
    public Attributed apply(final Execution execution)
    {
        return bySeq.get(execution.eventSeq());
    }
}
