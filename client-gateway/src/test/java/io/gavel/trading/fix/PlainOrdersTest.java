package io.gavel.trading.fix;

import io.gavel.mutation.MutationCheck;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.DataDictionary;
import quickfix.Message;
import quickfix.SessionID;
import quickfix.ValidationSettings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whatever passes the engine, the engine would have accepted, and read alike. */
class PlainOrdersTest
{
    private static final long NOW_MS = Instant.parse("2030-01-02T03:04:05Z").toEpochMilli();
    private static final Map<FixVersion, PlainOrders> READERS = new EnumMap<>(FixVersion.class);
    private static final String HEADER = "34=7|49=ANN|52=20300102-03:04:05.006|56=GAVEL|";
    private static final String TERMS = "55=AAPL|54=1|60=20300102-03:04:05.006007|38=1|";
    private static final String ORDER = "35=D|" + HEADER + "11=a|21=1|" + TERMS + "40=2|44=1.00|59=3|";
    private static final List<String> SAMPLES = List.of(ORDER, "35=F|" + HEADER + "50=DESK|11=b|41=a|" + TERMS,
        "35=G|" + HEADER + "11=c|41=a|21=1|" + TERMS + "40=2|44=2|");
    private static final List<String> VALUES = List.of("", "0", "1", "2", "7", "Y", "N", "y", "A", "1 6", "-1", "1.",
        ".5", "1.5", "1e3", "1,5", "99999999999", "a=b", "é", " ", "20300102", "20300102-03:04:05",
        "20301302-03:04:05");

    @ParameterizedTest
    @EnumSource
    void shouldLeaveToTheEngineWhatTheSessionsRulesAreAbout(final FixVersion version)
    {
        SAMPLES.forEach(sample -> assertNotNull(read(version, framed(version, sample)), sample));
        for (final String other : List.of(ORDER.replace("34=7", "34=6"), ORDER.replace("34=7", "34=8"),
            ORDER.replace("49=ANN", "49=BOB"), ORDER.replace("56=GAVEL", "56=OTHER"), ORDER.replace("56=GAVEL|", ""),
            ORDER.replace("52=20300102-03:04", "52=20300102-03:01"), ORDER.replace("34=7", "34=7|43=Y"),
            ORDER.replace("34=7", "34=7|97=Y"), ORDER.replace("11=a|", ""), ORDER + "11=b|", ORDER + "50=DESK|"))
        {
            assertNull(read(version, framed(version, other)), other);
        }
        assertNull(read(version, framed(version, ORDER).replace("11=a", "11=b")));
        assertNull(read(version, framed(version == FixVersion.FIX44 ? FixVersion.FIX42 : FixVersion.FIX44, ORDER)));
    }

    @ParameterizedTest
    @EnumSource
    void shouldAgreeWithTheEngineOnEachTag(final FixVersion version) throws Exception
    {
        final DataDictionary dictionary = version.dictionary();
        final Random random = new Random(MutationCheck.SEED);
        int taken = 0;
        for (final String sample : SAMPLES)
        {
            for (final int tag : dictionary.getOrderedFields())
            {
                final String without = sample.replaceFirst("\\|" + tag + "=[^|]*", "");
                final List<String> values = dictionary.isMsgField(sample.substring(3, 4), tag) ?
                    VALUES : List.of(VALUES.get(random.nextInt(VALUES.size())));
                final List<String> bodies = new ArrayList<>(List.of(without));
                values.forEach(value -> bodies.add(without + tag + "=" + value + "|"));
                for (final String body : without.equals(sample) ? bodies.subList(1, bodies.size()) : bodies)
                {
                    taken += isTakenAlike(version, body) ? 1 : 0;
                }
            }
        }
        assertTrue(taken > 500, "taken: " + taken);
    }

    @ParameterizedTest
    @EnumSource
    void shouldAgreeWithTheEngineOnSpoiledMessages(final FixVersion version)
    {
        final List<Boolean> taken = new ArrayList<>();

        new MutationCheck(3_000).text(SAMPLES, body -> taken.add(isTakenAlike(version, body)));

        assertTrue(taken.subList(SAMPLES.size(), taken.size()).containsAll(List.of(true, false)));
    }

    private static boolean isTakenAlike(final FixVersion version, final String body) throws Exception
    {
        final String text = framed(version, body.endsWith("|") ? body : body + "|");
        final Incoming order = read(version, text);
        if (order != null)
        {
            final Message parsed = version.parse(text);
            assertNull(parsed.getException(), body);
            version.dictionary().validate(parsed, version == FixVersion.FIX50SP2, new ValidationSettings());
            final Incoming expected = Incoming.of(parsed);
            assertEquals(expected.type(), order.type(), body);
            assertEquals(byTag(expected.body()), byTag(order.body()), body);
            assertEquals(Route.backTo(expected), Route.backTo(order), body);
        }
        return order != null;
    }

    private static Map<Integer, String> byTag(final Fields fields)
    {
        return IntStream.range(0, fields.size()).map(fields::tagAt).boxed()
            .collect(Collectors.toMap(tag -> tag, fields::text));
    }

    private static Incoming read(final FixVersion version, final String text)
    {
        return READERS.computeIfAbsent(version,
            _ -> new PlainOrders(new SessionID(version.beginString(), "GAVEL", "ANN"), version)).read(text, 7, NOW_MS);
    }

    private static String framed(final FixVersion version, final String body)
    {
        final String latin = body.replaceAll("[^\\x00-\\xff]", "?");
        final String text = ("8=" + version.beginString() + "|9=" + latin.length() + "|" + latin).replace('|', '\001');
        return text + "10=%03d\001".formatted(text.chars().sum() % 256);
    }
}
