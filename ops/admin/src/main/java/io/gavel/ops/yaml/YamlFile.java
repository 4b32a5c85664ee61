package io.gavel.ops.yaml;

import io.gavel.text.TextFile;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads one YAML document from the parser's events, so that nothing guesses a type: {@code NO}, {@code 1E3} and
 * {@code 0.10} stay as they were typed. What is wrong with it is a {@link Mistake}.
 */
public final class YamlFile
{
    private static final int DEPTH_MAX = 16;
    private static final Resolver RESOLVER = new Resolver();

    private final String name;
    private final Parser parser;
    private final Map<String, YamlValue> anchors = new HashMap<>();

    private YamlFile(final String name, final StreamReader reader)
    {
        final LoaderOptions options = new LoaderOptions();
        // TextFile has the bound.
        options.setCodePointLimit(Integer.MAX_VALUE);
        this.name = name;
        parser = new ParserImpl(reader, options);
    }

    public static YamlValue read(final Path file) throws IOException
    {
        return parse(file.toString(), TextFile.read(file));
    }

    /** Reads a text, which errors call by this name. */
    public static YamlValue parse(final String name, final String text)
    {
        // Text that was copied from a web page has spaces that do not break.
        final StreamReader reader = new StreamReader(text.replace('\u00A0', ' '));
        try
        {
            return new YamlFile(name, reader).document();
        }
        catch (final NumberFormatException e)
        {
            throw new Mistake(name + " line " + (reader.getLine() + 1) +
                ": no YAML: a backslash begins no character here: use single quotes");
        }
        catch (final MarkedYAMLException e)
        {
            final int line = e.getProblemMark().getLine() + 1;
            final int begun = e.getContextMark() == null ? line : e.getContextMark().getLine() + 1;
            throw new Mistake(name + " line " + line + ": no YAML: " + e.getProblem().replaceAll("\\s+", " ") +
                (begun == line ? "" : ", in what line " + begun + " begins"));
        }
        catch (final ReaderException e)
        {
            final long line = 1 + text.chars().limit(Math.max(0, text.indexOf(e.getCodePoint())))
                .filter(each -> each == '\n').count();
            throw new Mistake("%s line %d: no YAML: remove the character U+%04X".formatted(
                name, line, e.getCodePoint()));
        }
    }

    /** A value on one line, in a form that every reader of YAML takes for the same. Null fields are left out. */
    public static String format(final Object value)
    {
        if (value instanceof Map<?, ?> fields)
        {
            return fields.entrySet().stream().filter(field -> field.getValue() != null)
                .map(field -> format(field.getKey()) + ": " + format(field.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof Collection<?> items)
        {
            return items.stream().map(YamlFile::format).collect(Collectors.joining(", ", "[", "]"));
        }
        final String text = value instanceof BigDecimal number ? number.toPlainString() : value.toString();
        final boolean isPlain = value instanceof Number || value instanceof Boolean ||
            text.matches("[A-Za-z][\\w./-]*") && !text.matches("[YyNn]") &&
            Tag.STR.equals(RESOLVER.resolve(NodeId.scalar, text, true));
        return isPlain ? text : "'" + text.replace("'", "''") + "'";
    }

    private YamlValue document()
    {
        parser.getEvent();
        if (parser.getEvent().is(Event.ID.StreamEnd))
        {
            throw new Mistake(name + ": the file is empty");
        }
        final YamlValue root = value(0);
        parser.getEvent();
        if (!parser.checkEvent(Event.ID.StreamEnd))
        {
            throw mistake(parser.getEvent(), "a second document begins: remove this ---");
        }
        return root;
    }

    private YamlValue value(final int depth)
    {
        final NodeEvent event = (NodeEvent)parser.getEvent();
        if (event instanceof AliasEvent)
        {
            if (!anchors.containsKey(event.getAnchor()))
            {
                throw mistake(event, "no &" + event.getAnchor() + " stands before *" + event.getAnchor());
            }
            return anchors.get(event.getAnchor()).at(line(event));
        }
        final String tag =
            event instanceof ScalarEvent scalar ? scalar.getTag() : ((CollectionStartEvent)event).getTag();
        if (tag != null && !Tag.STR.getValue().equals(tag))
        {
            throw mistake(event, "remove the tag " + tag + ", or put the value in quotes");
        }
        if (depth > DEPTH_MAX)
        {
            throw mistake(event, "expected at most " + DEPTH_MAX + " levels");
        }
        final YamlValue value = new YamlValue(name, line(event),
            event instanceof ScalarEvent scalar ? scalar.getValue() : null,
            event.is(Event.ID.SequenceStart) ? items(depth + 1) : null,
            event.is(Event.ID.MappingStart) ? fields(depth + 1) : null);
        if (event.getAnchor() != null)
        {
            anchors.put(event.getAnchor(), value);
        }
        return value;
    }

    private List<YamlValue> items(final int depth)
    {
        final List<YamlValue> items = new ArrayList<>();
        while (!parser.checkEvent(Event.ID.SequenceEnd))
        {
            items.add(value(depth));
        }
        parser.getEvent();
        return items;
    }

    private Map<String, YamlValue> fields(final int depth)
    {
        final Map<String, YamlValue> fields = new LinkedHashMap<>();
        while (!parser.checkEvent(Event.ID.MappingEnd))
        {
            final Event start = parser.peekEvent();
            final String key = value(depth).asText();
            if (key == null || fields.containsKey(key))
            {
                throw mistake(start, key == null ? "expected a word as the key" : key + " is there twice");
            }
            fields.put(key.intern(), value(depth).at(line(start)));
        }
        parser.getEvent();
        return fields;
    }

    private Mistake mistake(final Event event, final String problem)
    {
        return new Mistake(name + " line " + line(event) + ": " + problem);
    }

    private static int line(final Event event)
    {
        return event.getStartMark().getLine() + 1;
    }
}
