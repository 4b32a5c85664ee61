package io.gavel.ops.venue;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.Patience;
import io.gavel.text.TextListener;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.fix.FixClient;
import quickfix.SessionID;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import static io.gavel.ops.venue.Rehearsal.SYMBOL;

/** Sells by FIX and buys by REST, while a private stream and two streams of market data listen. */
record RehearsalClients(ClientGateway gateway, SignedHttp buyer)
{
    private static final Duration TRADING = Duration.ofSeconds(4);
    private static final String SELL = "35=D|11=fix-%d|55=%s|54=2|60=now|38=1|40=2|44=100.10";
    private static final String BUY = """
        {"clOrdId":"rest-%d","symbol":"%s","side":"BUY","ordType":"LIMIT","orderQty":"1","price":"100.10"}""";
    private static final String SUBSCRIBE = "{\"op\":\"subscribe\",\"channel\":\"%s\",\"symbol\":\"%s\"}";

    /** Fails unless each order is accepted, and each stream tells of them. The streams end with the gateway. */
    void trade(final String seller, final int ordersMax) throws IOException, InterruptedException
    {
        final Set<String> unheard = ConcurrentHashMap.newKeySet();
        listen("/v1/private", buyer.logon(true).toString(), "execution", unheard);
        listen("/v1/stream", SUBSCRIBE.formatted("book.l2", SYMBOL), "update", unheard);
        listen("/v1/stream", SUBSCRIBE.formatted("trades", SYMBOL), "trade", unheard);
        final SessionID session = new SessionID("FIX.4.4", seller, "GAVEL");
        try (FixClient fix = new FixClient(new Socket(Rehearsal.HOST, gateway.fixPort()), session, message -> {}))
        {
            fix.logOn((int)Rehearsal.BOUND.toSeconds(), "554=" + new String(Rehearsal.PASSWORD));
            expect(fix, "|35=A|");
            final Patience trading = new Patience(TRADING, 1);
            final Patience hearing = new Patience(Rehearsal.BOUND, 1);
            for (int order = 0; !unheard.isEmpty() || order < ordersMax && !trading.isOver(); order++)
            {
                fix.send(SELL.formatted(order, SYMBOL));
                final SignedHttp.Reply reply = buyer.send("POST", "/v1/order", "", BUY.formatted(order, SYMBOL));
                if (!reply.isOk() || hearing.isOver())
                {
                    throw new CommandFailure(reply.isOk() ? "no stream told of " + unheard : "REST answered " + reply);
                }
                expect(fix, "|150=0|");
            }
        }
    }

    private void listen(final String path, final String request, final String type, final Set<String> unheard)
    {
        unheard.add(type);
        buyer.open(path, new TextListener(text -> unheard.remove(Output.JSON.readTree(text).path("type").asString())))
            .thenCompose(socket -> socket.sendText(request, true)).join();
    }

    private static void expect(final FixClient fix, final String field) throws IOException
    {
        fix.await(Rehearsal.BOUND, message -> message.toString().contains(field))
            .orElseThrow(() -> new CommandFailure("FIX gave no answer with " + field));
    }
}
