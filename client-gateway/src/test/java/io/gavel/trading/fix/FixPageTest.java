package io.gavel.trading.fix;

import io.gavel.client.NewOrder;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.TradedVenue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import quickfix.field.ExecID;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The examples of docs/FIX.md are what is on the wire. {@code -Dfix.rewrite=true} captures them anew. */
@Tag("slow")
@Timeout(300)
class FixPageTest
{
    private static final Path PAGE = Path.of("../docs/FIX.md");
    private static final Pattern EXAMPLE = Pattern.compile("(?s)(<!-- wire:(\\S+) -->\n```text\n)(.*?)```");
    private static final String ORDER = "|55=AAPL|54=1|60=now";

    private final Map<String, String> captured = new TreeMap<>();

    @Test
    void shouldShowEachMessageWithTheTagsThatItHasOnTheWire(@TempDir final Path directory) throws Exception
    {
        try (TradedVenue venue = new TradedVenue(); ClientGateway gateway = CheckedClient.launch(venue, directory))
        {
            final TradedVenue.Trader bob = venue.trader();
            final SessionDefinition copy = CheckedClient.session("BOB-COPY", bob);
            copy.isDropCopy = true;
            Stream.of(copy, CheckedClient.session("BOB", bob), CheckedClient.session("BOB50", bob))
                .forEach(session -> new SessionRegistry(directory).put(session.password("example")));
            new SessionRegistry(directory).put(CheckedClient.session("BOB42", bob));
            final String execId;
            try (CheckedClient client = new CheckedClient(gateway, "BOB", FixVersion.FIX44, "554=example"))
            {
                keep("logon", client);
                final TradedVenue.Trader seller = venue.trader();
                execId = captureOrders(client, seller);
                captureMarketData(client, seller);
                capture("logout", client, "35=5", "35=5");
            }
            try (CheckedClient client =
                new CheckedClient(gateway, "BOB-COPY", FixVersion.FIX44, "554=example|20001=" + execId))
            {
                client.await("150=4");
                keep("drop-copy", client);
            }
            try (CheckedClient old = new CheckedClient(gateway, "BOB42", FixVersion.FIX42, CheckedClient.key(bob));
                CheckedClient newest = new CheckedClient(gateway, "BOB50", FixVersion.FIX50SP2, "554=example"))
            {
                keep("logon-50", newest);
                old.wire.clear();
                capture("definition", old, "35=c|320=list|321=3", "55=BTC/USD");
                capture("order-42", old, "35=D|11=old-1|21=1" + ORDER + "|38=5|40=1", "39=2");
            }
        }
        if (Boolean.getBoolean("fix.rewrite"))
        {
            Files.writeString(PAGE, EXAMPLE.matcher(Files.readString(PAGE)).replaceAll(
                example -> "$1" + Matcher.quoteReplacement(captured.get(example.group(2))) + "```"));
        }
        final Map<String, String> shown = EXAMPLE.matcher(Files.readString(PAGE)).results()
            .collect(Collectors.toMap(example -> example.group(2), example -> example.group(3)));
        assertEquals(captured.keySet(), shown.keySet());
        captured.forEach((name, text) ->
            assertEquals(tags(text), tags(shown.get(name)), name + ": run this test with -Dfix.rewrite=true"));
    }

    @Test
    void shouldExplainEveryUserDefinedTag() throws IOException
    {
        final String page = Files.readString(PAGE);
        UserTags.NAMES.forEach((tag, name) -> assertTrue(page.contains("| " + tag + " | " + name + " |"), name));
    }

    /** Returns the ExecID of the last report but one. */
    private String captureOrders(final CheckedClient client, final TradedVenue.Trader seller) throws IOException
    {
        capture("test", client, "35=1|112=hello", "35=0");
        capture("order", client, "35=D|11=bob-1" + ORDER + "|38=100|40=2|44=320.14|59=1", "150=0");
        capture("resend", client, "35=2|7=2|16=0", "35=8|43=Y");
        sell(seller, 40, "320.14");
        client.await("150=F");
        keep("fill", client);
        capture("replace", client, "35=G|11=bob-2|41=bob-1" + ORDER + "|38=80|40=2|44=320.10|59=1", "150=5");
        capture("status", client, "35=H|11=bob-2|55=AAPL|54=1", "150=I");
        capture("mass-status", client, "35=AF|584=open|585=7", "912=Y");
        capture("cancel", client, "35=F|11=bob-3|41=bob-2" + ORDER, "150=4");
        capture("cancel-reject", client, "35=F|11=bob-4|41=none" + ORDER, "35=9");
        capture("order-reject", client, "35=D|11=bob-5" + ORDER + "|38=9000|40=2|44=320.14", "150=8");
        capture("reject", client, "35=D|11=bob-6|55=AAPL|60=now|38=1|40=1", "35=3");
        capture("business-reject", client, "35=R|131=quote|146=1|55=AAPL", "35=j");
        capture("session-status", client, "35=g|335=phase|263=0", "35=h");
        final String execId = client.ask("35=D|11=bob-7" + ORDER + "|38=10|40=2|44=319.00", "150=0").get(ExecID.FIELD);
        client.wire.clear();
        client.send("35=q|11=bob-8|530=7|60=now");
        client.await("two reports", message -> 3 == client.wire.size());
        keep("mass-cancel", client);
        return execId;
    }

    private void captureMarketData(final CheckedClient client, final TradedVenue.Trader seller) throws IOException
    {
        final String book = "|264=5|265=1|267=3|269=0|269=1|269=2|146=1|55=";
        MarketDataTest.awaitMarketData(client);
        sell(seller, 25, "320.30");
        client.ask("35=V|262=early|263=1" + book + "AAPL", "270=320.30");
        client.send("35=V|262=early|263=2" + book + "AAPL");
        client.wire.clear();
        client.ask("35=V|262=book|263=1" + book + "AAPL", "35=W");
        sell(seller, 10, "320.25");
        client.await("35=X");
        keep("market-data", client);
        capture("market-data-reject", client, "35=V|262=typo|263=1" + book + "APPL", "35=Y");
        capture("list", client, "35=x|320=list|559=4", "35=y");
    }

    private static void sell(final TradedVenue.Trader seller, final long quantity, final String price)
    {
        seller.sdk().placeOrder(NewOrder.limit("AAPL", Side.SELL, quantity, price).account(seller.accountId())).join();
    }

    private void capture(final String name, final CheckedClient client, final String request, final String answer)
        throws IOException
    {
        client.ask(request, answer);
        keep(name, client);
    }

    private void keep(final String name, final CheckedClient client)
    {
        captured.put(name, client.wire.stream().map(message -> message + "\n").collect(Collectors.joining()));
        client.wire.clear();
    }

    /** The messages without values, but for those that say what happened. */
    private static List<String> tags(final String messages)
    {
        return messages.replaceAll("(?<!\\|(35|39|150))=[^|]*", "").lines().sorted().toList();
    }
}
