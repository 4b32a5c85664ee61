package io.gavel.gateway.book;

import io.gavel.format.UnknownFormatException;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Each tick and lot that an outside or consolidated symbol has had, as an instrument with a number that outlives the
 * process: alerts and history count in these units. The file has its version, and then one line for each instrument.
 * For the feed's thread.
 */
public final class OutsideListings
{
    /** In the gateway's data directory. */
    public static final String FILE_NAME = "outside.markets";

    private static final int VERSION = 1;
    // Above those of any venue.
    static final int FIRST_ID = 1 << 20;
    private static final int LISTINGS_MAX = 500_000;
    private static final int LISTINGS_OF_SYMBOL_MAX = 16;
    // Releases up to 0.5.0 put an underscore before some symbols.
    private static final Pattern LINE = Pattern.compile("_?(\\w+:\\S+) ([1-9][0-9]{0,17}) ([1-9][0-9]{0,17})");

    private final Map<String, List<Listing>> bySymbol = new HashMap<>();
    private final Path file;
    private long fileLength;
    private int count;

    /** Keeps nothing beyond the process. */
    public OutsideListings()
    {
        file = null;
    }

    /**
     * Reads the file of a directory, where there is one. Writes nothing.
     *
     * @throws IOException            where it cannot be read, or is damaged.
     * @throws UnknownFormatException where it has another version.
     */
    public OutsideListings(final Path directory) throws IOException
    {
        file = directory.resolve(FILE_NAME);
        final byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        // A line without its end was cut off by a kill, and is written over.
        fileLength = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
        final List<String> lines = new String(bytes, 0, (int)fileLength, StandardCharsets.UTF_8).lines().toList();
        if (!lines.isEmpty() && !Integer.toString(VERSION).equals(lines.get(0)))
        {
            throw new UnknownFormatException("outside markets", file, lines.get(0), VERSION);
        }
        for (int i = 1; i < lines.size(); i++)
        {
            final Matcher line = LINE.matcher(lines.get(i));
            if (!line.matches())
            {
                throw new IOException("line " + (i + 1) + " of " + file + " is damaged: put back a copy of the file");
            }
            final String symbol = line.group(1).replaceFirst("(:.*):", "$1 ");
            add(symbol, Long.parseLong(line.group(2)), Long.parseLong(line.group(3)));
        }
    }

    /** The newest instruments of a symbol, oldest first. */
    List<Listing> of(final String symbol)
    {
        return bySymbol.getOrDefault(symbol, List.of());
    }

    /** The symbols of a venue, without its name, and sorted. */
    List<String> symbolsOf(final String venue)
    {
        return bySymbol.keySet().stream().filter(name -> name.startsWith(venue + ":"))
            .map(name -> name.substring(venue.length() + 1)).sorted().toList();
    }

    /** Sees to it that the newest instrument of a symbol has these steps, in 1/10^12. */
    void list(final String symbol, final long tickSize, final long lotSize)
    {
        final List<Listing> known = of(symbol);
        final Listing newest = known.isEmpty() ? null : known.get(known.size() - 1);
        if (null != newest && newest.tickSize() == tickSize && newest.lotSize() == lotSize)
        {
            return;
        }
        if (count >= LISTINGS_MAX)
        {
            throw new IllegalArgumentException(FILE_NAME + " has " + LISTINGS_MAX + " markets, which is the most");
        }
        if (null != file)
        {
            // A space parts the columns, so that of a symbol such as ACME PRB is stored as a second colon.
            final String name = symbol.replace(' ', ':');
            append((0 == fileLength ? VERSION + "\n" : "") + name + " " + tickSize + " " + lotSize + "\n");
        }
        add(symbol, tickSize, lotSize);
    }

    private void append(final String text)
    {
        final ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE))
        {
            while (bytes.hasRemaining())
            {
                channel.write(bytes, fileLength + bytes.position());
            }
            fileLength += bytes.limit();
        }
        catch (final IOException e)
        {
            throw new IllegalArgumentException("a new market cannot be written to " + FILE_NAME, e);
        }
    }

    private void add(final String symbol, final long tickSize, final long lotSize)
    {
        final String[] assets = symbol.substring(symbol.indexOf(':') + 1).split("/", 2);
        final List<Listing> known = bySymbol.computeIfAbsent(symbol, name -> new ArrayList<>(1));
        known.add(new Listing(FIRST_ID + count++, symbol, new Asset(0, assets[0], Listing.TICK_SIZE_DECIMALS),
            new Asset(0, assets.length > 1 ? assets[1] : "", Listing.TICK_SIZE_DECIMALS), tickSize, lotSize));
        if (known.size() > LISTINGS_OF_SYMBOL_MAX)
        {
            known.remove(0);
        }
    }
}
