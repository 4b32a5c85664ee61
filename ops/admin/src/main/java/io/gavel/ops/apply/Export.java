package io.gavel.ops.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Output;
import io.gavel.ops.yaml.YamlFile;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A venue's reference data, as a {@link MarketFile} has it. */
final class Export
{
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<Section, List<Map<String, Object>>> lists = new EnumMap<>(Section.class);

    /** Asks the venue. Without a directory of FIX sessions, there are none. */
    Export(final GavelClient client, final Path fixDirectory) throws InterruptedException
    {
        this(client, fixDirectory, true);
    }

    /** Without customers, it still has those whom another entry names. */
    Export(final GavelClient client, final Path fixDirectory, final boolean withCustomers) throws InterruptedException
    {
        final List<Part> parts = new ArrayList<>(Part.allOf(client, fixDirectory, withCustomers));
        // These come last, when the other parts have named whom they need.
        parts.sort(Comparator.comparing(part -> part instanceof People || part instanceof Accounts));
        for (final Part part : parts)
        {
            part.export(this);
        }
    }

    void put(final String key, final String value)
    {
        values.put(key, value);
    }

    /** Adds an entry, with a value for each of the section's keys in their order. Null leaves a key out. */
    void add(final Section section, final Object... row)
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
        lists.computeIfAbsent(section, first -> new ArrayList<>()).add(entry);
    }

    String yaml()
    {
        final StringBuilder text =
            new StringBuilder("# A venue's reference data, for ./gavel apply. It has no balances and no passwords.");
        values.forEach((key, value) -> text.append('\n').append(key).append(": ").append(YamlFile.format(value)));
        lists.forEach((section, entries) ->
        {
            text.append("\n\n").append(section.key).append(':');
            entries.forEach(entry -> text.append("\n  - ").append(YamlFile.format(entry)));
        });
        return text.toString();
    }

    ObjectNode document()
    {
        final ObjectNode document = Output.object();
        values.forEach(document::putPOJO);
        lists.forEach((section, entries) -> document.putPOJO(section.key, entries));
        return document;
    }
}
