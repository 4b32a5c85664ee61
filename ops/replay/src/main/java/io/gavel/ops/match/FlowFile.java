package io.gavel.ops.match;

import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.reference.FlowCommand;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.text.TextException;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads an order flow, one command at a time. Values that are well-formed but that no order may have (a price of 0, an
 * order that is not open) are the matcher's to reject; what can't be read ends the reading.
 */
public final class FlowFile implements Closeable
{
    /** Longest symbol or order id, characters. */
    public static final int LINE_LENGTH_MAX = 1_000;

    private static final FlowCommand.Type[] TYPES = FlowCommand.Type.values();
    private static final Side[] SIDES = {Side.BUY, Side.SELL};
    private static final TimeInForce[] TIFS = {TimeInForce.DAY, TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK};

    private final CsvFile csv;

    /**
     * Begins to read.
     *
     * @param reader of the file's characters; closed with this.
     * @throws FlowFormatException where there is no header with all columns.
     */
    public FlowFile(final Reader reader) throws IOException, FlowFormatException
    {
        try
        {
            csv = new CsvFile(reader, "flow", List.of(FlowCommand.HEADER.split(",")), List.of());
        }
        catch (final TextException e)
        {
            reader.close();
            throw new FlowFormatException(Math.max(1, e.line()), e.problem());
        }
    }

    /** The file's columns that are no part of a flow. */
    public List<String> otherColumns()
    {
        return csv.otherColumns();
    }

    /**
     * The next command.
     *
     * @return the command, null at the end.
     * @throws FlowFormatException where a line is malformed.
     */
    public FlowCommand next() throws IOException, FlowFormatException
    {
        try
        {
            final CsvRow row = csv.next();
            return null == row ? null : command(row);
        }
        catch (final TextException e)
        {
            throw new FlowFormatException(e.line(), e.problem());
        }
    }

    /** Closes the file. */
    @Override
    public void close() throws IOException
    {
        csv.close();
    }

    private static FlowCommand command(final CsvRow row) throws TextException
    {
        final long seq = row.whole("seq");
        final FlowCommand.Type type = choice(row, "type", TYPES, "NEW, CANCEL or REPLACE");
        final String symbol = name(row, "symbol");
        final String orderId = name(row, "order_id");
        return switch (type)
        {
            case NEW -> FlowCommand.enter(seq, symbol, orderId, side(row), row.whole("price"), row.whole("quantity"),
                choice(row, "tif", TIFS, "DAY, GTC, IOC or FOK"));
            case REPLACE ->
            {
                checkEmpty(row, type, "tif");
                yield FlowCommand.replace(seq, symbol, orderId, row.text("side").isEmpty() ? null : side(row),
                    row.whole("price"), row.whole("quantity"));
            }
            case CANCEL ->
            {
                checkEmpty(row, type, "side", "price", "quantity", "tif");
                yield FlowCommand.cancel(seq, symbol, orderId);
            }
        };
    }

    private static Side side(final CsvRow row) throws TextException
    {
        return choice(row, "side", SIDES, "BUY or SELL");
    }

    private static <E extends Enum<E>> E choice(
        final CsvRow row, final String column, final E[] choices, final String expected) throws TextException
    {
        final String text = row.text(column);
        return Stream.of(choices).filter(choice -> choice.name().equalsIgnoreCase(text)).findFirst()
            .orElseThrow(() -> row.wrong(column, expected));
    }

    private static String name(final CsvRow row, final String column) throws TextException
    {
        final String text = row.text(column);
        if (text.isEmpty() || text.length() > LINE_LENGTH_MAX)
        {
            throw row.wrong(column, text.isEmpty() ? "a name" : "at most " + LINE_LENGTH_MAX + " characters");
        }
        for (int i = 0; i < text.length(); i++)
        {
            // Two stray quotes would make one name of all the rows between them.
            if (text.charAt(i) < ' ')
            {
                throw row.wrong(column, "a name without a line end or another control character");
            }
        }
        return text;
    }

    private static void checkEmpty(final CsvRow row, final FlowCommand.Type type, final String... columns)
        throws TextException
    {
        for (final String column : columns)
        {
            if (!row.text(column).isEmpty())
            {
                throw row.wrong(column, "nothing there for a " + type);
            }
        }
    }
}
