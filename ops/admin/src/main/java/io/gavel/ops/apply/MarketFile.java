package io.gavel.ops.apply;

import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.ops.yaml.Entry;
import io.gavel.ops.yaml.YamlFile;
import io.gavel.ops.yaml.YamlValue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A file of reference data, with the CSV files that it names. Reading it checks its keys, and no value. */
public final class MarketFile
{
    static final String DAY_ROLL = "dayRoll";
    static final String FEE_ACCOUNT = "feeAccount";
    static final String TIER_ASSET = "tierAsset";
    static final String ONE_PERSON = "onePerson";

    private static final int ENTRIES_MAX = 1_000_000;

    private final Entry root;
    private final Map<Section, List<Entry>> lists = new EnumMap<>(Section.class);
    private int count;

    private MarketFile(final Entry root)
    {
        this.root = root;
    }

    public static MarketFile read(final Path file) throws IOException
    {
        return of(YamlFile.read(file), file);
    }

    /** Takes YAML whose CSV files lie beside this file. */
    public static MarketFile of(final YamlValue yaml, final Path file) throws IOException
    {
        final MarketFile market = new MarketFile(yaml.mapping(Stream.concat(
            Stream.of(Section.values()).map(section -> section.key),
            Stream.of(DAY_ROLL, FEE_ACCOUNT, TIER_ASSET, ONE_PERSON)).toList()));
        for (final Section section : Section.values())
        {
            for (final YamlValue item : yaml.items(section.key))
            {
                if (item.asText() == null)
                {
                    market.add(section, item.mapping(section.keys));
                }
                else if (Files.isRegularFile(file.resolveSibling(item.asText())))
                {
                    market.addRows(section, file.resolveSibling(item.asText()));
                }
                else
                {
                    throw item.mistake(null, "there is no CSV file \"" + file.resolveSibling(item.asText()) +
                        "\": name one, or write an entry as {" + section.required.get(0) + ": ...}");
                }
            }
        }
        return market;
    }

    /** Reads a CSV file as one list. */
    static MarketFile read(final Path csv, final Section section) throws IOException
    {
        final MarketFile market = new MarketFile(YamlFile.parse(csv.toString(), "{}"));
        market.addRows(section, csv);
        return market;
    }

    private void addRows(final Section section, final Path file) throws IOException
    {
        try (CsvFile csv = CsvFile.open(file, section.required, section.optional))
        {
            for (CsvRow row = csv.next(); row != null; row = csv.next())
            {
                add(section, new CsvEntry(file, row));
            }
        }
    }

    private void add(final Section section, final Entry entry)
    {
        if (++count > ENTRIES_MAX)
        {
            throw entry.mistake(null, "more than " + ENTRIES_MAX + " entries: apply them in parts");
        }
        lists.computeIfAbsent(section, first -> new ArrayList<>()).add(entry);
    }

    /** Has the values that are in no list. */
    Entry root()
    {
        return root;
    }

    List<Entry> entries(final Section section)
    {
        return lists.getOrDefault(section, List.of());
    }
}
