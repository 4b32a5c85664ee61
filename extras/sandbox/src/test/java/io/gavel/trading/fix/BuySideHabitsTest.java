package io.gavel.trading.fix;

import io.gavel.schema.Side;
import io.gavel.trading.TwoTradersOnASandbox;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What order management systems send by habit, and expect back. */
class BuySideHabitsTest extends TwoTradersOnASandbox
{
    private static final String BUY = "|55=AAPL|54=1|60=<TIME>";
    private static final String LIMIT = BUY + "|21=1|38=10|40=2|44=99";
    private static final String FROM_DESK = "50=DESK|142=NY|57=CASH|143=LD|115=FUND|116=PM|144=HK|129=A|145=B";
    private static final String TO_DESK = "57=DESK|143=NY|50=CASH|142=LD|128=FUND|129=PM|145=HK|116=A|144=B";

    private final FixAcceptor.Settings settings = new FixAcceptor.Settings();
    private final SessionDefinition session = CheckedClient.session("OMS", trader);
    private FixVersion version = FixVersion.FIX50SP2;
    private FixAcceptor acceptor;
    private RawConnection wire;
    private int sent;

    @BeforeAll
    static void giveTheShareItsIsin()
    {
        done(venue.operator().setOutsideId("AAPL", "US0378331005"));
    }

    @BeforeEach
    void launch(@TempDir final Path directory) throws IOException
    {
        settings.directory = directory;
        acceptor = FixAcceptor.launch(settings, venue.gateway().service(), null);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(wire, acceptor);
    }

    @ParameterizedTest
    @EnumSource
    void shouldResendWhatTheLogonStillExpects(final FixVersion given) throws IOException
    {
        version = given;
        logOn("", "|789=1", "35=A|34=1");
        ask("D", "11=a" + LIMIT, "34=2|11=a");
        ask("1", "112=x", "34=3|35=0");
        ask("D", "11=b" + LIMIT, "34=4|11=b");

        logOn("", "|789=2", "35=A|34=5");
        ask("D", "11=c" + LIMIT, "34=2|43=Y|11=a", "34=3|123=Y|36=4", "34=4|43=Y|11=b", "34=5|36=6", "34=6|11=c");

        // Now both sides have a gap.
        sent++;
        logOn("", "|789=6", given == FixVersion.FIX42 ? "35=A" : "35=A|789=7");
        if (given == FixVersion.FIX42)
        {
            expect("35=2|34=8|7=7");
        }
        sent = 6;
        ask("D", "43=Y|122=<TIME-1>|11=d" + LIMIT, "34=6|43=Y|11=c", "34=7|36=8", "11=d|150=0");
    }

    @Test
    void shouldResendSeveralPagesToADropCopy() throws IOException
    {
        session.isDropCopy = true;
        logOn("", "", "35=A");
        final int last = 1_010;
        for (int i = 2; i <= last; i++)
        {
            ask("D", "11=a" + LIMIT);
        }
        for (int i = 2; i <= last; i++)
        {
            expect("35=j");
        }

        logOn("", "|789=2", "35=A");
        ask("1", "112=end");

        for (int i = 2; i <= last; i++)
        {
            expect("35=j|43=Y|34=" + i);
        }
        expect("34=1011|36=1012", "34=1012|112=end");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseByItsTagWhatALogonOrAHeaderCannotHave(final boolean isDropCopy) throws IOException
    {
        session.isDropCopy = isDropCopy;
        final List<String> headers =
            List.of("128=ELSE", "90=1|91=x", "212=4|213=<a/>", "1128=6", "1128=10", "1129=own");
        for (final String field : List.of("789=99", "789=0", "383=100", "464=Y", "925=new", "1400=1", "1401=1|1402=x",
            "1403=1|1404=x", "1408=own", "1409=1"))
        {
            assertNames(field, logOn("", "|" + field, "35=5"));
        }
        assertNames("89=x", logOn("", "|93=1|89=x", "35=5"));
        assertNames("98=1", logOn("98=1|", "", "35=5"));
        for (final String header : headers)
        {
            assertNames(header, logOn(header + "|", "", "35=5"));
        }

        logOn("347=UTF-8|369=1|627=1|628=HUB|", "|383=0|384=1|372=D|385=S|464=N|1409=0|58=hello", "35=A");
        for (final String header : headers)
        {
            assertNames(header, ask("H", header + "|11=a|55=AAPL|54=1", "39=8"));
            assertNames(header, ask("1", header + "|112=a", "35=3"));
        }
        ask("H", "1128=9|128=GAVEL|11=a|55=AAPL|54=1", "103=5");
    }

    @Test
    void shouldConfirmATestSessionAtAVenueForTests() throws IOException
    {
        assertTrue(logOn("", "|464=Y", "35=5").toString().contains("--fix-test-venue"));
        settings.isForTests = true;
        logOn("", "|464=Y", "35=A|464=Y");
    }

    @Test
    void shouldKeepBackAMessageThatIsTooLongForTheBroker() throws IOException
    {
        logOn("", "|383=1024", "35=A|383=16384");
        assertNames("383=", ask("D", "50=" + "x".repeat(1_000) + "|11=a" + LIMIT, "35=5"));

        logOn("", "|789=2", "35=A", "11=a|150=0|43=Y");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRouteEachReportOfAnOrderBackAlsoFromAnotherGateway(final FixVersion given) throws IOException
    {
        version = given;
        logOn("", "", "35=A");
        ask("D", FROM_DESK + "|11=a|20011=110|20012=90" + LIMIT, "150=0|" + TO_DESK);
        assertNull(ask("D", "11=plain" + LIMIT, "150=0").get(57));
        ask("D", "50=OTHER|11=a" + LIMIT, "150=8|57=OTHER");
        close();
        otherSide(Side.SELL, 10, "99");
        launch(settings.directory);

        logOn("", "", "35=A", "11=a|39=2|" + TO_DESK, "150=0|54=2|" + TO_DESK);
        ask("2", "7=2|16=2", "43=Y|11=a|" + TO_DESK);
        ask("F", "11=b|41=a|38=10" + BUY, "35=9|" + TO_DESK);
        otherSide(Side.BUY, 10, "110");
        expect("39=2|54=2|" + TO_DESK);

        ask("G", "50=NIGHT|11=c|41=plain" + LIMIT.replace("99", "98"), "150=5|57=NIGHT");
        ask("H", "50=RISK|11=c|55=AAPL|54=1", "57=RISK");
        otherSide(Side.SELL, 1, "98");
        expect("39=1|57=NIGHT");
        ask("F", "50=RISK|11=d|41=c|38=10" + BUY, "150=4|57=RISK");
    }

    @Test
    void shouldRouteOtherAnswersByTheirRequestAndTheRestByTheLogon() throws IOException
    {
        session.isDropCopy = true;
        logOn("50=OFFICE|", "", "35=A|57=OFFICE");
        ask("1", "112=a", "35=0|57=OFFICE");
        ask("x", "320=a|559=4", "35=y|57=OFFICE");
        ask("x", FROM_DESK + "|320=a|559=4", "35=y|" + TO_DESK);
        ask("x", FROM_DESK + "|320=a|559=0|55=NO|48=X", "35=j|" + TO_DESK);
        ask("D", FROM_DESK + "|11=a" + LIMIT, "35=j|" + TO_DESK);
        ask("D", FROM_DESK + "|11=a", "35=3|" + TO_DESK);
        ask("AF", FROM_DESK + "|584=a|585=7", "911=0|" + TO_DESK);
        ask("V", FROM_DESK + "|262=a|263=0|264=1|267=1|269=0|146=1|55=AAPL|48=US0378331005|22=4", "35=Y|" + TO_DESK);
        ask("g", FROM_DESK + "|335=a|263=0|338=1", "35=h|" + TO_DESK);
    }

    @Test
    void shouldAcceptWhatAsksForNothingAndRefuseTheRest() throws IOException
    {
        logOn("", "", "35=A");

        assertEquals(List.of(), notAnsweredBy("0", "22=4|48=US0378331005", "48=US0378331005", "22=1|48=037833100",
            "454=1|455=US0378331005|456=4", "18=5", "18=1 B h", "18=n", "12=0|13=3", "12=0.00|479=USD", "386=1|336=1",
            "78=0", "99=0", "110=0", "152=0", "111=10", "111=20", "210=10", "120=USD", "231=1.0", "211=0",
            "388=0|389=0", "427=0", "470=US", "1029=Y", "100=GAVEL|1133=D"));
        assertEquals(List.of(), notAnsweredBy("8", "22=4|48=US5949181045", "22=1|48=US0378331005", "22=2|48=037833100",
            "454=1|455=US5949181045|456=4", "18=5 G", "18=o", "12=0.01|13=3", "386=2|336=1|336=6", "386=1|336=1|625=2",
            "78=1|79=x", "99=1", "152=1", "111=0", "210=9", "120=EUR", "231=10", "211=1", "388=1|389=0", "427=1"));
        assertNull(ask("D", "11=a|18=5" + LIMIT, "150=0").get(18));
        ask("G", "11=b|41=a|18=5 6|99=0|110=0|152=0|12=0|48=US0378331005" + LIMIT, "150=5|18=6");
        ask("G", "11=c|41=b|111=10" + LIMIT, "150=5");
        ask("G", "11=d|41=c" + LIMIT.replace("99", "0"), "35=9");
        ask("F", "11=e|41=c|38=10|22=4|48=US0378331005" + BUY, "150=4");
        ask("D", "11=f|111=2" + LIMIT, "150=0|111=2");
        ask("G", "11=g|41=f|111=20" + LIMIT, "150=5|111=10");
    }

    @Test
    void shouldTakeAZeroForATermThatTheOrderDoesNotHave() throws IOException
    {
        lastPrice("100");
        otherSide(Side.SELL, 10, "100");
        session.cancelOnDisconnectSeconds = 600;
        logOn("", "", "35=A");

        ask("D", "11=a|38=1|40=1|44=0|99=0.00" + BUY, "150=0", "39=2");
        ask("D", "11=b|38=0|152=100|40=1" + BUY, "150=0", "39=2");
        ask("D", "11=c|38=1|40=1|59=4|18=G" + BUY, "150=0", "39=2");
        ask("D", "11=d|38=1|40=3|44=0|99=105" + BUY, "150=0");
        ask("D", "11=e|38=1|40=1|44=1" + BUY, "150=8");
        ask("D", "11=f|38=1|40=2|44=0" + BUY, "150=8");
        ask("D", "11=g|38=1|40=3|99=0" + BUY, "150=8");
        assertNames("18=", ask("D", "11=h|18=n" + LIMIT, "150=8"));
        ask("D", "11=i|38=1|40=1|59=0" + BUY, "150=0", "39=2");
    }

    private List<String> notAnsweredBy(final String execType, final String... additions) throws IOException
    {
        final List<String> others = new ArrayList<>();
        for (final String fields : additions)
        {
            final Map<Integer, String> answer = ask("D", "11=n" + sent + LIMIT + "|" + fields, "49=GAVEL");
            if (!execType.equals(answer.get(150)))
            {
                others.add(fields + ": " + answer.get(58));
            }
        }
        return others;
    }

    private static void assertNames(final String field, final Map<Integer, String> refusal)
    {
        assertTrue(refusal.get(58).contains("(" + field.split("=")[0] + ")"), field + ": " + refusal);
    }

    private Map<Integer, String> logOn(final String first, final String last, final String... answers)
        throws IOException
    {
        CloseHelper.close(wire);
        await().pollInterval(Duration.ofMillis(5)).until(() -> !acceptor.hasConnections());
        venue.operator().defineFixSession(session.compId, session.participantId, session.toBytes()).join();
        wire = new RawConnection(acceptor.port());
        return ask("A", first + (first.startsWith("98=") ? "" : "98=0|") + "108=300|" + CheckedClient.key(trader) +
            (version == FixVersion.FIX50SP2 ? "|1137=9" : "") + last, answers);
    }

    private Map<Integer, String> ask(final String type, final String fields, final String... answers) throws IOException
    {
        wire.write(RawConnection.frame("8=" + version.beginString() + "|35=" + type + "|34=" + ++sent +
            "|49=OMS|52=<TIME>|56=GAVEL|" + fields + "|"));
        return expect(answers);
    }

    /** The next messages must have these fields. Returns the last. */
    private Map<Integer, String> expect(final String... messages) throws IOException
    {
        Map<Integer, String> actual = Map.of();
        for (final String fields : messages)
        {
            actual = wire.read();
            assertTrue(actual.entrySet().containsAll(RawConnection.fields(fields).entrySet()),
                "expected " + fields + ", actual " + actual);
        }
        return actual;
    }
}
