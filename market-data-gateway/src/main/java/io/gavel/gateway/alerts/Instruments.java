package io.gavel.gateway.alerts;

import io.gavel.gateway.book.Market;
import io.gavel.gateway.republish.Republisher;
import io.gavel.venue.Listing;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What the gateway's books know of our venue's instruments, for a thread that reads the events by itself. */
final class Instruments
{
    /** Stands for one that the books don't have, although they have passed its trade. */
    static final Instrument UNKNOWN = new Instrument(null, List.of());

    private static final Logger LOGGER = System.getLogger(Instruments.class.getName());

    private final Republisher republisher;
    private Map<Integer, Instrument> known = new HashMap<>();
    private CompletableFuture<Map<Integer, Instrument>> asked;
    private long changedSeq;

    /** An instrument, and those whose alerts it takes over. */
    record Instrument(Listing listing, List<Listing> predecessors)
    {
        /** Feed's thread. */
        static Instrument of(final Market market)
        {
            return new Instrument(market.instrument(), market.predecessors());
        }
    }

    Instruments(final Republisher republisher)
    {
        this.republisher = republisher;
    }

    /** An event has changed symbols. */
    void forget(final long eventSeq)
    {
        known = new HashMap<>();
        asked = null;
        changedSeq = eventSeq;
    }

    /** That of a trade; null until the books have answered. */
    Instrument find(final int instrumentId, final long tradeSeq)
    {
        if (null != asked && asked.isDone())
        {
            // A busy feed refuses, and is asked again.
            known.putAll(asked.exceptionally(refusal -> Map.of()).join());
            asked = null;
        }
        if (null == asked && !known.containsKey(instrumentId))
        {
            final long neededSeq = changedSeq;
            asked = republisher.ask(books -> read(books, instrumentId, neededSeq, tradeSeq));
        }
        return known.get(instrumentId);
    }

    private static Map<Integer,
        Instrument> read(final Republisher books, final int wantedId, final long neededSeq, final long tradeSeq)
    {
        final Map<Integer, Instrument> all = new HashMap<>();
        final long eventSeq = books.status().eventSeq();
        if (eventSeq >= neededSeq)
        {
            Stream.concat(books.markets().all().stream(), Stream.ofNullable(books.markets().market(wantedId)))
                .forEach(market -> all.put(market.instrument().instrumentId(), Instrument.of(market)));
            if (books.isLive() && eventSeq >= tradeSeq && null == all.putIfAbsent(wantedId, UNKNOWN))
            {
                LOGGER.log(Level.WARNING,
                    "alerts: instrument " + wantedId + " is no longer known, so its trades are passed over");
            }
        }
        return all;
    }
}
