package io.gavel.schema;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gavel.venue.SchemaVersion;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.CompositeEncoderFlyweight;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The bytes of every message of version 1: src/test/resources/frozen/v1 has a file for each, with its bytes in
 * hexadecimal and what they say. They have to go on decoding to that. Today's encoders have to give them again, once
 * their output is rewritten as version 1.
 */
@Tag("frozen")
class FrozenMessagesTest
{
    private static final Set<String> NOT_IN_VERSION_1 = Set.of("NULL_VAL", "PARTICIPANT_DISABLED", "LAST_OPERATOR",
        "INSTRUMENT_DELISTED", "INSTRUMENT_CHANGED", "DELISTED", "TICK_OR_LOT_CHANGED",
        "DEADLINE_PASSED", "ORDER_MISMATCH", "STOP_WOULD_TRIGGER", "MARKET_IF_TOUCHED", "LIMIT_IF_TOUCHED",
        "DISK_FULL", "INVALID_CAPACITY", "CL_ORD_ID_WINDOW",
        "CORPORATE_ACTION", "ASSET_IS_QUOTE", "ACTION_UNDER_WAY", "INVALID_RATIO", "TRADE_BEFORE_SPLIT",
        "CORPORATE_ACTION_MISSED", "INVALID_OUTSIDE_ID", "DUPLICATE_OUTSIDE_ID",
        "NEEDS_FUNDS", "WRONG_SHARD", "SHARD_NOT_READY", "INVALID_SHARD",
        "CUSTODIAN", "ONBOARDING", "FUNDING_NOT_OFFERED", "INVALID_FUNDING_TERMS", "INVALID_REFERENCE",
        "REFERENCE_REUSED", "NO_WITHDRAWAL_RIGHT", "UNKNOWN_DESTINATION", "DESTINATION_TOO_NEW", "BELOW_MINIMUM",
        "WITHDRAWAL_DAY_LIMIT", "CUSTODIAN_DAY_LIMIT", "UNKNOWN_PAYMENT", "WRONG_PAYMENT_STATUS", "NOT_RECONCILED",
        "DEPOSIT_BEFORE_SPLIT", "INVALID_FEE_TIERS",
        "INVALID_PARTIES", "PARTIES_REQUIRED", "INVALID_LEI", "THROTTLED", "DAY_WORTH_LIMIT", "OPEN_WORTH_LIMIT",
        "TRADER_IN_DEBT", "DAY_JUST_ENDED");
    private static final Path FOLDER = Path.of("src/test/resources/frozen/v1");
    private static final int LATER_BYTES = 8;
    private static final int NEWEST = NewOrderSingleEncoder.SCHEMA_VERSION;
    private static final int VALUE_BASE = 1_000_003;
    private static final int MARKET_DATA = BookLevelsEncoder.SCHEMA_ID;

    @TestFactory
    Stream<DynamicTest> shouldDecodeAndEncodeWhatWasFrozen() throws Exception
    {
        final List<DynamicTest> tests = new ArrayList<>();
        try (Stream<Path> files = Files.list(FOLDER))
        {
            for (final Path file : files.sorted().toList())
            {
                final String name = file.getFileName().toString().replace(".txt", "");
                final Class<?> type = Class.forName("io.gavel.schema." + name + "Encoder");
                tests.add(DynamicTest.dynamicTest(name, () -> check(type)));
            }
        }
        assertEquals(147, tests.size());
        return tests.stream();
    }

    /** A version that only this test has: each message has one more field at the end of its fixed part. */
    @TestFactory
    Stream<DynamicTest> shouldReadMessagesOfALaterVersion() throws Exception
    {
        return encoders().stream().map((type) -> DynamicTest.dynamicTest(name(type), () ->
        {
            final byte[] now = encode(type, true);
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(now), 0);
            final int end = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
            final byte[] later = new byte[now.length + LATER_BYTES];
            System.arraycopy(now, 0, later, 0, end);
            Arrays.fill(later, end, end + LATER_BYTES, (byte)0x7F);
            System.arraycopy(now, end, later, end + LATER_BYTES, now.length - end);
            new MessageHeaderEncoder().wrap(new UnsafeBuffer(later), 0)
                .blockLength(header.blockLength() + LATER_BYTES).version(NEWEST + 1);
            assertEquals(said(decode(type, now, header.version())), said(decode(type, later, NEWEST + 1)));
        }));
    }

    // What a message says, without what its header says of the schema, and without its length.
    private static String said(final String text)
    {
        return text.substring(text.indexOf(':') + 1, text.lastIndexOf(' ', text.lastIndexOf(" bytes") - 1));
    }

    @Test
    void shouldKnowWhichMessagesVersionOneHas() throws Exception
    {
        for (final Class<?> type : encoders())
        {
            final MessageEncoderFlyweight encoder = (MessageEncoderFlyweight)type.getConstructor().newInstance();
            if (MARKET_DATA != encoder.sbeSchemaId())
            {
                assertEquals(NEWEST, encoder.sbeSchemaVersion(), "a node's schemas have one version");
                assertEquals(Files.exists(file(type)),
                    SchemaVersion.FIRST.has(encoder.sbeSchemaId(), encoder.sbeTemplateId()), name(type));
            }
        }
    }

    @Test
    void shouldNeverUseTheNumberOfTheFirstRelease()
    {
        assertNull(SchemaVersion.of(2));
        assertEquals(List.of(1, 3, 4), Stream.of(1, 2, 3).map(SchemaVersion::numberOf).toList());
        assertEquals(List.of(1, 2, 3), Stream.of(1, 3, 4).map(SchemaVersion::behaviourOf).toList());
    }

    private static void check(final Class<?> type) throws Exception
    {
        final List<String> lines = Files.readAllLines(file(type));
        final byte[] frozen = HexFormat.of().parseHex(lines.get(0));
        final List<String> fields = fields(lines.get(1));
        // Today's decoder also names the fields that came later.
        final List<String> decoded = fields(decode(type, frozen, 1));
        decoded.retainAll(fields);
        assertEquals(fields, decoded, "frozen bytes decode to other values");

        final UnsafeBuffer now = new UnsafeBuffer(encode(type, false));
        if (MARKET_DATA == new MessageHeaderDecoder().wrap(now, 0).schemaId())
        {
            // Its readers go by the lengths in each message, so it is sent in the newest version.
            final List<String> encoded = fields(decode(type, now.byteArray(), SchemaVersion.numberIn(now, 0)));
            encoded.retainAll(fields);
            assertEquals(fields, encoded);
            return;
        }
        assertArrayEquals(frozen, Arrays.copyOf(now.byteArray(), SchemaVersion.rewriteAsOldest(now, 0, now.capacity())),
            "the same values encode to other bytes");
    }

    private static List<String> fields(final String text)
    {
        return new ArrayList<>(Stream.of(said(text).split("[|()]")).filter((field) -> !field.isEmpty()).toList());
    }

    private static List<Class<?>> encoders() throws Exception
    {
        final Path classes = Path.of(NewOrderSingleEncoder.class.getProtectionDomain().getCodeSource().getLocation()
            .toURI()).resolve("io/gavel/schema");
        final List<Class<?>> encoders = new ArrayList<>();
        try (Stream<Path> files = Files.list(classes))
        {
            for (final Path file : files.sorted().toList())
            {
                final String name = file.getFileName().toString();
                if (name.endsWith("Encoder.class") && !name.contains("$"))
                {
                    final Class<?> type = Class.forName(
                        "io.gavel.schema." + name.substring(0, name.length() - ".class".length()));
                    if (MessageEncoderFlyweight.class.isAssignableFrom(type))
                    {
                        encoders.add(type);
                    }
                }
            }
        }
        return encoders;
    }

    private static String name(final Class<?> type)
    {
        return type.getSimpleName().replace("Encoder", "");
    }

    private static Path file(final Class<?> type)
    {
        return FOLDER.resolve(name(type) + ".txt");
    }

    private static String decode(final Class<?> encoderType, final byte[] bytes, final int version) throws Exception
    {
        final MessageDecoderFlyweight decoder = (MessageDecoderFlyweight)Class.forName(
            "io.gavel.schema." + name(encoderType) + "Decoder").getDeclaredConstructor().newInstance();
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(bytes), 0);
        assertEquals(decoder.sbeSchemaId(), header.schemaId());
        assertEquals(decoder.sbeTemplateId(), header.templateId());
        assertEquals(version, header.version());
        decoder.wrap(new UnsafeBuffer(bytes), MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(),
            header.version());
        final String text = decoder.toString();
        // The text shows only the length of raw data: the sum stands for it.
        int sum = 0;
        for (final byte b : bytes)
        {
            sum = sum * 31 + b;
        }
        return text + " " + bytes.length + " bytes, sum " + sum;
    }

    // The fields of later versions stay zero. That is no value of most enums, so these may get their null value.
    private static byte[] encode(final Class<?> type, final boolean setsLaterEnums) throws Exception
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[8192]);
        final MessageEncoderFlyweight encoder = (MessageEncoderFlyweight)type.getDeclaredConstructor().newInstance();
        type.getMethod("wrapAndApplyHeader", org.agrona.MutableDirectBuffer.class, int.class,
            MessageHeaderEncoder.class).invoke(encoder, buffer, 0, new MessageHeaderEncoder());
        int value = fill(encoder, VALUE_BASE + type.getSimpleName().length());
        if (setsLaterEnums)
        {
            setLaterEnums(encoder);
        }
        if (hasField(type, "head"))
        {
            value = fill(type.getMethod("head").invoke(encoder), value);
        }
        // In the order of their ids, as they are on the wire.
        final Map<Integer, Method> groups = new TreeMap<>();
        for (final Method method : type.getMethods())
        {
            if (method.getName().endsWith("Count") && 1 == method.getParameterCount() &&
                method.getReturnType().getSimpleName().endsWith("Encoder") && method.getReturnType() != type)
            {
                final String group = method.getName().substring(0, method.getName().length() - "Count".length());
                groups.put(((Number)type.getMethod(group + "Id").invoke(null)).intValue(), method);
            }
        }
        for (final Method method : groups.values())
        {
            final Object group = method.invoke(encoder, 2);
            for (int i = 0; i < 2; i++)
            {
                group.getClass().getMethod("next").invoke(group);
                value = fill(group, value + 17);
                if (setsLaterEnums)
                {
                    setLaterEnums(group);
                }
                putClOrdIds(group);
                putBytes(group);
            }
        }
        putClOrdIds(encoder);
        if (encoder instanceof SnapshotReportsEncoder reports)
        {
            reports.putReports(new byte[]{ 1, 2, 3, 4, 5 }, 0, 5);
        }
        putBytes(encoder);
        if (encoder instanceof SnapshotGroupEncoder group)
        {
            group.putCalendar(new byte[]{ 6, 7, 8 }, 0, 3);
        }
        return Arrays.copyOf(
            buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength());
    }

    private static void putBytes(final Object encoder) throws Exception
    {
        final Class<?> type = encoder.getClass();
        for (final String data : List.of("Commands", "Command", "Text", "Definition", "Journal", "Route"))
        {
            if (Arrays.stream(type.getMethods()).anyMatch((method) -> method.getName().equals("put" + data)))
            {
                type.getMethod("put" + data, byte[].class, int.class, int.class)
                    .invoke(encoder, new byte[]{ 9, 10 }, 0, 2);
            }
        }
    }

    // The ids of a message or a row, in the order of their ids in the schema, as they are on the wire.
    private static void putClOrdIds(final Object encoder) throws Exception
    {
        final Map<Integer, Method> setters = new TreeMap<>();
        for (final Method method : encoder.getClass().getMethods())
        {
            if (method.getName().endsWith("lOrdId") && 1 == method.getParameterCount() &&
                String.class == method.getParameterTypes()[0])
            {
                setters.put((Integer)encoder.getClass().getMethod(method.getName() + "Id").invoke(null), method);
            }
        }
        for (final Map.Entry<Integer, Method> setter : setters.entrySet())
        {
            setter.getValue().invoke(encoder, setter.getValue().getName() + "/" + setter.getKey());
        }
    }

    // Gives every field of a message or group a value of its own.
    private static int fill(final Object encoder, final int from) throws Exception
    {
        int value = from;
        final List<Method> setters = new ArrayList<>();
        for (final Method method : encoder.getClass().getMethods())
        {
            if (encoder.getClass() == method.getReturnType() && method.getParameterCount() > 0 &&
                hasField(encoder.getClass(), method.getName()) && isOfVersionOne(encoder, method.getName()))
            {
                setters.add(method);
            }
        }
        // Reflection gives methods in no order of its own.
        setters.sort(Comparator.comparing(Method::getName).thenComparing((method) -> method.getParameterCount())
            .thenComparing((method) -> method.getParameterTypes()[0].getName()));
        for (final Method setter : setters)
        {
            // The frozen values count a setter of why that it had only while it was ASCII.
            value += "why".equals(setter.getName()) && 1 == setter.getParameterCount() ? 14 : 7;
            final Class<?>[] types = setter.getParameterTypes();
            final Object[] arguments = new Object[types.length];
            if (1 == types.length)
            {
                arguments[0] = argument(types[0], value, setter.getName(), encoder.getClass());
                if (null != arguments[0])
                {
                    setter.invoke(encoder, arguments);
                }
            }
            else if (2 == types.length && types[0] == int.class && types[1] == short.class)
            {
                final int length = (Integer)encoder.getClass().getMethod(setter.getName() + "Length").invoke(null);
                for (int i = 0; i < length; i++)
                {
                    setter.invoke(encoder, i, (short)((value + i) & 0x7F));
                }
            }
        }
        return value;
    }

    private static void setLaterEnums(final Object encoder) throws Exception
    {
        for (final Method setter : encoder.getClass().getMethods())
        {
            if (1 == setter.getParameterCount() && setter.getParameterTypes()[0].isEnum() &&
                hasField(encoder.getClass(), setter.getName()) && !isOfVersionOne(encoder, setter.getName()))
            {
                setter.invoke(encoder, setter.getParameterTypes()[0].getField("NULL_VAL").get(null));
            }
        }
    }

    private static boolean isOfVersionOne(final Object encoder, final String field) throws Exception
    {
        return encoder instanceof CompositeEncoderFlyweight ||
            0 == (Integer)encoder.getClass().getMethod(field + "SinceVersion").invoke(null);
    }

    private static boolean hasField(final Class<?> type, final String name)
    {
        return Arrays.stream(type.getMethods()).anyMatch((method) -> method.getName().equals(name + "EncodingOffset"));
    }

    private static Object argument(final Class<?> type, final int value, final String field, final Class<?> owner)
        throws Exception
    {
        if (long.class == type)
        {
            return value * 1_000_000_007L;
        }
        if (int.class == type)
        {
            return field.equals("commandTemplateId") ? value & 0xFFFF : value;
        }
        if (short.class == type)
        {
            return (short)(value & 0x7F);
        }
        if (type.isEnum())
        {
            final Object[] frozen = Arrays.stream(type.getEnumConstants())
                .filter((constant) -> !NOT_IN_VERSION_1.contains(constant.toString())).toArray();
            return frozen[value % frozen.length];
        }
        if (String.class == type)
        {
            final int length = (Integer)owner.getMethod(field + "Length").invoke(null);
            final byte[] text = new byte[length];
            for (int i = 0; i < length; i++)
            {
                text[i] = (byte)('A' + (value + i) % 26);
            }
            return new String(text, StandardCharsets.US_ASCII);
        }
        return null;
    }
}
