package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Output;
import io.gavel.ops.yaml.YamlFile;
import tools.jackson.core.JsonGenerator;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A venue's reference data, as a {@link MarketFile} has it. */
final class Export
{
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<Section, List<Object[]>> held = new EnumMap<>(Section.class);
    private final Map<Section, Supplier<Stream<Object[]>>> lists = new EnumMap<>(Section.class);
    private final boolean hasCustomers;

    /**
     * Asks the venue. Without customers, it still has those whom another entry names. With them, the client must stay
     * open until the export is printed.
     */
    Export(final GavelClient client, final boolean withCustomers) throws InterruptedException
    {
        hasCustomers = withCustomers;
        final List<Part> parts = new ArrayList<>(Part.allOf(client));
        // These come last, when the other parts have named whom they need.
        parts.sort(Comparator.comparing(part -> part instanceof People || part instanceof Accounts));
        for (final Part part : parts)
        {
            part.export(this);
        }
    }

    boolean hasCustomers()
    {
        return hasCustomers;
    }

    void put(final String key, final Object value)
    {
        values.put(key, value);
    }

    /** Adds an entry, with a value for each of the section's keys in their order. Null leaves a key out. */
    void add(final Section section, final Object... row)
    {
        held.computeIfAbsent(section, first -> new ArrayList<>()).add(row);
        addLater(section, held.get(section)::stream);
    }

    /** Gives all of a section's entries, which are read only while they are printed. */
    void addLater(final Section section, final Supplier<Stream<Object[]>> rows)
    {
        lists.put(section, rows);
    }

    private static Map<String, Object> entry(final Section section, final Object[] row)
    {
        if (row.length != section.keys.size())
        {
            throw new IllegalStateException("expected values for " + section.keys + ", actual " + row.length);
        }
        final Map<String, Object> entry = new LinkedHashMap<>();
        for (int i = 0; i < row.length; i++)
        {
            if (row[i] != null)
            {
                entry.put(section.keys.get(i), row[i]);
            }
        }
        return entry;
    }

    private Iterator<Map<String, Object>> entries(final Section section)
    {
        return lists.get(section).get().map(row -> entry(section, row)).iterator();
    }

    void printYaml(final Consumer<String> out)
    {
        out.accept("# A venue's reference data, for ./gavel apply. It has no balances and no passwords.");
        values.forEach((key, value) -> out.accept("\n" + key + ": " + YamlFile.format(value)));
        for (final Section section : lists.keySet())
        {
            final Iterator<Map<String, Object>> entries = entries(section);
            out.accept(entries.hasNext() ? "\n\n" + section.key + ":" : "");
            entries.forEachRemaining(entry -> out.accept("\n  - " + YamlFile.format(entry)));
        }
    }

    // The generator is not closed, as that would complete a document that a failure has cut short.
    void printJson(final Writer out) throws IOException
    {
        final JsonGenerator json = Output.JSON.createGenerator(out);
        json.writeStartObject();
        for (final Map.Entry<String, Object> value : values.entrySet())
        {
            json.writePOJOProperty(value.getKey(), value.getValue());
        }
        for (final Section section : lists.keySet())
        {
            final Iterator<Map<String, Object>> entries = entries(section);
            if (entries.hasNext())
            {
                json.writePOJOProperty(section.key, entries);
            }
        }
        json.writeEndObject();
        json.flush();
    }
}
