package io.gavel.broker.web;

import io.gavel.mutation.MutationCheck;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Test;

import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BodyTest
{
    @Test
    void shouldReadOrRefuseAnyBodyInLittleMemory()
    {
        final String order = """
            {"symbol":"AAPL","side":"BUY","quantity":7,"price":"320.14","minutes":5,"until":"2026-03-02T16:00:00Z"}""";
        final MutationCheck check = new MutationCheck(2_000).refusingWith(Problem.class);

        final int refused = check.text(List.of(order), text -> read(text.getBytes(UTF_8)));
        check.bytes(List.of(order.getBytes(UTF_8)), BodyTest::read);

        assertTrue(refused > 1_000);
    }

    private static void read(final byte[] bytes)
    {
        final Body body = new Body(bytes, List.of("symbol", "side", "quantity", "price", "minutes", "until"));
        Json.bytes(List.of(body.text("symbol"), body.choice("side", List.of(Side.BUY, Side.SELL)),
            body.decimal("quantity").add(body.decimal("price")), body.whole("minutes", 60), body.time("until")));
    }
}
