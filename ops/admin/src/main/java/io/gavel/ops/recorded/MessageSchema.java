package io.gavel.ops.recorded;

import io.gavel.engine.session.InboundMessage;
import io.gavel.ops.cli.Output;
import io.gavel.schema.BracketDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.OrderParties;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/**
 * Turns the messages of a schema into words, by the schema itself: whatever it says of its messages is shown without
 * another line of code. What a password is checked by is never shown.
 */
public final class MessageSchema
{
    private static final String FOLDER = "/io/gavel/schema/";
    private static final Set<String> SECRETS = Set.of("salt", "storedKey", "serverKey");
    // The last field of an order's parties, in a message and in a snapshot.
    private static final Set<String> ENDS_OF_PARTIES = Set.of("partyMarks", "second");
    private static final int PARTIES_LENGTH = 16;
    private static final String GROUP = "group";
    private static final String NOT_SHOWN = "not shown";
    private static final int HEADER_LENGTH = 8;
    private static final int GROUP_HEADER_LENGTH = 4;
    private static final Map<String, Integer> LENGTHS = Map.of("char", 1, "int8", 1, "uint8", 1, "int16", 2,
        "uint16", 2, "int32", 4, "uint32", 4, "int64", 8, "uint64", 8);

    private final Map<Integer, Message> messages = new HashMap<>();
    private final Map<String, Type> types = new HashMap<>();
    private final InboundMessage command = new InboundMessage();

    /** A type of the schema. */
    private record Type(String primitive, int count, Map<Long, String> names)
    {
        private int length()
        {
            return LENGTHS.get(primitive) * count;
        }
    }

    /** A field at its place. */
    private record Field(String name, Type type, int offset)
    {
    }

    /** What follows the fixed part: a group of rows, each with what follows it, or bytes behind their number. */
    private record Part(String name, String type, List<Field> fields, List<Part> parts)
    {
    }

    /** A message. */
    private record Message(String name, List<Field> fields, List<Part> parts)
    {
    }

    private MessageSchema()
    {
        LENGTHS.forEach((name, length) -> types.put(name, new Type(name, 1, Map.of())));
    }

    /** Reads a schema of this build. */
    public static MessageSchema load(final String file)
    {
        try
        {
            final MessageSchema schema = new MessageSchema();
            schema.readTypes(parse("types.xml"));
            final Element root = parse(file);
            for (final Element message : children(root, "sbe:message"))
            {
                final List<Field> fields = schema.fields(message);
                schema.messages.put(Integer.parseInt(message.getAttribute("id")),
                    new Message(message.getAttribute("name"), fields, schema.parts(message)));
            }
            return schema;
        }
        catch (final IOException | ParserConfigurationException | SAXException e)
        {
            throw new IllegalStateException("schema " + file + " of this build cannot be read: " + e.getMessage(), e);
        }
    }

    private static Element parse(final String file) throws IOException, ParserConfigurationException, SAXException
    {
        try (InputStream stream = MessageSchema.class.getResourceAsStream(FOLDER + file))
        {
            if (null == stream)
            {
                throw new IOException("no such resource");
            }
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(stream).getDocumentElement();
        }
    }

    private static List<Element> children(final Element parent, final String name)
    {
        final List<Element> found = new ArrayList<>();
        for (Node at = parent.getFirstChild(); null != at; at = at.getNextSibling())
        {
            if (at instanceof Element element && (null == name || name.equals(element.getTagName())))
            {
                found.add(element);
            }
        }
        return found;
    }

    private void readTypes(final Element root)
    {
        for (final Element type : children(root, "type"))
        {
            final String length = type.getAttribute("length");
            types.put(type.getAttribute("name"), new Type(type.getAttribute("primitiveType"),
                length.isEmpty() ? 1 : Integer.parseInt(length), Map.of()));
        }
        for (final Element type : children(root, "enum"))
        {
            final Map<Long, String> names = new HashMap<>();
            for (final Element value : children(type, "validValue"))
            {
                names.put(Long.parseLong(value.getTextContent().strip()), value.getAttribute("name"));
            }
            types.put(type.getAttribute("name"), new Type(type.getAttribute("encodingType"), 1, names));
        }
    }

    private List<Field> fields(final Element parent)
    {
        final List<Field> fields = new ArrayList<>();
        int offset = 0;
        for (final Element field : children(parent, "field"))
        {
            final Type type = types.get(field.getAttribute("type"));
            fields.add(new Field(field.getAttribute("name"), type, offset));
            offset += type.length();
        }
        return fields;
    }

    private List<Part> parts(final Element parent)
    {
        return children(parent, null).stream()
            .filter(part -> GROUP.equals(part.getTagName()) || "data".equals(part.getTagName()))
            .map(part -> new Part(part.getAttribute("name"),
                GROUP.equals(part.getTagName()) ? GROUP : part.getAttribute("type"), fields(part), parts(part)))
            .toList();
    }

    /** The name of a message: null where the schema has none. */
    public String name(final int templateId)
    {
        final Message message = messages.get(templateId);
        return null == message ? null : message.name;
    }

    /**
     * Puts a message into words.
     *
     * @param length of it, bytes.
     * @return its fields by name, or null where it is none of the schema or not whole.
     */
    public ObjectNode read(final DirectBuffer buffer, final int offset, final int length)
    {
        final int blockLength = length < HEADER_LENGTH ? 0 : uint16(buffer, offset);
        final Message message = length < HEADER_LENGTH ? null : messages.get(uint16(buffer, offset + 2));
        if (null == message || blockLength > length - HEADER_LENGTH)
        {
            return null;
        }
        final ObjectNode document = Output.object();
        final SchemaVersion version = SchemaVersion.of(SchemaVersion.numberIn(buffer, offset));
        final int bracketAt =
            null != version && "NewOrderSingle".equals(message.name) ? version.bracketOffset() : blockLength;
        put(document, message.fields, buffer, offset + HEADER_LENGTH, Math.min(blockLength, bracketAt));
        if (bracketAt < blockLength)
        {
            put(document, messages.get(BracketDecoder.TEMPLATE_ID).fields, buffer, offset + HEADER_LENGTH + bracketAt,
                blockLength - bracketAt);
        }
        final int end = offset + length;
        final int partsEnd = putParts(document, message.parts, buffer, offset + HEADER_LENGTH + blockLength, end);
        return end == partsEnd || end > partsEnd && putTail(document, buffer, offset, length) ? document : null;
    }

    /** Adds what follows a command, as the engine reads it: no schema tells of that. False where it is not whole. */
    private synchronized boolean putTail(
        final ObjectNode document, final DirectBuffer buffer, final int offset, final int length)
    {
        command.wrap(buffer, offset, length);
        if (command.deadlineNs() > 0)
        {
            document.put("deadlineNs", command.deadlineNs());
        }
        if (command.hasOrigin())
        {
            document.put("sessionKey", command.originKey()).put("owner", command.originOwner());
        }
        if (0 != command.onBehalfOf(0))
        {
            document.put("onBehalfOf", command.onBehalfOf(0));
        }
        return RejectReason.NONE == command.reason();
    }

    /** Gives where they end; beyond the end where they are not whole. */
    private static int putParts(
        final ObjectNode document, final List<Part> parts, final DirectBuffer buffer, final int from, final int end)
    {
        int at = from;
        for (final Part part : parts)
        {
            at = GROUP.equals(part.type) ? putRows(document, part, buffer, at, end) :
                putData(document, part, buffer, at, end);
            if (at > end)
            {
                return at;
            }
        }
        return at;
    }

    private static int putRows(
        final ObjectNode document, final Part part, final DirectBuffer buffer, final int from, final int end)
    {
        if (end - from < GROUP_HEADER_LENGTH)
        {
            return end + 1;
        }
        final int rowLength = uint16(buffer, from);
        final int rows = uint16(buffer, from + 2);
        final ArrayNode array = document.putArray(part.name);
        int at = from + GROUP_HEADER_LENGTH;
        for (int i = 0; i < rows && at <= end; i++)
        {
            if (rowLength > end - at)
            {
                return end + 1;
            }
            final ObjectNode row = array.addObject();
            put(row, part.fields, buffer, at, rowLength);
            at = putParts(row, part.parts, buffer, at + rowLength, end);
        }
        return at;
    }

    private static int putData(
        final ObjectNode document, final Part part, final DirectBuffer buffer, final int at, final int end)
    {
        final boolean isText = !"varBytes".equals(part.type);
        final int lengthBytes = isText ? 1 : Integer.BYTES;
        final int length = end - at < lengthBytes ? -1 :
            isText ? buffer.getByte(at) & 0xFF : buffer.getInt(at, ByteOrder.LITTLE_ENDIAN);
        if (length < 0 || length > end - at - lengthBytes)
        {
            return end + 1;
        }
        document.put(part.name, isText ? buffer.getStringWithoutLengthAscii(at + lengthBytes, length) :
            length + " bytes");
        return at + lengthBytes + length;
    }

    // A field that the message's version did not have lies beyond its block.
    private static void put(
        final ObjectNode document,
        final List<Field> fields,
        final DirectBuffer buffer,
        final int offset,
        final int blockLength)
    {
        for (final Field field : fields)
        {
            if (field.offset + field.type.length() > blockLength)
            {
                return;
            }
            put(document, field, buffer, offset + field.offset);
            if (ENDS_OF_PARTIES.contains(field.name) && 0 != document.path(field.name).asLong(0))
            {
                final int end = offset + field.offset + field.type.length();
                document.put("parties", OrderParties.read(buffer, end - PARTIES_LENGTH).toString());
            }
        }
    }

    private static void put(
        final ObjectNode document, final Field field, final DirectBuffer buffer, final int offset)
    {
        final Type type = field.type;
        if (SECRETS.contains(field.name))
        {
            document.put(field.name, NOT_SHOWN);
        }
        else if ("char".equals(type.primitive))
        {
            final byte[] bytes = new byte[type.count];
            buffer.getBytes(offset, bytes);
            final String text = new String(bytes, StandardCharsets.UTF_8);
            final int end = text.indexOf(0);
            document.put(field.name, end < 0 ? text : text.substring(0, end));
        }
        else if (type.count > 1)
        {
            document.put(field.name, type.count + " bytes");
        }
        else
        {
            final long value = number(type.primitive, buffer, offset);
            final String name = type.names.get(value);
            if (null != name)
            {
                document.put(field.name, name);
            }
            else if (!type.names.isEmpty())
            {
                document.putNull(field.name);
            }
            else if (Long.MIN_VALUE != value)
            {
                document.put(field.name, value);
            }
        }
    }

    private static long number(final String primitive, final DirectBuffer buffer, final int offset)
    {
        return switch (primitive)
        {
            case "int8" -> buffer.getByte(offset);
            case "uint8" -> buffer.getByte(offset) & 0xFF;
            case "int16" -> buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN);
            case "uint16" -> uint16(buffer, offset);
            case "int32" -> buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN);
            case "uint32" -> buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF_FFFFL;
            default -> buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
        };
    }

    private static int uint16(final DirectBuffer buffer, final int offset)
    {
        return buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }
}
