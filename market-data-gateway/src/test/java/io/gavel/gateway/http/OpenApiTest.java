package io.gavel.gateway.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.GatewayRig;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.itch.ItchLine;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.gateway.outside.Feeds;
import io.gavel.gateway.outside.FeedsFile;
import io.gavel.gateway.republish.Republisher;
import io.gavel.schema.PhaseReason;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The OpenAPI document says what the gateway does. */
@Timeout(300)
@Tag("slow")
class OpenApiTest
{
    @TempDir
    Path directory;

    private JsonNode document;

    @Test
    void shouldListEveryRouteAndNoOther() throws IOException
    {
        document = GatewayRig.parse(new String(
            OpenApiTest.class.getResourceAsStream("/openapi.json").readAllBytes(), "UTF-8"));
        final Set<String> documented = new TreeSet<>();
        document.get("paths").properties().forEach((path) -> path.getValue().propertyNames()
            .forEach((method) -> documented.add(method.toUpperCase() + " " + path.getKey())));
        final Set<String> served = new TreeSet<>();
        try (HttpServer server = new HttpServer("127.0.0.1", 0, new Republisher(), new FeedCounters()))
        {
            server.routes().forEach((route) -> served.add(route.method() + " " + route.path()));
        }
        served.add("GET " + new ItchLine(ItchSettings.of(new Properties()), directory).route().path());
        served.add("GET " + new Feeds(FeedsFile.NONE, new Republisher()).route().path());
        assertEquals(documented, served);
    }

    @Test
    void shouldDescribeWhatIsAnswered() throws IOException
    {
        try (GatewayRig rig = new GatewayRig(directory))
        {
            rig.events().instrument(7, "AAPL", 10)
                .phase(7, TradingPhase.OPENING_AUCTION, PhaseReason.SCHEDULE, EventEncoder.FIRST_TIME_NS)
                .added(7, 1, Side.BUY, 32_030, 25).added(7, 2, Side.SELL, 32_014, 20)
                .indicative(7, 32_020, 20, 5, Side.BUY);
            rig.publish();
            document = rig.json("/v1/openapi.json");
            assertAnswersFit(rig);

            rig.events().auctionExecuted(7, 1, 2, 32_020, 20, 5, 0)
                .uncrossed(7, TradingPhase.OPENING_AUCTION, 32_020, 20, 5, Side.BUY)
                .phase(7, TradingPhase.CONTINUOUS, PhaseReason.AUCTION_ENDED, 0)
                .added(7, 3, Side.SELL, 32_030, 5);
            rig.publish();
            assertAnswersFit(rig);

            assertFits("/components/responses/Problem/content/application~1problem+json/schema",
                rig.get("/v1/quotes/NOPE").body());
        }
    }

    private void assertAnswersFit(final GatewayRig rig)
    {
        document.get("paths").properties().forEach((path) ->
        {
            if (!path.getValue().has("get"))
            {
                return;
            }
            final HttpResponse<String> answer = rig.get(
                path.getKey().replace("{symbol}", "AAPL") +
                "?symbol=AAPL&symbols=AAPL&statistics=1&startTime=1580371200",
                "Authorization", "Bearer " + GatewayRig.TOKEN);
            assertEquals(200, answer.statusCode(), answer.body());
            assertFits("/paths/" + path.getKey().replace("/", "~1") +
                "/get/responses/200/content/application~1json/schema", answer.body());
        });
    }

    private void assertFits(final String schemaPath, final String answer)
    {
        // The schema refers to others by their place in the document.
        final ObjectNode schema = (ObjectNode)document.at(schemaPath).deepCopy();
        schema.set("components", document.get("components"));
        assertEquals(List.of(), SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(schema).validate(GatewayRig.parse(answer)), schemaPath + ": " + answer);
    }
}
