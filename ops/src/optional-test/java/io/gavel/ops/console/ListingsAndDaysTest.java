package io.gavel.ops.console;

import io.gavel.ops.Run;
import io.gavel.schema.Side;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.ConsoleVenue.place;
import static io.gavel.ops.console.Visitor.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Ticks, lots, delisting, days and fees, by the command line and in the console of one venue. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.MethodName.class)
class ListingsAndDaysTest
{
    private static final String WHY = "Überweisung Müller";

    private static ConsoleVenue rig;
    private static Visitor olga;
    private static Path password;

    @BeforeAll
    static void start(@TempDir final Path directory) throws IOException
    {
        rig = ConsoleVenue.onANode();
        olga = new Visitor(rig.console).logOn("olga");
        password = Files.writeString(directory.resolve("password"), PASSWORD);
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(rig);
    }

    private static Run run(final String line)
    {
        return Run.of(Run.words(line + " --participant olga --password-file \"" + password + "\" --members " +
            rig.venue.cluster().membersText()));
    }

    private static String done(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), run.err());
        return run.out().strip().replaceAll(" +", " ");
    }

    private static void assertRefused(final int status, final String text, final String line)
    {
        final Run run = run(line);
        assertEquals(status, run.status(), run.toString());
        assertTrue(run.err().contains(text), run.err());
    }

    private static void assertAudited(final String searched, final String text)
    {
        final String view = json(olga.get("/api/views/audit?text=" + searched)).toString();
        assertTrue(view.contains(text), view);
    }

    @Test
    void shouldChangeAndDelistAnInstrument()
    {
        assertEquals("BTC/USD has a tick of 0.5 as instrument 3; any open orders are cancelled",
            done("instrument set BTC/USD --tick 0.5 --why \"" + WHY + "\""));
        olga.carryOut("tick-and-lot", Map.of("symbol", "BTC/USD", "tick", "1", "lot", "0.01"), "größere Lose");
        olga.carryOut("delist", Map.of("symbol", "BTC/USD"), "größere Sorgen");

        assertEquals("ID SYMBOL BASE QUOTE TICK LOT\n 1 AAPL AAPL USD 0.01 1", done("instrument list"));
        assertEquals(List.of(" 2 BTC/USD BTC USD 0.1 0.001 followed by 3", " 3 BTC/USD BTC USD 0.5 0.001 followed by 4",
            " 4 BTC/USD BTC USD 1 0.01 delisted"), done("instrument list --all").lines().skip(2).toList());
        assertRefused(1, "the instrument is delisted", "instrument delist BTC/USD --why again");
        assertRefused(2, "or else --tick", "instrument set AAPL --tick 0.5 --group 1 --why both");
        assertTrue(json(olga.get("/api/views/markets?symbol=BTC%2FUSD")).toString().contains("is delisted"));
        assertEquals(2, olga.audited("gr%C3%B6%C3%9Fere").size());
        assertAudited("M%C3%BCller", WHY);
        assertAudited("M%C3%BCller", "instrument=BTC/USD, successor=BTC/USD, tickSize=0.5, lotSize=0.001");
        assertRefused(2, "./gavel asset list", "instrument add MSFT --why early");
        done("asset add MSFT --why brief");
        done("instrument add MSFT --why brief");
        done("instrument delist MSFT --why merged");
        assertAudited("merged", "instrument=MSFT, successor=none\"");
    }

    @Test
    void shouldSplitPayAndRename()
    {
        final long holder = rig.venue.trader().accountId();
        final long payer = rig.venue.trader().accountId();
        done("asset add FB --why brief");
        done("instrument add FB --why brief");
        done("account deposit " + holder + " 101 FB --why brief");
        assertEquals("there was no corporate action", done("corporate-action status"));
        assertRefused(2, "name the account that pays", "corporate-action split FB 3:2 --why early");
        assertRefused(2, "ratio '3'", "corporate-action split FB 3 --why early");
        assertRefused(1, "needs a price", "corporate-action split FB 3:2 --payer " + payer + " --why early");

        final String split = "corporate-action split FB 3:2 --price 20 --key 1 --why notice17 --payer " + payer;
        assertEquals("the 3:2 split of FB (action 1) has ended: 1 holder, 10.0000 USD paid at 20 a share", done(split));
        assertEquals(done(split), done("corporate-action status"));
        olga.carryOut("dividend", Map.of("asset", "FB", "amount", "0.25", "payer", "" + payer), "quarter");
        assertTrue(done("corporate-action status --json").contains("\"paid\":\"37.7500\""));
        olga.carryOut("split", Map.of("asset", "FB", "ratio", "2:1"), "cheaper");
        olga.carryOut("rename", Map.of("asset", "FB", "to", "META"), "brand");
        final String rename = "corporate-action rename META MVRS --key 2 --why rebrand";
        assertEquals("the change of symbol to MVRS (action 5) has ended", done(rename));
        assertEquals("the change of symbol to MVRS (action 5) has ended", done(rename));
        assertEquals("the action 1 has ended", done(split.replace("FB", "MVRS")));

        assertEquals(List.of("MVRS FB split 3:2, fractions at 20 USD a share", "MVRS FB dividend of 0.25 USD a share",
            "MVRS FB split 2:1", "MVRS FB rename to META", "MVRS META rename to MVRS"),
            done("corporate-action list MVRS").lines().skip(1).map(line -> line.split("Z ", 2)[1]).toList());
        assertEquals("no corporate actions", done("corporate-action list --after 5"));
        assertRefused(2, "there is no asset FB", "corporate-action list FB");
        assertTrue(done("export").contains("MVRS"));
        done("instrument delist MVRS --why over");
        assertAudited("notice17", "action=1, asset=FB, ratio=3:2, price=20 USD");
        assertAudited("rebrand", "action=5, asset=META, symbol=MVRS");
        assertAudited("over", "instrument=MVRS");
    }

    @Test
    void shouldListAWarrantAndSetItsOutsideId()
    {
        assertRefused(2, "check digit", "asset add ACME+ --isin US0378331006 --why typo");
        done("asset add ACME+ --isin US0378331005 --why brief");
        assertRefused(2, "ACME+ has the outside id", "asset add ACME= --isin US0378331005 --why twice");
        done("instrument add ACME+ --why brief");
        assertTrue(json(olga.get("/api/views/markets?symbol=ACME%2B")).toString().contains("US0378331005"));

        olga.carryOut("outside-id", Map.of("asset", "ACME+", "outsideId", "figi:1"), "scheme");

        assertTrue(done("asset list").contains("ACME+ 0 figi:1"));
        assertAudited("scheme", "figi:1");
        assertEquals("the asset ACME+ has no outside id", done("asset set ACME+ --outside-id none --why brief"));
        done("instrument delist ACME+ --why brief");
        done("asset add ACME/WS --decimals 0 --why brief");
        done("instrument add ACME/WS --base ACME/WS --quote USD --why brief");
        done("instrument delist ACME/WS --why brief");
    }

    @Test
    void shouldSetTheRollAndCloseTheDay()
    {
        assertEquals("the day rolls at 00:00 UTC", done("day-roll show"));
        done("day-roll set 7:30 --zone Asia/Tokyo --why morning");
        assertEquals("{\"rolls\":true,\"time\":\"07:30\",\"zone\":\"Asia/Tokyo\"}", done("day-roll show --json"));
        assertTrue(json(olga.get("/api/views/markets")).toString().contains("At 07:30 Asia/Tokyo"));
        assertRefused(2, "time '25:00'", "day-roll set 25:00 --why late");
        assertRefused(2, "zone 'Mars'", "day-roll set 17:00 --zone Mars --why far");
        olga.carryOut("day-roll", Map.of("time", "off"), "by hand");
        assertEquals("the day does not roll", done("day-roll show"));
        assertAudited("morning", "time=07:30, zone=Asia/Tokyo");
        done("day-roll set 0:00 --why again");
        done("day-roll off --why surely");
        assertAudited("surely", "time=never");

        final TradedVenue.Trader trader = rig.venue.trader();
        place(trader, "first", Side.BUY, 1, "300");
        assertEquals("the day has ended, and 1 order for the day expires", done("close-day --why evening"));
        assertTrue(place(trader, "first", Side.BUY, 1, "300").orderId() > 0);
        olga.carryOut("close-day", Map.of(), "evening");
        assertEquals(List.of(), Call.await(trader.sdk().openOrders(0)));
        assertRefused(2, "at most 64 bytes, actual 66", "close-day --why " + "ü".repeat(33));
    }

    @Test
    void shouldListFeesWithNamesAndDecimals()
    {
        done("fees set --for rita --class 3 --maker 0.05 --taker 2.5 --auction 0 --why rebate");
        assertEquals("""
            FOR CLASS MAKER_BPS TAKER_BPS AUCTION_BPS MAKER_REBATE_BPS
            (everybody) 0 10.00 20.00 10.00 0.00
            rita 3 0.05 2.50 0.00 0.00
            fees go to account 1 of operator""", done("fees list"));
    }
}
