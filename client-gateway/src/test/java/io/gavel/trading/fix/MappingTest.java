package io.gavel.trading.fix;

import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.SessionID;
import quickfix.ValidationSettings;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

class MappingTest
{
    @ParameterizedTest
    @EnumSource
    void shouldHaveAValueOfTheDictionaryForEachOfTheSchema(final FixVersion version)
    {
        for (final Mapping<?> mapping : List.of(Mapping.SIDE, Mapping.TIME_IN_FORCE, Mapping.PHASE,
            Mapping.SELF_TRADE_PREVENTION, Mapping.SELF_TRADE_SCOPE, Mapping.ORD_STATUS, Mapping.ORD_REJ_REASON))
        {
            assertEquals(List.of(), lost(mapping, version, false));
        }
        assertEquals(version != FixVersion.FIX42 ? List.of() :
            List.of(OrdType.MARKET_IF_TOUCHED, OrdType.LIMIT_IF_TOUCHED), lost(Mapping.ORD_TYPE, version, false));
        assertEquals(version != FixVersion.FIX42 ? List.of() :
            List.of(ExecType.TRADE, ExecType.ORDER_STATUS, ExecType.TRADE_CANCEL, ExecType.TRADE_CORRECT),
            lost(Mapping.EXEC_TYPE, version, false));
    }

    @Test
    void shouldReadWhatItWrites()
    {
        for (final Mapping<?> mapping : List.of(Mapping.SIDE, Mapping.TIME_IN_FORCE, Mapping.SELF_TRADE_PREVENTION,
            Mapping.SELF_TRADE_SCOPE, Mapping.LIQUIDITY))
        {
            assertEquals(List.of(), lost(mapping, FixVersion.FIX50SP2, true));
        }
        // Another tag tells these apart.
        assertEquals(List.of(OrdType.ONE_CANCELS_OTHER, OrdType.LIMIT_IF_TOUCHED),
            lost(Mapping.ORD_TYPE, FixVersion.FIX50SP2, true));
    }

    private static <E extends Enum<E>> List<E> lost(
        final Mapping<E> mapping, final FixVersion version, final boolean isReadBack)
    {
        return EnumSet.allOf(mapping.type).stream().filter(value -> !"NULL_VAL".equals(value.name())).filter(value ->
        {
            final Fields message = new Fields();
            Optional.ofNullable(mapping.value(value, version)).ifPresent(text -> message.add(mapping.tag, text));
            return isReadBack ? mapping.read(message) != value : !message.has(mapping.tag);
        }).toList();
    }

    @ParameterizedTest
    @EnumSource
    void shouldWriteNewsThatEachVersionAccepts(final FixVersion version)
    {
        final ByteBuffer bytes = new MessageWriter(new SessionID(version.beginString(), "GAVEL", "ANN"))
            .write(Reports.news("headline", "text"), 1, Instant.EPOCH);
        final String news = StandardCharsets.ISO_8859_1.decode(bytes).toString();

        assertDoesNotThrow(() -> version.dictionary().validate(version.parse(news), true, new ValidationSettings()));
    }
}
