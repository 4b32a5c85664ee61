package io.gavel.engine.id;

import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.venue.Symbols;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Object2IntHashMap;

/** Symbols of assets or instruments, and their ids from 1. */
public final class SymbolTable
{
    /** Bytes of a symbol. */
    public static final int SYMBOL_LENGTH = 16;

    /** Every character that can be printed, but for the space. */
    public static final String PRINTABLE = "!\"#$%&'()*+,-./0123456789:;<=>?@" +
        "ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{|}~";

    private final Ids ids;
    // With their padding.
    private final List<String> symbols = new ArrayList<>();
    private final Object2IntHashMap<String> newestIds = new Object2IntHashMap<>(0);

    public SymbolTable(final Ids ids)
    {
        this.ids = ids;
    }

    /** Whether sixteen bytes are a symbol under the rules in force, padded with zeros. */
    public static boolean isSymbol(final DirectBuffer buffer, final int offset, final Behaviour behaviour)
    {
        final String text = buffer.getStringWithoutLengthAscii(offset, SYMBOL_LENGTH).replace("\0", "");
        return isText(" " + PRINTABLE, buffer, offset, SYMBOL_LENGTH) &&
            (behaviour.version() >= Behaviour.EIGHTH ? Symbols.isSymbol(text) : Symbols.isPlain(text));
    }

    /** Whether bytes are some of the letters, at least one, padded with zeros. */
    public static boolean isText(final String letters, final DirectBuffer buffer, final int offset, final int length)
    {
        int end = 0;
        while (end < length && letters.indexOf(buffer.getByte(offset + end)) >= 0)
        {
            end++;
        }
        boolean isText = end > 0;
        for (int i = end; i < length; i++)
        {
            isText &= 0 == buffer.getByte(offset + i);
        }
        return isText;
    }

    public boolean contains(final DirectBuffer buffer, final int offset)
    {
        return 0 != newestId(buffer, offset);
    }

    /** Whether a symbol, without its padding, is taken. */
    public boolean contains(final String symbol)
    {
        return newestIds.containsKey(padded(symbol));
    }

    private static String padded(final String symbol)
    {
        return symbol + "\0".repeat(SYMBOL_LENGTH - symbol.length());
    }

    /** The symbol of an id, without its padding. */
    public String symbol(final int id)
    {
        return symbols.get(ids.index(id) - 1).trim();
    }

    /** Gives an id another symbol, and frees its old one. Ids that share one are renamed together, oldest first. */
    public void rename(final int id, final String symbol)
    {
        newestIds.removeKey(symbols.set(ids.index(id) - 1, padded(symbol)));
        newestIds.put(padded(symbol), id);
    }

    /** The last id that got a symbol: 0 for none. */
    public int newestId(final DirectBuffer buffer, final int offset)
    {
        return newestIds.getValue(buffer.getStringWithoutLengthAscii(offset, SYMBOL_LENGTH));
    }

    /** The same for a symbol without its padding. */
    public int newestId(final String symbol)
    {
        return newestIds.getValue(padded(symbol));
    }

    /** Gives the next id its symbol; whether that is taken must have been asked. */
    public void add(final DirectBuffer buffer, final int offset)
    {
        final String symbol = buffer.getStringWithoutLengthAscii(offset, SYMBOL_LENGTH);
        if (newestIds.containsKey(symbol))
        {
            throw new InvariantViolation("symbol " + symbol.trim() + " is taken");
        }
        append(symbol);
    }

    /** Gives the next id the symbol of an earlier one. */
    public void handOver(final int fromId)
    {
        append(symbols.get(ids.index(fromId) - 1));
    }

    private void append(final String symbol)
    {
        symbols.add(symbol);
        newestIds.put(symbol, ids.add());
    }

    public Ids ids()
    {
        return ids;
    }

    public int count()
    {
        return symbols.size();
    }

    /** Writes the symbol of an id. */
    public void encode(final int id, final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putStringWithoutLengthAscii(offset, symbols.get(ids.index(id) - 1));
    }

    /** Writes a name for an id that has handed its symbol over: as much of that as fits, a tilde, and the id. */
    public void encodeFormer(final int id, final MutableDirectBuffer buffer, final int offset)
    {
        final String mark = "~" + id;
        encode(id, buffer, offset);
        buffer.putStringWithoutLengthAscii(
            offset + Math.min(symbol(id).length(), SYMBOL_LENGTH - mark.length()), mark);
    }
}
