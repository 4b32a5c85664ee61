package io.gavel.engine;

import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;

/**
 * A message as the schema files have it. It is written and read by the names of its fields.
 *
 * @param fields of its fixed part.
 * @param groups the fields of each group, by its name.
 * @param data   the names of what has a length of its own.
 */
record SchemaMessage(
    int schemaId, int id, String name, List<String> fields, Map<String, List<String>> groups, List<String> data)
{
    /** Of order entry, admin commands and events. */
    static final List<SchemaMessage> ALL = read("order-entry.xml", "admin.xml", "events.xml");

    // In the schema of order entry, the ids from here on are answers.
    private static final int ANSWERS_FROM = 50;
    private static final int ADMIN_SCHEMA = 3;

    static SchemaMessage named(final String name)
    {
        return ALL.stream().filter((each) -> each.name.equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no schema has a message " + name));
    }

    static SchemaMessage of(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        return of(header.schemaId(), header.templateId());
    }

    static SchemaMessage of(final int schemaId, final int id)
    {
        for (final SchemaMessage each : ALL)
        {
            if (each.schemaId == schemaId && each.id == id)
            {
                return each;
            }
        }
        throw new IllegalArgumentException("schema " + schemaId + " has no message " + id);
    }

    boolean isAdmin()
    {
        return ADMIN_SCHEMA == schemaId;
    }

    /** Whether it goes into the log. */
    boolean isInput()
    {
        return isAdmin() || NewOrderSingleDecoder.SCHEMA_ID == schemaId &&
            (id < ANSWERS_FROM || name.endsWith("Query") || name.endsWith("FixSession"));
    }

    /**
     * Writes it in its oldest version, as the SDK does, and gives its length. A field that is not given is zero. A
     * group is given as rows between commas, with its fields between colons.
     */
    int encode(final CommandEncoder to, final long clientSeq, final Map<String, String> given)
    {
        final Map<String, String> values = new HashMap<>(Map.of("clientSeq", "" + clientSeq, "why", to.why));
        values.putAll(given);
        try
        {
            final MessageEncoderFlyweight message =
                GoldenListings.begin(to, (MessageEncoderFlyweight)create("Encoder"));
            for (final String field : fields.stream().filter(values::containsKey).toList())
            {
                set(message, field, values.get(field));
            }
            for (final Map.Entry<String, List<String>> group : groups.entrySet())
            {
                setRows(message, group.getKey(), group.getValue(), values.getOrDefault(group.getKey(), ""));
            }
            for (final String each : data)
            {
                final byte[] bytes = values.getOrDefault(each, "").getBytes(StandardCharsets.ISO_8859_1);
                message.getClass().getMethod("put" + Character.toUpperCase(each.charAt(0)) + each.substring(1),
                    byte[].class, int.class, int.class).invoke(message, bytes, 0, bytes.length);
            }
            return SchemaVersion.rewriteAsOldest(
                to.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalArgumentException("cannot write " + name + " of " + given, e);
        }
    }

    private static void setRows(final Object message, final String group, final List<String> names, final String text)
        throws ReflectiveOperationException
    {
        final String[] rows = text.isEmpty() ? new String[0] : text.split(",");
        final Object row = message.getClass().getMethod(group + "Count", int.class).invoke(message, rows.length);
        for (final String each : rows)
        {
            row.getClass().getMethod("next").invoke(row);
            final String[] values = each.split(":");
            for (int i = 0; i < names.size(); i++)
            {
                set(row, names.get(i), i < values.length ? values[i] : "0");
            }
        }
    }

    private static void set(final Object encoder, final String field, final String value)
        throws ReflectiveOperationException
    {
        for (final Method setter : encoder.getClass().getMethods())
        {
            if (setter.getName().equals(field) && 1 == setter.getParameterCount())
            {
                setter.invoke(encoder, parse(setter.getParameterTypes()[0], value));
                return;
            }
        }
        throw new NoSuchMethodException(field);
    }

    private static Object parse(final Class<?> type, final String value)
    {
        if (type.isEnum())
        {
            return Arrays.stream(type.getEnumConstants()).filter((each) -> each.toString().equals(value)).findFirst()
                .orElseThrow();
        }
        if (long.class == type)
        {
            return GoldenTime.number(value);
        }
        return int.class == type ? (Object)Integer.valueOf(value) : short.class == type ? Short.valueOf(value) : value;
    }

    /** A line with its name and the fields that say something. An event's begins with its number. */
    String text(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        final MessageDecoderFlyweight decoder = (MessageDecoderFlyweight)create("Decoder");
        decoder.wrap(buffer, offset + header.encodedLength(), header.blockLength(), header.version());
        // A field that the message's version lacks reads as this value.
        final String text =
            decoder.toString().replace("=" + Long.MIN_VALUE, "=0").replace("=" + Integer.MIN_VALUE, "=0");

        return (name + " " + text.substring(text.indexOf("):") + 2).replace('|', ' '))
            .replaceAll(" (correlationId|timeNs|createdNs|changedNs)=\\d+| \\w+=(0|NULL_VAL|)(?=[ )]|$)", "")
            .replaceFirst("^(\\w+) eventSeq=(\\d+)", "$2 $1").replaceAll("(,\\(makerRate=0\\))+", "");
    }

    private Object create(final String codec)
    {
        try
        {
            return Class.forName("io.gavel.schema." + name + codec).getConstructor().newInstance();
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException("no " + codec + " for " + name, e);
        }
    }

    private static List<SchemaMessage> read(final String... files)
    {
        final List<SchemaMessage> all = new ArrayList<>();
        for (final String file : files)
        {
            final Element schema = parse(file);
            for (final Element message : children(schema, "sbe:message"))
            {
                final Map<String, List<String>> groups = new LinkedHashMap<>();
                children(message, "group").forEach(
                    (group) -> groups.put(group.getAttribute("name"), names(group, "field")));
                all.add(new SchemaMessage(Integer.parseInt(schema.getAttribute("id")),
                    Integer.parseInt(message.getAttribute("id")), message.getAttribute("name"),
                    names(message, "field"), groups, names(message, "data")));
            }
        }
        return all;
    }

    private static List<String> names(final Element parent, final String tag)
    {
        return children(parent, tag).stream().map((each) -> each.getAttribute("name")).toList();
    }

    private static List<Element> children(final Element parent, final String tag)
    {
        final List<Element> found = new ArrayList<>();
        final NodeList nodes = parent.getChildNodes();
        for (int i = 0; i < nodes.getLength(); i++)
        {
            final Node node = nodes.item(i);
            if (tag.equals(node.getNodeName()))
            {
                found.add((Element)node);
            }
        }
        return found;
    }

    private static Element parse(final String file)
    {
        try (InputStream in = NewOrderSingleDecoder.class.getResourceAsStream(file))
        {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(in).getDocumentElement();
        }
        catch (final Exception e)
        {
            throw new IllegalStateException("cannot read the schema " + file, e);
        }
    }
}
