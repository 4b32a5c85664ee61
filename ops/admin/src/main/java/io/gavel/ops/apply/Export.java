package io.gavel.ops.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Output;
import io.gavel.ops.yaml.YamlFile;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A venue's reference data, as a {@link MarketFile} has it. */
final class Export
{
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<String, List<Map<String, Object>>> lists = new LinkedHashMap<>();

    /** Asks the venue. Without a directory of FIX sessions, there are none. */
    Export(final GavelClient client, final Path fixDirectory) throws InterruptedException
    {
        for (final Part part : Part.allOf(client, fixDirectory))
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
        lists.computeIfAbsent(section.key, first -> new ArrayList<>()).add(entry);
    }

    String yaml()
    {
        final StringBuilder text =
            new StringBuilder("# A venue's reference data, for ./gavel apply. It has no balances and no passwords.");
        values.forEach((key, value) -> text.append('\n').append(key).append(": ").append(YamlFile.format(value)));
        lists.forEach((key, entries) ->
        {
            text.append("\n\n").append(key).append(':');
            entries.forEach(entry -> text.append("\n  - ").append(YamlFile.format(entry)));
        });
        return text.toString();
    }

    ObjectNode document()
    {
        final ObjectNode document = Output.object();
        values.forEach(document::putPOJO);
        lists.forEach(document::putPOJO);
        return document;
    }
}
