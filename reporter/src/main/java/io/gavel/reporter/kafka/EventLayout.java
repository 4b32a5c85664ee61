package io.gavel.reporter.kafka;

import io.gavel.reporter.kafka.EventField.Kind;
import io.gavel.reporter.kafka.EventField.Type;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.EventStream;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One type of event, read from the SBE schema of this build. */
record EventLayout(int templateId, String name, String description, List<EventField> fields)
{
    static final String EXACT_ROLE = "exactRole";
    /** The first of the four fields that a record has as one object, {@code parties}. */
    static final String PARTIES = "clientCode";

    private static final Set<String> REWRITTEN =
        Set.of(EXACT_ROLE, PARTIES, "decisionMakerCode", "executorCode", "partyMarks");
    private static final Map<String, Integer> LENGTHS = Map.of("char", 1, "int8", 1, "uint8", 1, "int16", 2,
        "uint16", 2, "int32", 4, "uint32", 4, "int64", 8, "uint64", 8);

    boolean isPublic()
    {
        return templateId < EventStream.PRIVATE_TEMPLATE_ID_MIN;
    }

    /** The fields of its records. {@code role} has the true role there, so {@code exactRole} is not among them. */
    List<EventField> exported()
    {
        return fields.stream().filter(field -> !REWRITTEN.contains(field.name())).toList();
    }

    /** The first of these fields that the event has; else null. */
    EventField field(final String... names)
    {
        return List.of(names).stream().flatMap(wanted -> fields.stream().filter(field -> field.name().equals(wanted)))
            .findFirst().orElse(null);
    }

    /** The field with a decimal's scale, or with an amount's asset. For an amount, null means the quote asset. */
    EventField unitOf(final EventField number)
    {
        if (Kind.DECIMAL == number.kind())
        {
            return field(number.name().replace("Amount", "Decimals"));
        }
        return number.name().matches("(cash|payer).*") ? field("cashAssetId", "assetId") : field("assetId");
    }

    static List<EventLayout> all()
    {
        final Map<String, Type> types = types();
        return children(parse("events.xml"), "sbe:message").stream().map(message -> of(message, types)).toList();
    }

    private static EventLayout of(final Element message, final Map<String, Type> types)
    {
        final List<EventField> fields = new ArrayList<>();
        int offset = MessageHeaderDecoder.ENCODED_LENGTH;
        for (final Element field : children(message, "field"))
        {
            final String name = field.getAttribute("name");
            final Type type = types.get(field.getAttribute("type"));
            fields.add(new EventField(name, Kind.of(name, type), type, offset, field.hasAttribute("sinceVersion"),
                field.getAttribute("description")));
            offset += type.length();
        }
        for (final Element data : children(message, "data"))
        {
            fields.add(new EventField(data.getAttribute("name"), Kind.VARIABLE_TEXT, type("char", 0, Map.of()), 0,
                false, data.getAttribute("description")));
        }
        return new EventLayout(Integer.parseInt(message.getAttribute("id")), message.getAttribute("name"),
            message.getAttribute("description"), List.copyOf(fields));
    }

    private static Map<String, Type> types()
    {
        final Element root = parse("types.xml");
        final Map<String, Type> types = new HashMap<>();
        LENGTHS.keySet().forEach(primitive -> types.put(primitive, type(primitive, 1, Map.of())));
        for (final Element array : children(root, "type"))
        {
            final int count = array.hasAttribute("length") ? Integer.parseInt(array.getAttribute("length")) : 1;
            types.put(array.getAttribute("name"), type(array.getAttribute("primitiveType"), count, Map.of()));
        }
        for (final Element choice : children(root, "enum"))
        {
            final Map<Integer, String> values = new TreeMap<>();
            children(choice, "validValue").forEach(
                value -> values.put(Integer.valueOf(value.getTextContent().strip()), value.getAttribute("name")));
            types.put(choice.getAttribute("name"), type(choice.getAttribute("encodingType"), 1, values));
        }
        return types;
    }

    private static Type type(final String primitive, final int count, final Map<Integer, String> values)
    {
        return new Type(primitive, count * LENGTHS.get(primitive), primitive.startsWith("int"), values);
    }

    private static Element parse(final String file)
    {
        try (InputStream in = MessageHeaderDecoder.class.getResourceAsStream(file))
        {
            return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(in).getDocumentElement();
        }
        catch (final IOException | ParserConfigurationException | SAXException e)
        {
            throw new IllegalStateException("schema " + file + " of this build cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<Element> children(final Element parent, final String tag)
    {
        final List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); null != node; node = node.getNextSibling())
        {
            if (node instanceof Element element && tag.equals(element.getTagName()))
            {
                found.add(element);
            }
        }
        return found;
    }
}
