package io.gavel.reporter.kafka;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.gavel.engine.RandomEvents;
import io.gavel.engine.ReportedVenue;
import io.gavel.engine.TradingFloor;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Projection;
import io.gavel.reporter.kafka.EventField.Kind;
import io.gavel.schema.*;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.ShortSale;
import io.gavel.venue.OrderParties.Term;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertFalse;

class EventRecordsTest
{
    private static final Path SCHEMA = Path.of("../docs/reference/kafka-events.schema.json");
    private static final byte[] PUBLISHED = EventSchema.text().getBytes(UTF_8);
    private static final ObjectMapper JSON =
        JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private final List<Written> written = new ArrayList<>();
    private final Map<String, Schema> schemas = new HashMap<>();
    private final ListingLog listings = new ListingLog(List.of());
    private final EventRecords records = new EventRecords(listings, 0,
        (isPublic, key, value) -> written.add(new Written(isPublic, new String(key, UTF_8), parse(value))));
    private final EventEncoder events = new EventEncoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);

    private record Written(boolean isPublic, String key, JsonNode json)
    {
        String text(final String field)
        {
            return json.path(field).asString("absent");
        }
    }

    @Test
    @Tag("docs")
    void shouldPublishTheSchemaOfThisBuild() throws IOException
    {
        if (null != System.getProperty("docs.write"))
        {
            Files.writeString(SCHEMA, EventSchema.text());
        }
        assertTrue(EventSchema.text().lines().toList().equals(Files.readAllLines(SCHEMA)),
            SCHEMA + " is stale: rewrite it by ./gavel test -Dgroups=docs -Ddocs.write");
    }

    @Test
    void shouldWriteATradeAsTheManualShowsIt() throws IOException
    {
        feed(events.instrument(1, "AAPL", 1).executed(1, 7, Side.BUY, 32_014, 10, 90));

        assertEquals("AAPL", last().key);
        assertEquals(JSON.readTree(Files.readString(Path.of("../docs/operating/kafka.md")).split("```(json)?")[1]),
            last().json);
    }

    @Test
    void shouldKeepASuffixInKeyAndValue()
    {
        feed(events.instrument(1, "ACME$B", 1).instrument(2, "ACME PRB", 1).executed(2, 7, Side.BUY, 100, 1, 0));

        assertEquals(List.of("ACME$B ACME$B", "ACME PRB ACME PRB", "ACME PRB ACME PRB"),
            written.stream().skip(2).map(each -> each.key + " " + each.text("symbol")).toList());
    }

    @Test
    void shouldKeyByAccountAndElseByTheVenue()
    {
        feed(events.instrument(1, "AAPL", 1).deposit(17, -5));
        assertEquals(List.of("USD", "SHARE", "AAPL", "17"), written.stream().map(Written::key).toList());
        assertEquals(List.of("-0.05", "USD"), List.of(last().text("delta"), last().text("asset")));

        new TransferredEncoder().wrapAndApplyHeader(buffer, 0, header).fromAccountId(3).toAccountId(4).assetId(1);
        assertEquals("3", feed(buffer).key);
        final KillSwitchSetEncoder kill = new KillSwitchSetEncoder().wrapAndApplyHeader(buffer, 0, header).ownerId(5);
        kill.scope(Scope.ACCOUNT);
        assertEquals("5", feed(buffer).key);
        kill.scope(Scope.PARTICIPANT);
        assertEquals("venue", feed(buffer).key);
    }

    @Test
    void shouldGiveTheTrueRoleInEventsOfEachVersion()
    {
        new ParticipantAddedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .role(Role.MARKET_DATA_READER).exactRole(Role.CUSTODIAN);
        assertEquals(List.of("CUSTODIAN", "absent"), List.of(feed(buffer).text("role"), last().text("exactRole")));

        new RoleSetEncoder().wrapAndApplyHeader(buffer, 0, header)
            .role(Role.MARKET_DATA_READER).exactRole(Role.ONBOARDING);
        assertEquals("ONBOARDING", feed(buffer).text("role"));

        SchemaVersion.of(SchemaVersion.SHARDS)
            .rewrite(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + RoleSetEncoder.BLOCK_LENGTH);
        assertEquals("MARKET_DATA_READER", feed(buffer).text("role"));
    }

    @Test
    void shouldKeyAPaymentByItsAccountAndLeaveOutALimitThatIsNone()
    {
        feed(events.instrument(1, "AAPL", 1));
        new FundingTermsSetEncoder().wrapAndApplyHeader(buffer, 0, header)
            .assetId(1).dayLimitMinor(-1).approvalAboveMinor(50_000);
        assertEquals(List.of("500.00", "absent", "absent"),
            List.of(feed(buffer).text("approvalAbove"), last().text("dayLimit"), last().text("dayLimitMinor")));

        new PaymentChangedEncoder().wrapAndApplyHeader(buffer, 0, header).accountId(7).assetId(1).amountMinor(1_250)
            .status(PaymentStatus.CREDITED).previousStatus(PaymentStatus.NULL_VAL).reference("wire-1");
        assertEquals(List.of("7", "12.50", "CREDITED", "absent", "wire-1"), List.of(feed(buffer).key,
            last().text("amount"), last().text("status"), last().text("previousStatus"), last().text("reference")));
    }

    @Test
    void shouldWritePartiesInWordsAndOnlyInPrivate() throws IOException
    {
        final TradingFloor floor = new TradingFloor(20, "ACME");
        final int ann = floor.addTrader("ann");
        floor.venue.command(ReportedVenue.lei(floor.owner(ann), "529900T8BM49AURSDO55"));
        floor.place(ann, 1, Side.BUY, 1, 100, TimeInForce.DAY, 0);
        floor.venue.parties(OrderParties.NONE.withCapacity(Capacity.AGENCY).withClient(Party.parse("firm:4294967295"))
            .withAlgorithmic(true).withShortSale(ShortSale.SHORT));
        floor.place(ann, 1, Side.SELL, 1, 100, TimeInForce.DAY, 0);
        try (Projection.Stream stream = floor.venue.apply(Checkpoint.BEGINNING,
            (templateId, event, offset, length, eventSeq) -> records.onEvent(event, offset, length, eventSeq)))
        {
            while (written.size() < floor.venue.eventSeq())
            {
                stream.poll();
            }
        }

        final JsonNode parties = JSON.readTree("""
            {"capacity":"AGENCY","client":"firm:4294967295","algorithmic":true,"shortSale":"SHORT"}""");
        assertEquals(List.of(parties, parties),
            written.stream().map(each -> each.json.get("parties")).filter(Objects::nonNull).toList());
        assertEquals(List.of(false, false, false), written.stream()
            .filter(each -> each.json.toString().matches(".*(4294967295|529900T8).*")).map(Written::isPublic).toList());
        written.forEach(each -> assertValid(each.json));
    }

    @Test
    void shouldWriteALimitOfWorthInItsAssetOrLeaveItOut()
    {
        feed(events.instrument(1, "AAPL", 1));
        final WorthLimitSetEncoder limit = new WorthLimitSetEncoder().wrapAndApplyHeader(buffer, 0, header)
            .assetId(1).scope(Scope.ACCOUNT).ownerId(5).valueMinor(100);
        assertEquals(List.of("5", "1.00"), List.of(feed(buffer).key, last().text("value")));
        limit.valueMinor(-1);
        assertEquals("absent", feed(buffer).text("value"));
    }

    @Test
    void shouldHaveNoFieldThatALogonIsCheckedBy()
    {
        assertEquals(List.of(), EventLayout.all().stream().flatMap(layout -> layout.exported().stream())
            .map(EventField::name)
            .filter(name -> name.matches("salt|storedKey|serverKey|passId|factorId|subject|.*[sS]ecret")).toList());
    }

    @Test
    void shouldNotWriteLackingFundsAsPrices()
    {
        feed(events.instrument(1, "AAPL", 1));
        final ExecutionReportEncoder report = new ExecutionReportEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instrumentId(1).rejectReason(RejectReason.NEEDS_FUNDS).priceTicks(900).lastPxTicks(5).stopPriceTicks(3);
        assertEquals(List.of("9.00", "0.00", "0.00"),
            List.of(feed(buffer).text("price"), last().text("lastPx"), last().text("stopPrice")));

        report.lastPxTicks(0);
        assertEquals("0.03", feed(buffer).text("stopPrice"), "a report without amounts has the order's stop price");
    }

    @Test
    void shouldAddTheEpochToEachIdAfterARestore()
    {
        feed(events.deposit(1, 1).epoch(9, 0).deposit(1, 1));

        assertEquals(List.of("1", "90000002", "90000003"), written.stream().map(each -> each.text("id")).toList());
    }

    @Test
    void shouldForgetAListingThatARestoreHasLost()
    {
        feed(events.instrument(1, "AAPL", 1).instrument(2, "LOST", 1));
        assertNotNull(listings.instrument(2));

        listings.takeBackAfter(3);

        assertNull(listings.instrument(2));
        assertEquals("AAPL", new ListingLog(listings.messages()).instrument(1).listing().symbol());
    }

    @Test
    void shouldEndTheOldKeyWithARenameThatARestoreCanTakeBack()
    {
        feed(events.instrument(1, "FB", 1));
        new InstrumentRenamedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(4).instrumentId(1).symbol("META");

        assertEquals(List.of("FB", "META"), List.of(feed(buffer).key, last().text("symbol")));
        feed(events.deleted(1, 1, 1));
        assertEquals(List.of("META", "META"), List.of(last().key, last().text("symbol")));
        listings.takeBackAfter(3);
        feed(events.deleted(1, 1, 1));
        assertEquals("FB", last().key);
    }

    @Test
    void shouldGiveAnOrdersOriginAndTermsTheKeyOfItsReport()
    {
        feed(events.instrument(1, "AAPL", 1));
        written.clear();
        final String route = "57=K\u00f6ln\u0001";
        new OrderOriginEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(4).sessionKey(7).route(route);
        records.onEvent(buffer, 0, EventStream.eventLength(buffer, 0, buffer.capacity()), 4);
        new OrderTermsEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(5);
        records.onEvent(buffer, 0, EventStream.eventLength(buffer, 0, buffer.capacity()), 5);
        assertFalse(records.isComplete());

        new ExecutionReportEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(6).accountId(9).instrumentId(1)
            .clOrdId("a").origClOrdId("");
        feed(buffer);

        assertEquals(List.of("OrderOrigin 9", "OrderTerms 9", "ExecutionReport 9"),
            written.stream().map(each -> each.text("type") + " " + each.key).toList());
        assertEquals(route, written.getFirst().text("route"));
        assertValid(written.getFirst().json);
    }

    @Test
    void shouldStopAtAnEventOfANewerBuild()
    {
        new DayRolledEncoder().wrapAndApplyHeader(buffer, 0, header);
        header.version(DayRolledEncoder.SCHEMA_VERSION + 1);
        assertThrows(ExportException.class, () -> feed(buffer));

        header.version(DayRolledEncoder.SCHEMA_VERSION).templateId(999);
        assertThrows(ExportException.class, () -> feed(buffer));
    }

    @Test
    void shouldWriteEachEventOfARandomFlowOnceAndAsTheSchemaSays()
    {
        RandomEvents.play(1, 1_500, (templateId, event, offset, length, eventSeq) ->
            records.onEvent(event, offset, length, eventSeq));

        for (int i = 0; i < written.size(); i++)
        {
            final Written each = written.get(i);
            assertEquals(Integer.toString(i + 1), each.text("eventSeq"));
            assertValid(each.json);
            if ("OrderTerms".equals(each.text("type")))
            {
                final Written report = written.get(i + 1);
                assertEquals(List.of(report.text("orderId"), report.text("accountId"), report.text("symbol")),
                    List.of(each.text("orderId"), each.key, each.text("symbol")));
            }
        }
        assertTrue(schemas.keySet().containsAll(List.of("OrderTerms", "OrderExecuted")), schemas.keySet()::toString);
    }

    /** The generated decoders and {@link Listing} are the oracle, over random bytes. */
    @Test
    void shouldWriteEachFieldOfEachTypeAsItsDecoderReadsIt() throws ReflectiveOperationException
    {
        final SplittableRandom random = new SplittableRandom(1);
        for (final EventLayout layout : EventLayout.all())
        {
            for (int round = 0; round < 20; round++)
            {
                listings.takeBackAfter(0);
                feed(new EventEncoder().asset(1, "USD", 2).asset(2, "BTC", 8)
                    .instrument(1, "BTC/USD", 2, 1, 50 * EventEncoder.CENT, 2_000_000));
                final MessageDecoderFlyweight decoder = randomEvent(layout, random);
                final EventFormat format = new EventFormat(layout, listings);
                final JsonNode json = parse(format.value(1, buffer, 0, listings.instrument(1)));
                for (final EventField field : layout.exported())
                {
                    assertField(layout, field, decoder.getClass().getMethod(field.name()).invoke(decoder), json);
                }
                if (null != layout.field("instrumentId"))
                {
                    assertValid(json);
                }
                assertValid(parse(format.value(1, buffer, 0, null)));
            }
        }
    }

    private MessageDecoderFlyweight randomEvent(final EventLayout layout, final SplittableRandom random)
        throws ReflectiveOperationException
    {
        final MessageDecoderFlyweight decoder = (MessageDecoderFlyweight)Class
            .forName("io.gavel.schema." + layout.name() + "Decoder").getConstructor().newInstance();
        random.nextBytes(buffer.byteArray());
        header.wrap(buffer, 0).blockLength(decoder.sbeBlockLength());
        for (final EventField field : layout.fields())
        {
            if (Kind.ASSET_ID == field.kind())
            {
                buffer.putInt(field.offset(), field.name().startsWith("cash") ? 1 : 2);
            }
            else if (Kind.ENUM == field.kind())
            {
                buffer.setMemory(field.offset(), field.type().length(), (byte)0);
                buffer.putByte(field.offset(), field.type().values().keySet().iterator().next().byteValue());
            }
            else if ("partyMarks".equals(field.name()))
            {
                buffer.putInt(field.offset(), random.nextInt() & 0x33_3333);
            }
            else if ("int64".equals(field.type().primitive()))
            {
                buffer.putLong(field.offset(), random.nextLong() >> random.nextInt(Long.SIZE));
            }
        }
        decoder.wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH, decoder.sbeBlockLength(), decoder.sbeSchemaVersion());
        return decoder;
    }

    private void assertField(final EventLayout layout, final EventField field, final Object read, final JsonNode json)
    {
        if (Kind.TERMS == field.kind())
        {
            assertEquals(JSON.valueToTree(Term.setOf((Short)read)), json.get(field.name()));
            return;
        }
        final Listing listing = listings.instrument(1).listing();
        final boolean isCash = null == layout.field("assetId") ||
            Set.of("cashMinor", "cashBalanceMinor", "payerBalanceMinor").contains(field.name());
        final Object expected = switch (field.kind())
        {
            case PRICE -> listing.price((Long)read);
            case AVERAGE_PRICE -> listing.price((Long)read).scaleByPowerOfTen(-4);
            case QUANTITY -> listing.quantity((Long)read);
            case AMOUNT -> field.isOptionalLimit() && -1 == (Long)read ? "" :
                (isCash ? listing.quote() : listing.base()).toDecimal((Long)read);
            case TICK_SIZE -> BigDecimal.valueOf((Long)read, Listing.TICK_SIZE_DECIMALS).stripTrailingZeros();
            case LOT_SIZE -> listing.base().toDecimal((Long)read).stripTrailingZeros();
            case DECIMAL -> BigDecimal.valueOf((Long)read, json.path("cashDecimals").asInt());
            case UNSIGNED_LONG -> Long.toUnsignedString((Long)read);
            case ASSET_ID -> listings.asset((Integer)read).symbol();
            // Random bytes are no text. That they make JSON is enough.
            case TEXT, VARIABLE_TEXT -> json.get(field.name()).stringValue(null);
            default -> read;
        };
        assertEquals(expected instanceof BigDecimal decimal ? decimal.toPlainString() : expected.toString(),
            json.path(field.plainName()).asString(), layout.name() + "." + field.name());
    }

    @Test
    void shouldKeepTextAsText()
    {
        final String why = "Überweisung \"88\" \\ 1";
        new AdminReportEncoder().wrapAndApplyHeader(buffer, 0, header).why(why);

        assertEquals(why, feed(buffer).text("why"));
    }

    /** The published schema lets later builds add fields. Here it does not. */
    private void assertValid(final JsonNode json)
    {
        final Schema schema = schemas.computeIfAbsent(json.path("type").asString(), type ->
        {
            final ObjectNode root = (ObjectNode)parse(PUBLISHED);
            root.put("$ref", "#/$defs/" + type).remove("oneOf");
            root.withObject("/$defs/" + type).put("additionalProperties", false);
            return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(root);
        });
        assertEquals(List.of(), schema.validate(json), json::toString);
    }

    private void feed(final EventEncoder encoder)
    {
        final byte[] batch = encoder.batch();
        EventStream.forEachEvent(new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length,
            (templateId, event, offset, length, eventSeq) -> records.onEvent(event, offset, length, eventSeq));
    }

    private Written feed(final DirectBuffer event)
    {
        records.onEvent(event, 0, EventStream.eventLength(event, 0, event.capacity()), 1);
        return last();
    }

    private Written last()
    {
        return written.get(written.size() - 1);
    }

    private static JsonNode parse(final byte[] text)
    {
        return JSON.readTree(text);
    }
}
