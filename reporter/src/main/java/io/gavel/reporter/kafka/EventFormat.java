package io.gavel.reporter.kafka;

import io.gavel.reporter.kafka.EventField.Kind;
import io.gavel.reporter.kafka.ListingLog.Instrument;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Scope;
import io.gavel.venue.Asset;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import org.agrona.DirectBuffer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.ByteArrayBuilder;

import java.math.BigDecimal;
import java.util.Map;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Makes key and JSON of the events of one type. Each offset is that of an event's header. */
final class EventFormat
{
    private static final byte[] VENUE_KEY = "venue".getBytes(UTF_8);
    // FIX has one byte for each character.
    private static final String ROUTE = "route";
    private static final int AVERAGE_DECIMALS = 4;
    private static final JsonFactory JSON = JsonFactory.builder().rootValueSeparator((String)null).build();

    private final EventLayout layout;
    private final ListingLog listings;
    private final ByteArrayBuilder bytes = new ByteArrayBuilder();
    private final JsonGenerator json;
    private final Member[] members;
    private final EventField instrumentId;
    private final EventField assetId;
    private final EventField accountId;
    private final EventField scope;
    private final EventField exactRole;
    private final EventField rejectReason;
    private final EventField lastPx;
    private final EventField parties;
    private final boolean hasSymbol;
    private final boolean changesListings;

    /** A field, prepared for writing. */
    private record Member(EventField field, SerializedString name, SerializedString plainName, EventField unit)
    {
    }

    EventFormat(final EventLayout layout, final ListingLog listings)
    {
        this.layout = layout;
        this.listings = listings;
        json = JSON.createGenerator(ObjectWriteContext.empty(), bytes);
        members = layout.exported().stream().map(this::member).toArray(Member[]::new);
        instrumentId = layout.field("instrumentId");
        assetId = layout.field("assetId");
        accountId = layout.field("accountId", "fromAccountId", "buyAccountId", "ownerId");
        scope = layout.field("scope");
        exactRole = layout.field(EventLayout.EXACT_ROLE);
        rejectReason = layout.field("rejectReason");
        lastPx = layout.field("lastPxTicks");
        parties = layout.field(EventLayout.PARTIES);
        hasSymbol = null != layout.field("symbol");
        changesListings = layout.name().matches("(Asset|Instrument)(Added|Renamed)");
    }

    private Member member(final EventField field)
    {
        return new Member(
            field, new SerializedString(field.name()), new SerializedString(field.plainName()), layout.unitOf(field));
    }

    boolean isPublic()
    {
        return layout.isPublic();
    }

    boolean changesListings()
    {
        return changesListings;
    }

    boolean isRename()
    {
        return layout.name().endsWith("Renamed");
    }

    /** Null where the event names none that is listed. */
    Instrument instrument(final DirectBuffer buffer, final int offset)
    {
        return null == instrumentId ? null : listings.instrument((int)instrumentId.number(buffer, offset));
    }

    byte[] key(final DirectBuffer buffer, final int offset, final Instrument instrument)
    {
        if (isPublic())
        {
            final Asset asset = asset(assetId, buffer, offset);
            return null != instrument ? instrument.key() : null != asset ? asset.symbol().getBytes(UTF_8) : VENUE_KEY;
        }
        final boolean isOfAccount =
            null != accountId && (null == scope || Scope.ACCOUNT.value() == scope.number(buffer, offset));
        return isOfAccount ? Long.toString(accountId.number(buffer, offset)).getBytes(UTF_8) : VENUE_KEY;
    }

    private Asset asset(final EventField id, final DirectBuffer buffer, final int offset)
    {
        return null == id ? null : listings.asset((int)id.number(buffer, offset));
    }

    byte[] value(final long id, final DirectBuffer buffer, final int offset, final Instrument instrument)
    {
        json.writeStartObject().writeStringProperty("type", layout.name()).writeStringProperty("id", Long.toString(id));
        if (null != instrument && !hasSymbol)
        {
            json.writeStringProperty("symbol", instrument.listing().symbol());
        }
        final int blockEnd = MessageHeaderDecoder.ENCODED_LENGTH + (buffer.getShort(offset, LITTLE_ENDIAN) & 0xFFFF);
        int textOffset = offset + blockEnd;
        for (final Member member : members)
        {
            if (Kind.VARIABLE_TEXT == member.field.kind())
            {
                final int length = buffer.getByte(textOffset) & 0xFF;
                writeText(member, buffer, textOffset + 1, length);
                textOffset += 1 + length;
            }
            else if (null != exactRole && exactRole.offset() < blockEnd && "role".equals(member.field.name()))
            {
                writeEnum(member, (int)exactRole.number(buffer, offset));
            }
            else if (member.field.offset() < blockEnd)
            {
                write(member, buffer, offset, instrument);
            }
        }
        if (null != parties && parties.offset() < blockEnd)
        {
            writeParties(OrderParties.read(buffer, offset + parties.offset()));
        }
        json.writeEndObject().flush();
        final byte[] value = bytes.toByteArray();
        bytes.reset();
        return value;
    }

    private void writeParties(final OrderParties ofOrder)
    {
        final Map<String, Object> fields = ofOrder.fields();
        if (fields.isEmpty())
        {
            return;
        }
        json.writeObjectPropertyStart("parties");
        fields.forEach((name, value) ->
        {
            if (value instanceof Boolean flag)
            {
                json.writeBooleanProperty(name, flag);
            }
            else
            {
                json.writeStringProperty(name, value.toString());
            }
        });
        json.writeEndObject();
    }

    private void write(final Member member, final DirectBuffer buffer, final int offset, final Instrument instrument)
    {
        final EventField field = member.field;
        final long value = Kind.TEXT == field.kind() ? 0 : field.number(buffer, offset);
        switch (field.kind())
        {
            case INT -> json.writeName(member.name).writeNumber(value);
            case LONG -> writeCount(member, value);
            case UNSIGNED_LONG -> json.writeName(member.name).writeString(Long.toUnsignedString(value));
            case TEXT -> writeText(member, buffer, offset + field.offset(), field.type().length());
            case ENUM -> writeEnum(member, (int)value);
            case TERMS -> writeTerms(member, (int)value);
            case ASSET_ID -> writeAsset(member, (int)value);
            case DECIMAL ->
                writeDecimal(member.name, BigDecimal.valueOf(value, (int)member.unit.number(buffer, offset)));
            case TICK_SIZE ->
                writeDecimal(member.name, BigDecimal.valueOf(value, Listing.TICK_SIZE_DECIMALS).stripTrailingZeros());
            case AMOUNT -> writeAmount(member, value, null == member.unit && null != instrument ?
                instrument.listing().quote() : asset(member.unit, buffer, offset));
            case PRICE -> writeSteps(member, isLackingAmount(field, buffer, offset) ? 0 : value, instrument);
            default -> writeSteps(member, value, instrument);
        }
    }

    private boolean isLackingAmount(final EventField price, final DirectBuffer buffer, final int offset)
    {
        return null != rejectReason && null != lastPx && (price == lastPx || "stopPriceTicks".equals(price.name())) &&
            FundsCodes.namesAmounts(rejectReason.number(buffer, offset), lastPx.number(buffer, offset));
    }

    // As a string, since JavaScript would round it.
    private void writeCount(final Member member, final long count)
    {
        json.writeName(member.name).writeString(Long.toString(count));
    }

    private void writeDecimal(final SerializedString name, final BigDecimal value)
    {
        json.writeName(name).writeString(value.toPlainString());
    }

    /** Writes a route, or UTF-8 that is padded with zeros. A rejected command may have any bytes there. */
    private void writeText(final Member member, final DirectBuffer buffer, final int offset, final int paddedLength)
    {
        if (ROUTE.equals(member.field.name()))
        {
            final byte[] route = new byte[paddedLength];
            buffer.getBytes(offset, route);
            json.writeName(member.name).writeString(new String(route, ISO_8859_1));
            return;
        }
        int length = paddedLength;
        while (length > 0 && 0 == buffer.getByte(offset + length - 1))
        {
            length--;
        }
        json.writeName(member.name).writeString(buffer.getStringWithoutLengthUtf8(offset, length));
    }

    private void writeEnum(final Member member, final int value)
    {
        final String name = member.field.type().values().get(value);
        if (null != name)
        {
            json.writeName(member.name).writeString(name);
        }
    }

    private void writeTerms(final Member member, final int terms)
    {
        json.writeName(member.name).writeStartArray();
        OrderParties.Term.setOf(terms).forEach(term -> json.writeString(term.name()));
        json.writeEndArray();
    }

    private void writeAsset(final Member member, final int id)
    {
        json.writeName(member.name).writeNumber(id);
        if (null != listings.asset(id))
        {
            json.writeName(member.plainName).writeString(listings.asset(id).symbol());
        }
    }

    // A number without a known unit keeps the name that says how the venue counts it.
    private void writeAmount(final Member member, final long minor, final Asset asset)
    {
        if (-1 == minor && member.field.isOptionalLimit())
        {
            return;
        }
        if (null == asset)
        {
            writeCount(member, minor);
        }
        else
        {
            writeDecimal(member.plainName, BigDecimal.valueOf(minor, asset.decimals()));
        }
    }

    private void writeSteps(final Member member, final long steps, final Instrument instrument)
    {
        if (null == instrument)
        {
            writeCount(member, steps);
            return;
        }
        final Listing listing = instrument.listing();
        writeDecimal(member.plainName, switch (member.field.kind())
        {
            case PRICE -> BigDecimal.valueOf(steps).multiply(listing.tick());
            case AVERAGE_PRICE -> BigDecimal.valueOf(steps, AVERAGE_DECIMALS).multiply(listing.tick());
            case QUANTITY -> BigDecimal.valueOf(steps).multiply(listing.lot());
            default -> BigDecimal.valueOf(steps, listing.base().decimals()).stripTrailingZeros();
        });
    }
}
