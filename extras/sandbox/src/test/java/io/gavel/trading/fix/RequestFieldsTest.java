package io.gavel.trading.fix;

import io.gavel.client.RiskLimit;
import io.gavel.schema.LimitType;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.trading.service.Listings;
import quickfix.DataDictionary;
import quickfix.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import static io.gavel.trading.TradedVenue.done;
import static io.gavel.trading.fix.Broker.inSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each field that a dictionary allows in a request is honoured, refused by its name, or changes nothing. */
class RequestFieldsTest extends BrokerAtVenue
{
    /** A request that is right, and for each tag that it honours a value that can't be. X is an open order. */
    private static final Map<String, String> WRONG_VALUES = Map.of(
        "35=D|11=new|44=99", "1=1|11=a b|15=EUR|18=G|38=0|40=P|44=0.001|54=8|55=NO|59=5|99=1|110=11|111=0|152=5|" +
            "126=20200130-12:00:00|168=21000130-12:00:00|432=20200130|1138=0|20004=9|20005=Z|20006=Y&59=3|20007=1|" +
            "20008=1|20009=1|20010=1|20011=1|20012=200|20013=1|20016=Ann|20017=firm:5|20018=1",
        "35=G|11=new|41=X|44=99", "1=1|11=a b|15=EUR|18=6&44=101|37=1|38=0|40=1|41=Q|44=0.001|54=2|55=BTC/USD|59=1|" +
            "99=1|110=5|111=0|126=20200130-12:00:00|168=21000130-12:00:00|432=20200130|1138=0|20004=9|20005=Z|" +
            "20006=Y&41=least|20007=1|20016=Ann|20017=firm:5|20018=1",
        "35=F|11=new|41=X", "1=1|11=least|37=1|41=Q|54=2|55=BTC/USD",
        "35=q|11=new|530=1|55=AAPL", "54=8|55=NO|530=7",
        "35=AF|584=s|585=1|55=AAPL", "1=x|54=8|55=NO|585=7",
        "35=H|11=X|54=1|55=AAPL", "1=1|11=Q|37=1|54=2|55=BTC/USD");
    /** Ids that answers repeat. */
    private static final Map<String, Integer> ECHOED = Map.of("q", 11, "AF", 584, "H", 790);

    @ParameterizedTest
    @EnumSource
    void shouldRefuseEveryOtherFieldByItsName(final FixVersion version)
    {
        final DataDictionary dictionary = version.dictionary();
        final Listings listings = venue.gateway().service().listings();
        final RequestFields fields = new RequestFields(listings, new SecurityIds(listings), new SessionDefinition());
        int refused = 0;
        for (final String type : RequestFields.HONOURED.keySet())
        {
            for (final int tag : dictionary.getOrderedFields())
            {
                if (dictionary.isMsgField(type, tag) && !RequestFields.HONOURED.get(type).contains(tag) &&
                    !RequestFields.INERT.contains(tag) &&
                    !("F".equals(type) && RequestFields.INERT_IN_CANCEL.contains(tag)))
                {
                    final Message request = Broker.with(new Message(), "8=" + version.beginString() + "|35=" + type);
                    request.setString(tag, "9");
                    assertTrue(fields.refusal(Incoming.of(request)).orElse("").startsWith(
                        dictionary.getFieldName(tag) + " (" + tag + ")"), type + " " + tag);
                    refused++;
                }
            }
        }
        assertTrue(refused > 100, "refused " + refused);
    }

    @Test
    void shouldActOnEachFieldThatIsCalledHonoured() throws Exception
    {
        otherSide(Side.SELL, 1, "101");
        logOn(FixVersion.FIX50SP2).send("35=D|11=X|44=99", "35=D|11=least|44=98|40=4|99=200").expect("150=0", "150=0");
        for (final Map.Entry<String, String> request : WRONG_VALUES.entrySet())
        {
            final String type = request.getKey().split("[=|]")[1];
            final Set<Integer> tried = new TreeSet<>();
            Optional.ofNullable(ECHOED.get(type)).ifPresent(tried::add);
            for (final String wrong : request.getValue().split("\\|"))
            {
                tried.add(Integer.valueOf(wrong.split("=")[0]));
                final String answer =
                    broker.send(request.getKey() + "|" + wrong.replace('&', '|')).expect("49=GAVEL").toString();
                assertTrue(answer.contains("\00120002=") || answer.contains("35=j"), wrong + ": " + answer);
            }
            assertEquals(new TreeSet<>(RequestFields.HONOURED.get(type)), tried, type);
        }
        broker.send("35=H|11=X|54=1|55=AAPL").expect("39=0|44=99.00|151=10");
    }

    @Test
    void shouldBuyNoPlainShareNowForAnotherInstruction() throws Exception
    {
        otherSide(Side.SELL, 10, "100");
        logOn(FixVersion.FIX50SP2);
        for (final String fields : List.of("167=OPT|200=203001|202=300", "168=" + inSeconds(3_600), "1100=4|1102=200",
            "100=XNYS", "128=ELSEWHERE", "48=037833100|22=1"))
        {
            broker.send("35=D|11=a|40=1|" + fields).expect("150=8");
        }
        broker.send("35=D|11=a|40=1|100=XNYS")
            .expect("58=ExDestination (100) is not the venue's CompID: give that, or leave it out");
        broker.send("35=x|320=a|559=4|167=OPT").expect("35=j|58=SecurityType (167) is not supported with this value: " +
            "leave it out");
        broker.send("35=D|11=a|40=1|167=CS|15=USD|100=GAVEL|58=hello|528=A|168=" + inSeconds(-5))
            .expect("150=0", "39=2");
    }

    @Test
    void shouldRefuseASelfTradeScopeWithoutItsMode() throws Exception
    {
        logOn(FixVersion.FIX44).send("35=D|11=a|44=99").expect("150=0");
        broker.send("35=G|11=b|41=a|44=98|20005=A").expect("35=9|39=0");
        broker.send("35=D|11=c|44=98|20005=P").expect("150=8|39=8");
    }

    @Test
    void shouldNotCallALiveOrderRejectedWhereItsDuplicateExceedsTheRate() throws Exception
    {
        done(venue.operator().risk()
            .setLimit(new RiskLimit(Scope.PARTICIPANT, trader.participantId(), LimitType.ORDER_RATE, null, 1, 1)));
        logOn(FixVersion.FIX44).send("35=D|11=a|44=99", "35=D|11=a|44=99", "35=D|11=a|44=99")
            .expect("150=0", "150=8|39=0|151=10", "150=8|39=0|151=10|20002=RATE_EXCEEDED");
    }

    @Test
    void shouldRefuseACancelWhoseIdsNameTwoOrders() throws Exception
    {
        final String orderId = logOn(FixVersion.FIX44).send("35=D|11=a|44=99").expect("150=0").getString(37);
        broker.send("35=D|11=b|44=99", "35=F|11=c|41=b|37=" + orderId, "35=G|11=c|41=b|44=98|37=" + orderId)
            .expect("150=0", "35=9|20002=ORDER_MISMATCH", "35=9|20002=ORDER_MISMATCH");
        broker.send("35=F|11=c|41=NONE|37=" + orderId).expect("150=4|41=a");
    }

    @Test
    void shouldTakeOrdersIfTouchedAndByAmount() throws Exception
    {
        lastPrice("100");
        otherSide(Side.SELL, 20, "100");
        logOn(FixVersion.FIX44).send("35=D|11=a|40=J|99=90", "35=D|11=b|40=J|99=90|44=89")
            .expect("150=0|40=J|99=90.00", "150=0|40=J|44=89.00");
        final Message byAmount = Broker.message("35=D|11=c|40=1|152=1000");
        byAmount.removeField(38);
        broker.send(byAmount).expect("150=0", "39=2|14=10");
    }

    @Test
    void shouldNotExecuteWhatWasFirstSentLongAgo() throws Exception
    {
        otherSide(Side.SELL, 10, "100");
        logOn(FixVersion.FIX44).send("35=D|11=a|40=1|97=Y|60=" + inSeconds(-3 * 3_600)).expect("150=8|103=8");
        final Request resent = new Request(
            1, Incoming.of(Broker.message("35=D|40=1|52=20260130-15:00:00|122=20260130-12:00:00")), false);
        assertEquals(Optional.of(Instant.parse("2026-01-30T12:00:10Z")), resent.deadline(Duration.ofSeconds(10)));
    }
}
