package io.gavel.chaos.simulation;

import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** Draws the terms of one call. With the same seed it draws the same for two venues that agree. */
final class ComparedDice
{
    private final SplittableRandom random;
    private final ComparedVenue venue;

    ComparedDice(final long seed, final ComparedVenue venue)
    {
        this.venue = venue;
        random = new SplittableRandom(seed);
    }

    int below(final int bound)
    {
        return (int)(random.nextDouble() * bound);
    }

    boolean oneIn(final int times)
    {
        return 0 == below(times);
    }

    <T> T any(final List<T> choices)
    {
        return choices.get(below(choices.size()));
    }

    /** A value of one of the schema's enums, whose last is the null value. */
    <T extends Enum<T>> T any(final T[] values)
    {
        return values[below(values.length - 1)];
    }

    <T> T recent(final List<T> all, final T ifEmpty)
    {
        final int age = below(Math.min(all.size(), 6));

        return all.isEmpty() ? ifEmpty : all.get(all.size() - 1 - age);
    }

    BigDecimal amount(final int max)
    {
        return BigDecimal.valueOf(1 + below(max));
    }

    BigDecimal price()
    {
        return BigDecimal.valueOf(9 + below(4));
    }

    /** One of a trader who has a client. */
    int account()
    {
        return 1 + below(ShardLoad.ACCOUNTS - 1);
    }

    static int ownerOf(final int accountId)
    {
        return (accountId + 1) / 2;
    }

    /** There are few, so that other commands use them again. */
    long requestKey()
    {
        return below(2) * (1 + below(8));
    }

    String asset(final int assetId)
    {
        return venue.operator().knownAsset(assetId).symbol();
    }

    String asset()
    {
        return asset(1 + below(venue.first().assets().count()));
    }

    String cash()
    {
        return asset(oneIn(4) ? ShardLoad.EUR : ShardLoad.USD);
    }

    String share()
    {
        return asset(ShardLoad.EUR + 1 + below(3));
    }

    Listing listing()
    {
        return any(listings());
    }

    List<Listing> listings()
    {
        final GavelClient client = venue.operator();

        return client.knownInstruments().stream().filter((each) -> each.equals(client.knownInstrument(each.symbol())))
            .sorted(Comparator.comparing(Listing::symbol)).toList();
    }

    String symbol()
    {
        return listing().symbol();
    }

    /** Today's symbol of an instrument that may have got a successor. */
    String symbol(final int instrumentId)
    {
        final Listing old = venue.operator().knownInstrument(instrumentId);

        return listings().stream().filter((each) -> each.base().equals(old.base()) && each.quote().equals(old.quote()))
            .min(Comparator.comparing((each) -> !each.symbol().equals(old.symbol()))).orElseThrow().symbol();
    }

    MassCancel filter(final int accountId)
    {
        final MassCancel filter = MassCancel.all().account(below(2) * accountId);

        return oneIn(2) ? filter : oneIn(2) ? filter.symbol(symbol()) : filter.side(any(Side.values()));
    }
}
