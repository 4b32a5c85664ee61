package io.gavel.trading.v1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import io.gavel.trading.SigningClient;
import io.gavel.trading.SigningClient.Answer;

import java.io.IOException;
import java.util.Locale;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Holds what is sent and answered against the OpenAPI document. */
final class OpenApi
{
    static final JsonNode DOCUMENT = TradingRoutes.openApi();

    private OpenApi()
    {
    }

    static void check(final String method, final String target, final String body, final Answer answer)
        throws IOException
    {
        if (answer.status() != 200)
        {
            assertFits(DOCUMENT.at("/components/schemas/Problem"), answer.body());
            return;
        }
        final JsonNode operation = DOCUMENT.get("paths").get(target.replaceFirst("\\?.*", "")
            .replaceFirst("/order/.*", "/order/{orderId}").replaceFirst("/keys/.*", "/keys/{keyId}")
            .replaceFirst("/(withdrawals|payments)/\\d+", "/$1/{paymentId}"))
            .get(method.toLowerCase(Locale.ROOT));
        assertFits(operation.at("/responses/200/content/application~1json/schema"), answer.body());
        if (!body.isEmpty())
        {
            assertFits(
                operation.at("/requestBody/content/application~1json/schema"), SigningClient.JSON.readTree(body));
        }
    }

    private static void assertFits(final JsonNode part, final JsonNode value)
    {
        final ObjectNode schema = part.deepCopy();
        schema.set("components", DOCUMENT.get("components"));
        assertEquals(Set.of(), JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012).getSchema(schema)
            .validate(value), value::toString);
    }
}
