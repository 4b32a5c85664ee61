package io.gavel.trading.alpaca;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * One of the venue's numbers as a UUID of version 8, which Alpaca's clients insist on. It can be read back.
 *
 * @param number  the venue's id; for a leg, that of the order which the client placed; for an activity, the eventSeq.
 * @param version of an order: how often it was replaced before.
 */
record AlpacaId(Kind kind, long number, int version)
{
    private static final Pattern FORM =
        Pattern.compile("(?i)([0-9a-f]{8})-?(000[0-6])-?(8[0-9a-f]{3})-?(800[0-9a-f])-?([0-9a-f]{12})");
    private static final int LOW_BITS = 52;
    private static final long LOW_MASK = (1L << LOW_BITS) - 1;

    /** Clients keep ids, so the ordinals never change. */
    enum Kind
    {
        ORDER, TAKE_PROFIT, STOP_LOSS, ASSET, ACCOUNT, ACTIVITY, FEE;

        AlpacaId of(final long number)
        {
            return new AlpacaId(this, number, 0);
        }
    }

    /** Empty where the text is no id of this venue. */
    static Optional<AlpacaId> parse(final String text)
    {
        if (!FORM.matcher(text).matches())
        {
            return Optional.empty();
        }
        final UUID uuid = UUID.fromString(FORM.matcher(text).replaceFirst("$1-$2-$3-$4-$5"));
        final long high = uuid.getMostSignificantBits();
        return Optional.of(new AlpacaId(Kind.values()[(short)(high >>> 16)],
            high << LOW_BITS | uuid.getLeastSignificantBits() & LOW_MASK, (int)(high >>> 32)));
    }

    AlpacaId next()
    {
        return new AlpacaId(kind, number, version + 1);
    }

    @Override
    public String toString()
    {
        return new UUID((long)version << 32 | kind.ordinal() << 16 | 0x8000 | number >>> LOW_BITS,
            Long.MIN_VALUE | number & LOW_MASK).toString();
    }
}
