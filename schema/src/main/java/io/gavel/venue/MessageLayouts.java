package io.gavel.venue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The messages of a released schema version with their lengths, from the resource {@code version-N.txt}. */
final class MessageLayouts
{
    private static final int SCHEMAS = 8;
    private static final int TEMPLATES = 256;
    private static final int FIRST_GROUP_WORD = 4;

    private final Layout[][] layouts = new Layout[SCHEMAS][TEMPLATES];

    /**
     * Lengths are of fixed fields, in bytes.
     *
     * @param rowIds how many client order ids follow each row of a group.
     */
    record Layout(int blockLength, int[] rowLengths, int[] rowIds)
    {
    }

    MessageLayouts(final int version)
    {
        final String name = "/io/gavel/schema/version-" + version + ".txt";
        try (InputStream in = Objects.requireNonNull(MessageLayouts.class.getResourceAsStream(name), name))
        {
            for (final String line : new String(in.readAllBytes(), StandardCharsets.US_ASCII).split("\n"))
            {
                if (!line.startsWith("#"))
                {
                    add(line.strip().split(" "));
                }
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(name, e);
        }
    }

    private void add(final String[] words)
    {
        final int groups = words.length - FIRST_GROUP_WORD;
        final Layout layout = new Layout(Integer.parseInt(words[3]), new int[groups], new int[groups]);
        for (int group = 0; group < groups; group++)
        {
            final String[] row = words[FIRST_GROUP_WORD + group].split("\\+");
            layout.rowLengths[group] = Integer.parseInt(row[0]);
            layout.rowIds[group] = row.length > 1 ? Integer.parseInt(row[1]) : 0;
        }
        layouts[Integer.parseInt(words[0])][Integer.parseInt(words[1])] = layout;
    }

    /** Null where the version has no such message. */
    Layout get(final int schemaId, final int templateId)
    {
        return schemaId < SCHEMAS && templateId < TEMPLATES ? layouts[schemaId][templateId] : null;
    }
}
