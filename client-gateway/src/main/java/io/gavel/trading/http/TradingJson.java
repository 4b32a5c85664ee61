package io.gavel.trading.http;

import io.gavel.http.ApiException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.std.FromStringDeserializer;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;
import tools.jackson.databind.ser.std.ToStringSerializerBase;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.regex.Pattern;

/** How orders are written as JSON: decimals are text, times are as in 2026-12-01T09:30:00Z. */
public final class TradingJson
{
    /** Reads and writes; unknown fields are refused. */
    public static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .addModule(new SimpleModule()
            .addSerializer(BigDecimal.class, new PlainDecimal())
            .addDeserializer(BigDecimal.class, new SmallDecimal())
            .addSerializer(Instant.class, ToStringSerializer.instance)
            .addDeserializer(Instant.class, new InstantText()))
        .build();

    // A number such as 1E999999999 would fill the memory where it is written out.
    private static final Pattern DECIMAL =
        Pattern.compile("-?(\\d{1,20}(\\.\\d{0,20})?|\\.\\d{1,20})([eE][-+]?\\d{1,2})?");

    protected TradingJson()
    {
    }

    /** A client's number; an {@link ApiException} names it where it is none, or too long. */
    public static BigDecimal decimal(final String name, final String text)
    {
        if (text == null || !DECIMAL.matcher(text).matches())
        {
            throw ApiException.invalidParameter(name + ": expected a decimal number, as 320.14");
        }
        return new BigDecimal(text);
    }

    /** A client's object; a {@link JacksonException} has what is wrong with it. */
    public static <T> T read(final byte[] json, final Class<T> type)
    {
        // As a string, since Jackson would take zeros for a sign of another encoding.
        final T value = MAPPER.readValue(new String(json, StandardCharsets.UTF_8), type);
        if (value == null)
        {
            throw new StreamReadException("null is no object");
        }
        return value;
    }

    /** A value as JSON. */
    public static String text(final Object value)
    {
        return MAPPER.writeValueAsString(value);
    }

    private static final class PlainDecimal extends ToStringSerializerBase
    {
        PlainDecimal()
        {
            super(BigDecimal.class);
        }

        @Override
        public String valueToString(final Object value)
        {
            return ((BigDecimal)value).toPlainString();
        }
    }

    private static final class SmallDecimal extends StdScalarDeserializer<BigDecimal>
    {
        SmallDecimal()
        {
            super(BigDecimal.class);
        }

        @Override
        public BigDecimal deserialize(final JsonParser parser, final DeserializationContext context)
        {
            final String text = parser.getValueAsString();
            return text != null && DECIMAL.matcher(text).matches() ? new BigDecimal(text) :
                (BigDecimal)context.handleWeirdStringValue(BigDecimal.class, text, "no decimal number, or too long");
        }
    }

    private static final class InstantText extends FromStringDeserializer<Instant>
    {
        InstantText()
        {
            super(Instant.class);
        }

        @Override
        protected Instant _deserialize(final String text, final DeserializationContext context)
        {
            try
            {
                return Instant.parse(text);
            }
            catch (final DateTimeException e)
            {
                return (Instant)context.handleWeirdStringValue(Instant.class, text, "no time");
            }
        }
    }
}
