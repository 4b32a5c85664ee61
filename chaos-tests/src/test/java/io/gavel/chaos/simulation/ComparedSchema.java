package io.gavel.chaos.simulation;

import io.gavel.schema.BracketDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Reach;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/** The commands and the order terms that the schemas have, and which of them a message is or sets. */
final class ComparedSchema
{
    private record Command(String name, Class<?> decoder, List<Method> fields)
    {
    }

    private static final Map<Integer, Command> ADMIN = read("admin.xml");
    private static final Map<Integer, Command> ORDER_ENTRY = read("order-entry.xml");
    private static final int FIRST_REPLY_ID = 50;
    private static final Set<String> UNSET = Set.of("0", "", "NULL_VAL", "255", "" + Long.MIN_VALUE,
        "" + Integer.MIN_VALUE, "" + NewOrderSingleDecoder.clientCodeNullValue());

    private ComparedSchema()
    {
    }

    private static Map<Integer, Command> read(final String file)
    {
        try (InputStream in = MessageHeaderDecoder.class.getResourceAsStream(file))
        {
            final Map<Integer, Command> commands = new HashMap<>();
            final Element schema =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(in).getDocumentElement();
            for (final Element message : children(schema, "sbe:message"))
            {
                final String name = message.getAttribute("name");
                final int id = Integer.parseInt(message.getAttribute("id"));
                final List<String> fields =
                    children(message, "field|data").stream().map((each) -> each.getAttribute("name")).toList();
                if ("admin.xml".equals(file) ||
                    id < FIRST_REPLY_ID && (fields.contains("clientSeq") || BracketDecoder.TEMPLATE_ID == id))
                {
                    commands.put(id, command(name, fields));
                }
            }

            return commands;
        }
        catch (final IOException | SAXException | ParserConfigurationException | ReflectiveOperationException e)
        {
            throw new IllegalStateException(file, e);
        }
    }

    private static List<Element> children(final Element parent, final String tags)
    {
        final NodeList all = parent.getChildNodes();

        return IntStream.range(0, all.getLength()).mapToObj(all::item)
            .filter((each) -> each.getNodeName().matches(tags)).map(Element.class::cast).toList();
    }

    private static Command command(final String name, final List<String> fields) throws ClassNotFoundException
    {
        final Class<?> decoder = Class.forName("io.gavel.schema." + name + "Decoder");

        return new Command(name, decoder, Stream.of(decoder.getMethods())
            .filter((each) -> 0 == each.getParameterCount() && fields.contains(each.getName()))
            .filter((each) -> !Set.of("clientSeq", "why").contains(each.getName()))
            .sorted(Comparator.comparing((each) -> fields.indexOf(each.getName()))).toList());
    }

    /** Without the commands that only one shard makes for the others. */
    static Stream<String> commands()
    {
        return Stream.concat(ORDER_ENTRY.values().stream(), ADMIN.keySet().stream().filter((id) ->
            null == AdminCommand.of(id) ||
            Reach.ONLY_AS_COPY != AdminCommand.of(id).reach(new UnsafeBuffer(new byte[1_024]), 0)).map(ADMIN::get))
            .map(Command::name);
    }

    /** Each field of a trader's commands, and each value if it is an enum. */
    static Stream<String> terms()
    {
        return ORDER_ENTRY.values().stream().flatMap((command) -> command.fields.stream().flatMap((field) ->
            Stream.of(field.getReturnType().isEnum() ? field.getReturnType().getEnumConstants() : new Object[]{1})
            .filter(ComparedSchema::isSet).map((value) -> term(command, field, value))));
    }

    private static boolean isSet(final Object value)
    {
        return !UNSET.contains(value.toString());
    }

    private static String term(final Command command, final Method field, final Object value)
    {
        return command.name + "." + field.getName() + (value instanceof Enum ? "=" + value : "");
    }

    static boolean isCommand(final byte[] message)
    {
        return null != command(new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0));
    }

    private static Command command(final MessageHeaderDecoder header)
    {
        return (NewOrderSingleDecoder.SCHEMA_ID == header.schemaId() ? ORDER_ENTRY : ADMIN).get(header.templateId());
    }

    /** A command's name, and the terms that it sets, each with a text for people. */
    static Map<String, String> contents(final byte[] message)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0);
        final Map<String, String> contents = new LinkedHashMap<>();
        final int body = header.encodedLength();
        final UnsafeBuffer fields = new UnsafeBuffer(message, body, message.length - body);
        read(command(header), fields, header.blockLength(), header.version(), contents);
        final int bracketAt = header.blockLength() - BracketDecoder.BLOCK_LENGTH;
        if (contents.containsKey("NewOrderSingle") && bracketAt >= SchemaVersion.of(header.version()).bracketOffset())
        {
            read(ORDER_ENTRY.get(BracketDecoder.TEMPLATE_ID), new UnsafeBuffer(fields, bracketAt,
                BracketDecoder.BLOCK_LENGTH), BracketDecoder.BLOCK_LENGTH, header.version(), contents);
        }

        return contents;
    }

    // A plain order ends before its last fixed fields.
    private static boolean isLeftOut(final Method field, final int blockLength) throws ReflectiveOperationException
    {
        return String.class != field.getReturnType() && blockLength <=
            (int)field.getDeclaringClass().getDeclaredMethod(field.getName() + "EncodingOffset").invoke(null);
    }

    private static void read(final Command command, final UnsafeBuffer body, final int blockLength, final int version,
        final Map<String, String> contents)
    {
        try
        {
            final var decoder = (MessageDecoderFlyweight)command.decoder.getConstructor().newInstance();
            decoder.wrap(body, 0, blockLength, version);
            contents.put(command.name, command.name);
            for (final Method field : command.fields)
            {
                final Object value = isLeftOut(field, blockLength) ? 0 : field.invoke(decoder);
                if (isSet(value))
                {
                    contents.put(term(command, field, value), field.getName() + "=" + value);
                }
            }
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException(command.name, e);
        }
    }
}
