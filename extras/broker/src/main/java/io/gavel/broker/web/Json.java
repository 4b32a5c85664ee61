package io.gavel.broker.web;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;

/** Writes decimals and times as text, which no reader rounds. Reads strictly. */
final class Json
{
    static final JsonMapper MAPPER = JsonMapper.builder()
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
        .addModule(new SimpleModule()
            .addSerializer(Instant.class, ToStringSerializer.instance)
            .addSerializer(BigDecimal.class, new PlainDecimal()))
        .build();

    private Json()
    {
    }

    static byte[] bytes(final Object document)
    {
        try
        {
            return MAPPER.writeValueAsBytes(document);
        }
        catch (final JsonProcessingException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    private static final class PlainDecimal extends JsonSerializer<BigDecimal>
    {
        @Override
        public void serialize(final BigDecimal value, final JsonGenerator json, final SerializerProvider provider)
            throws IOException
        {
            json.writeString(value.stripTrailingZeros().toPlainString());
        }
    }
}
