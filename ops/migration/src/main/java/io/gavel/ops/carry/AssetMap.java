package io.gavel.ops.carry;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.rule.Limits;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.SnapshotBalancesDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Makes assets of the currencies and shares of release b0dbf227. That release counted money in 1/10,000, and shares in
 * lots. A currency keeps its four decimals, and shares are counted one by one.
 */
final class AssetMap
{
    private static final int CURRENCY_LETTERS = 3;
    private static final int ALPHABET = 26;
    private static final int CURRENCY_DECIMALS = 4;
    /** From four decimals to those of {@link Listing#tickSize()}. */
    private static final long TICK_FACTOR = 100_000_000;

    private final SortedSet<Integer> currencyCodes = new TreeSet<>();
    private final List<OldInstrument> instruments = new ArrayList<>();
    private final Map<Integer, Asset> currencies = new HashMap<>();
    private final List<Asset> assets = new ArrayList<>();
    private final List<Listing> listings = new ArrayList<>();

    private record OldInstrument(long tickMinor, long lotSize, int id, String symbol, int currencyCode)
    {
    }

    /** What an old amount counted: so many minor units of an asset. */
    record Unit(Asset asset, long size)
    {
        long minor(final long amount)
        {
            if (Math.abs(amount) > Ledger.TOTAL_MAX / size)
            {
                throw new CommandFailure(amount + " lots of " + asset.symbol() + " cannot be carried over: an asset " +
                    "has at most " + Ledger.TOTAL_MAX + " shares, and a lot has " + size);
            }
            return amount * size;
        }
    }

    /** A row of cash or of holdings, in minor units of its asset. */
    record Balance(long minor, long heldMinor, int accountId, Asset asset)
    {
    }

    AssetMap(final OldNode old, final Consumer<String> notes)
    {
        old.forEachRecord(this::collect);
        final Set<String> currencySymbols = new HashSet<>();
        for (final int code : currencyCodes)
        {
            currencies.put(code, add(currencySymbol(code), CURRENCY_DECIMALS));
            currencySymbols.add(currencySymbol(code));
        }
        for (final OldInstrument instrument : instruments)
        {
            String shares = instrument.symbol;
            if (currencySymbols.contains(shares))
            {
                // No symbol of that release had a slash.
                shares += "/SHARES";
                notes.accept("The shares of instrument " + instrument.symbol + " are the asset " + shares +
                    ", because a currency has their name.");
            }
            if (instrument.tickMinor > Long.MAX_VALUE / TICK_FACTOR)
            {
                throw new CommandFailure("instrument " + instrument.symbol + " cannot be carried over: its tick is " +
                    "above " + BigDecimal.valueOf(Long.MAX_VALUE / TICK_FACTOR, CURRENCY_DECIMALS));
            }
            listings.add(new Listing(instrument.id, instrument.symbol, add(shares, 0),
                currencies.get(instrument.currencyCode), instrument.tickMinor * TICK_FACTOR, instrument.lotSize));
        }
    }

    private void collect(final OldMessage record)
    {
        if (OldIds.INSTRUMENT == record.templateId())
        {
            final ByteBuffer in = record.body();
            final OldInstrument instrument = new OldInstrument(
                in.getLong(), in.getLong(), in.getInt(), record.text(SymbolTable.SYMBOL_LENGTH), currencyCode(record));
            instruments.add(instrument);
            currencyCodes.add(instrument.currencyCode);
        }
        else if (OldIds.CASH == record.templateId())
        {
            record.rows().forEach(row -> currencyCodes.add(keyOf(row)));
        }
    }

    private Asset add(final String symbol, final int decimals)
    {
        if (Limits.ASSETS_MAX == assets.size())
        {
            throw new CommandFailure(symbol + " cannot be carried over: currencies and instruments together need " +
                "more than " + Limits.ASSETS_MAX + " assets");
        }
        final Asset asset = new Asset(assets.size() + 1, symbol, decimals);
        assets.add(asset);
        return asset;
    }

    /** Reads a currency's letters as the number to base 26 that snapshots have. */
    static int currencyCode(final OldMessage message)
    {
        return message.text(CURRENCY_LETTERS).chars().reduce(0, (code, letter) -> code * ALPHABET + letter - 'A');
    }

    private static String currencySymbol(final int code)
    {
        return String.format("%c%c%c",
            'A' + code / ALPHABET / ALPHABET, 'A' + code / ALPHABET % ALPHABET, 'A' + code % ALPHABET);
    }

    private static int keyOf(final ByteBuffer balance)
    {
        return balance.getInt(SnapshotBalancesDecoder.RowsDecoder.assetIdEncodingOffset());
    }

    List<Asset> assets()
    {
        return assets;
    }

    /** The instrument that an old message names behind its tick and its lot. */
    Listing listing(final ByteBuffer in)
    {
        return listings.get(in.getInt(in.position() + 2 * Long.BYTES) - 1);
    }

    /** The unit of a currency by its code, or of shares by their instrument's id. */
    Unit unit(final boolean isCash, final int key)
    {
        return isCash ? new Unit(currencies.get(key), 1) :
            new Unit(listings.get(key - 1).base(), listings.get(key - 1).lotSize());
    }

    List<Balance> balances(final OldMessage record)
    {
        return record.rows().stream().map(row ->
        {
            final Unit unit = unit(OldIds.CASH == record.templateId(), keyOf(row));
            return new Balance(unit.minor(row.getLong()), unit.minor(row.getLong()), row.getInt(), unit.asset);
        }).toList();
    }
}
