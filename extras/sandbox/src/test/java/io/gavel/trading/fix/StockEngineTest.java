package io.gavel.trading.fix;

import io.gavel.client.Collar;
import io.gavel.schema.Side;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.Message;
import quickfix.field.ExecID;
import quickfix.field.SecondaryExecID;
import quickfix.field.Symbol;
import quickfix.field.TrdMatchID;

import java.math.BigDecimal;

import static io.gavel.trading.TradedVenue.done;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A new session works with QuickFIX/J's own dictionaries and its default validation. */
class StockEngineTest extends BrokerAtVenue
{
    private static final String APPLE = "48=US0378331005|22=4";

    @BeforeAll
    static void listAShareInTwoCurrencies()
    {
        done(venue.operator().setOutsideId("AAPL", "US0378331005"));
        done(venue.operator().addAsset("EUR", 2));
        done(venue.operator().addAsset("SAP", 0));
        done(venue.operator().setOutsideId("SAP", "DE0007164600"));
        final BigDecimal tick = new BigDecimal("0.01");
        done(venue.operator().addInstrument("SAP", "SAP", "USD", tick, BigDecimal.ONE, Collar.NONE));
        done(venue.operator().addInstrument("SAP/EUR", "SAP", "EUR", tick, BigDecimal.ONE, Collar.NONE));
    }

    @ParameterizedTest
    @EnumSource
    void shouldGetFillsCancelsAndRejectsInStandardTags(final FixVersion version) throws Exception
    {
        broker = logOnAsNew(version, "STOCK", false);
        broker.send("35=D|11=a|44=100|20016=17|20018=5|20019=Y").expect("11=a|39=0");
        otherSide(Side.SELL, 4, "100");
        final Message fill = broker.expect("11=a|32=4");
        assertEquals(version == FixVersion.FIX44, fill.isSetField(SecondaryExecID.FIELD));
        assertEquals(version == FixVersion.FIX50SP2, fill.isSetField(TrdMatchID.FIELD));
        broker.send("35=G|11=b|41=a|44=99").expect("11=b|150=5");
        broker.send("35=F|11=c|41=b").expect("11=c|39=4|58=REQUESTED");
        broker.send("35=F|11=d|41=b").expect("35=9|102=0");
        broker.send("35=D|11=e|44=100|38=1000000|20016=17").expect("11=e|39=8|103=3");
        broker.send("35=D|11=f|44=90|20007=120").expect("11=f|39=0|99=120.00");
        broker.send("35=g|335=s|263=0").expect("35=h|340=2|58=CONTINUOUS in group 0");
        if (version != FixVersion.FIX42)
        {
            broker.send("35=q|11=g|530=1|55=NONE.SUCH").expect("35=r|531=0");
        }
        broker.expectNoMore();
    }

    @Test
    void shouldGiveARejectOneExecId() throws Exception
    {
        broker = logOnAsNew(FixVersion.FIX44, "OWN", false);
        try (Broker copy = logOnAsNew(FixVersion.FIX44, "COPY", true))
        {
            final String execId = broker.send("35=D|11=a|44=100|38=1000000").expect("39=8").getString(ExecID.FIELD);

            copy.expect("11=a|39=8|17=" + execId);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldFindAnInstrumentByItsSecurityIdAlone(final FixVersion version) throws Exception
    {
        broker = logOnAsNew(version, "ISIN", false);
        broker.send(withoutSymbol("35=D|11=a|44=90|" + APPLE)).expect("11=a|39=0|55=AAPL");
        broker.send("35=G|11=b|41=a|44=91|55=[N/A]|48=037833100|22=1").expect("11=b|150=5|55=AAPL");
        broker.send(withoutSymbol("35=H|11=b|54=1|" + APPLE)).expect("11=b|44=91.00");
        broker.send(withoutSymbol("35=F|11=c|41=b|48=AAPL|22=8")).expect("11=c|39=4");

        broker.send(withoutSymbol("35=D|11=d|44=90|48=US0378331006|22=4")).expect("11=d|39=8|103=1");
        broker.send(withoutSymbol("35=D|11=e|44=90|48=DE0007164600|22=4"))
            .expect("11=e|103=1|58=SecurityID (48) is that of SAP and SAP/EUR: add Currency (15) or Symbol (55)");
        broker.send(withoutSymbol("35=D|11=f|44=90|48=DE0007164600|22=4|15=USD")).expect("11=f|39=0|55=SAP");
        broker.send(withoutSymbol("35=D|11=g|44=90"))
            .expect(version == FixVersion.FIX50SP2 ? "11=g|39=8" : "35=3|371=55|373=1");
    }

    @Test
    void shouldKeepTheVenuesTagsForASessionOfAnEarlierRelease()
    {
        final SessionDefinition earlier = SessionDefinition.of("{\"compId\":\"OLD\"}".getBytes(UTF_8));
        assertTrue(earlier.sendsVenueTags);

        earlier.sendsVenueTags = false;
        assertFalse(SessionDefinition.of(earlier.toBytes()).sendsVenueTags);
    }

    private static Message withoutSymbol(final String fields)
    {
        final Message message = Broker.message(fields);
        message.removeField(Symbol.FIELD);
        return message;
    }

    private Broker logOnAsNew(final FixVersion version, final String name, final boolean isDropCopy) throws Exception
    {
        final SessionDefinition session = new SessionDefinition();
        session.compId = name + trader.participantId();
        session.participantId = trader.participantId();
        session.isDropCopy = isDropCopy;
        done(venue.operator().defineFixSession(session.compId, session.participantId, session.toBytes()));
        final Broker stock = new Broker(version, session.compId);
        stock.knowsOnlyStandardTags = true;
        return stock.logOn(port(), "553=" + trader.keyId() + "|554=" + trader.secret());
    }
}
