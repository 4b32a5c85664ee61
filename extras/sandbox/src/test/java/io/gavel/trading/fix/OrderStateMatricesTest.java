package io.gavel.trading.fix;

import io.gavel.client.ReplaceOrder;
import io.gavel.schema.Side;
import quickfix.Message;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

import static io.gavel.trading.TradedVenue.done;
import static io.gavel.trading.fix.Broker.inSeconds;

/**
 * The order state change matrices of FIX 4.4, volume 4, by their letters. Those that are left out need what the venue
 * does not have: pending states, done for day, orders by telephone, corporate actions, and stopped orders.
 */
class OrderStateMatricesTest extends BrokerAtVenue
{
    FixVersion version()
    {
        return FixVersion.FIX44;
    }

    @BeforeEach
    void placeAnOrder() throws Exception
    {
        logOn(version()).send("35=D|11=X|44=100").expect("11=X|150=0|39=0|38=10|14=0|151=10");
    }

    @Test
    void a1aFilledOrder() throws Exception
    {
        fill(2, "11=X|39=1|14=2|151=8|32=2");
        fill(8, "11=X|39=2|14=10|151=0|32=8");
    }

    @Test
    void b1aCancelOfAnOrderWithoutFills() throws Exception
    {
        broker.send("35=F|11=Y|41=X").expect("11=Y|41=X|150=4|39=4|38=10|14=0|151=0");
    }

    @Test
    void b1bCancelOfAPartlyFilledOrder() throws Exception
    {
        fill(2, "39=1");
        broker.send("35=F|11=Y|41=X").expect("11=Y|41=X|150=4|39=4|14=2|151=0");
    }

    @Test
    void b1cCancelOfAnOrderThatIsFilledFirst() throws Exception
    {
        fill(10, "39=2");
        broker.send("35=F|11=Y|41=X").expect("35=9|11=Y|41=X|39=2|102=0|434=1");
    }

    @Test
    void b1dCancelBeforeTheAcknowledgement() throws Exception
    {
        broker.send("35=D|11=A|44=99", "35=F|11=B|41=A").expect("11=A|150=0", "11=B|41=A|150=4");
    }

    @Test
    void b1fCancelOfAnUnknownOrder() throws Exception
    {
        broker.send("35=F|11=Y|41=Q").expect("35=9|11=Y|41=Q|37=NONE|39=8|102=1");
    }

    @Test
    void c1aIncreaseOfAnOrderWithoutFills() throws Exception
    {
        broker.send("35=G|11=Y|41=X|44=100|38=11").expect("11=Y|41=X|150=5|38=11|151=11|39=" + (isOld() ? 5 : 0));
        fill(1, "11=Y|39=1|14=1|151=10");
    }

    @Test
    void c1bIncreaseOfAPartlyFilledOrder() throws Exception
    {
        fill(2, "39=1");
        broker.send("35=G|11=Y|41=X|44=100|38=12").expect("11=Y|150=5|39=1|38=12|14=2|151=10");
        fill(10, "11=Y|39=2|14=12");
    }

    @Test
    void c1cIncreaseOfAFilledOrder() throws Exception
    {
        fill(10, "39=2");
        broker.send("35=G|11=Y|41=X|44=100|38=12").expect("35=9|11=Y|41=X|39=2|102=0|434=2");
    }

    @Test
    void c2aReplaceThatKeepsTheQuantity() throws Exception
    {
        fill(2, "39=1");
        broker.send("35=G|11=Y|41=X|44=99").expect("11=Y|150=5|39=1|44=99.00|14=2|151=8");
    }

    @Test
    void c3aDecreaseAboveTheFilledQuantity() throws Exception
    {
        fill(2, "39=1");
        broker.send("35=G|11=Y|41=X|44=100|38=8").expect("11=Y|150=5|39=1|38=8|151=6");
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 5})
    void c3bAndC3cDecreaseToTheFilledQuantityOrBelow(final int quantity) throws Exception
    {
        fill(7, "39=1");
        broker.send("35=G|11=Y|41=X|44=100|38=" + quantity).expect("11=Y|41=X|150=5|39=2|38=7|14=7|151=0");
        otherSide(Side.SELL, 1, "100");
        broker.expectNoMore();
    }

    @Test
    void d1aAndD2aTwoReplacesInARow() throws Exception
    {
        broker.send("35=G|11=Y|41=X|44=100|38=8", "35=G|11=Z|41=Y|44=100|38=6")
            .expect("11=Y|41=X|150=5|38=8", "11=Z|41=Y|150=5|38=6");
    }

    @Test
    void d1bRejectedReplaceAndThenAnother() throws Exception
    {
        broker.send("35=G|11=Y|41=X|44=100|38=900000").expect("35=9|11=Y|41=X|39=0|434=2");
        broker.send("35=G|11=Z|41=X|44=100|38=6").expect("11=Z|41=X|150=5|38=6");
    }

    @Test
    void d2dReplaceThatNamesAnIdWhichIsReplaced() throws Exception
    {
        broker.send("35=G|11=Y|41=X|44=100|38=8", "35=G|11=Z|41=X|44=100|38=6").expect("11=Y|150=5", "35=9|11=Z|41=Y");
    }

    @Test
    void e1bUnsolicitedCancel() throws Exception
    {
        fill(2, "39=1");
        trader.sdk().cancelOrderByClOrdId("X").join();
        broker.expect("11=X|150=4|39=4|14=2|151=0");
    }

    @Test
    void e1cUnsolicitedReplace() throws Exception
    {
        trader.sdk().replaceOrder(ReplaceOrder.ofClOrdId("X").symbol("AAPL").price("100").quantity(11)).join();
        broker.expect("11=X|150=D|39=0|38=11|151=11|378=2");
    }

    @Test
    void f1aDuplicateClOrdId() throws Exception
    {
        fill(2, "39=1");
        broker.send("35=D|11=X|44=100|38=50").expect("11=X|150=8|39=1|38=10|14=2|151=8|103=6");
        broker.send("35=D|11=X|44=100|167=OPT").expect("11=X|150=8|39=1|151=8");
        broker.send("35=D|11=A|44=99").expect("150=0");
        broker.send("35=F|11=A|41=X").expect("35=9|39=1|102=" + (isOld() ? 2 : 6));
    }

    @Test
    void f1bPossResend() throws Exception
    {
        broker.send("35=D|11=X|44=100|97=Y|60=" + inSeconds(0), "35=D|11=Y|44=99|97=Y|60=" + inSeconds(0))
            .expect("11=X|17=0|39=0|151=10", "11=Y|150=0");
        broker.send("35=D|11=Z|40=1|97=Y|60=" + inSeconds(-60)).expect("11=Z|150=8|103=8");
    }

    @Test
    void g1aToG1dStatusRequests() throws Exception
    {
        final String status = isOld() ? "|20=3" : "|150=I";
        broker.send("35=H|11=Q|54=1|55=AAPL").expect("11=Q|37=NONE|39=8|103=5" + status);
        fill(2, "39=1");
        broker.send("35=H|11=X|54=1|55=AAPL").expect("11=X|39=1|14=2|151=8" + status);
        broker.send("35=G|11=Y|41=X|44=99", "35=H|11=X|54=1|55=AAPL").expect("150=5", "11=Y|41=X|44=99.00" + status);
    }

    @Test
    void h1aOrderThatLastsUntilADate() throws Exception
    {
        final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(3);
        broker.send("35=D|11=A|44=99|59=6|432=" + DateTimeFormatter.BASIC_ISO_DATE.format(day))
            .expect("150=0|59=6|126=" + DateTimeFormatter.BASIC_ISO_DATE.format(day.plusDays(1)) + "-00:00:00.000");
    }

    @Test
    void i1aFillOrKillAndI1bImmediateOrCancel() throws Exception
    {
        otherSide(Side.SELL, 1, "101");
        broker.send("35=D|11=A|44=101|59=4").expect("11=A|150=0", "11=A|150=4|39=4|14=0|151=0");
        broker.send("35=D|11=B|44=101|59=3").expect("11=B|150=0", "11=B|39=1|14=1", "11=B|150=4|39=4|14=1|151=0");
    }

    @Test
    void j1aBustAndCorrectionOfAFilledOrder() throws Exception
    {
        final Message first = fill(1, "39=1");
        final Message second = fill(9, "39=2|14=10|6=100.00");
        correct(second, "99", 9).expect(correction(second) + "|39=2|14=10|6=99.10|31=99.00");
        done(venue.operator().ledger().bustTrade(first.getInt(UserTags.MATCH_ID), "AAPL"));
        broker.expect((isOld() ? "20=1" : "150=H") + "|19=" + first.getString(17) + "|39=4|14=9|151=0|6=99.00");
    }

    @Test
    void j1bBustOfACancelledOrder() throws Exception
    {
        final Message fill = fill(4, "39=1");
        broker.send("35=F|11=Y|41=X").expect("150=4|14=4");
        done(venue.operator().ledger().bustTrade(fill.getInt(UserTags.MATCH_ID), "AAPL"));
        broker.expect("39=4|14=0|151=0|6=0");
    }

    @Test
    void j1dCorrectionOfAnOpenOrderAndThenAReplace() throws Exception
    {
        final Message fill = fill(4, "39=1");
        correct(fill, "100", 3).expect(correction(fill) + "|39=1|38=9|14=3|151=6");
        broker.send("35=G|11=Y|41=X|44=100|38=10").expect("150=5|38=10|14=3|151=7");
        fill(7, "39=2|14=10");
    }

    private Broker correct(final Message fill, final String price, final int quantity) throws Exception
    {
        done(venue.operator().ledger()
            .correctTrade(fill.getInt(UserTags.MATCH_ID), "AAPL", new BigDecimal(price), new BigDecimal(quantity)));
        return broker;
    }

    private String correction(final Message fill) throws Exception
    {
        return (isOld() ? "20=2" : "150=G") + "|19=" + fill.getString(17);
    }

    private Message fill(final int quantity, final String report) throws InterruptedException
    {
        otherSide(Side.SELL, quantity, "100");
        return broker.expect(report);
    }

    private boolean isOld()
    {
        return version() == FixVersion.FIX42;
    }
}
