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
import org.agrona.collections.Int2ObjectHashMap;

import java.math.BigDecimal;
import java.util.StringJoiner;
import java.util.stream.Collectors;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Makes key and JSON of the events of one type. Each offset is that of an event's header. */
final class EventFormat
{
    private static final byte[] VENUE_KEY = "venue".getBytes(UTF_8);
    private static final int AVERAGE_DECIMALS = 4;

    private final EventLayout layout;
    private final ListingLog listings;
    private final JsonText json;
    private final byte[] head;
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
    private record Member(
        EventField field, byte[] label, byte[] plainLabel, Int2ObjectHashMap<byte[]> values, EventField unit)
    {
    }

    EventFormat(final EventLayout layout, final ListingLog listings, final JsonText json)
    {
        this.layout = layout;
        this.listings = listings;
        this.json = json;
        head = ("{\"type\":\"" + layout.name() + "\",\"id\":").getBytes(UTF_8);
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
        final Int2ObjectHashMap<byte[]> values = new Int2ObjectHashMap<>();
        field.type().values().forEach((value, name) -> values.put(value, JsonText.member(field.name(), name)));
        return new Member(
            field, JsonText.label(field.name()), JsonText.label(field.plainName()), values, layout.unitOf(field));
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
        json.raw(head).quoted(id);
        if (null != instrument && !hasSymbol)
        {
            json.raw(instrument.symbolMember());
        }
        final int blockEnd = MessageHeaderDecoder.ENCODED_LENGTH + (buffer.getShort(offset, LITTLE_ENDIAN) & 0xFFFF);
        int textOffset = offset + blockEnd;
        for (final Member member : members)
        {
            if (Kind.VARIABLE_TEXT == member.field.kind())
            {
                final int length = buffer.getByte(textOffset) & 0xFF;
                json.raw(member.label).text(buffer, textOffset + 1, length);
                textOffset += 1 + length;
            }
            else if (null != exactRole && exactRole.offset() < blockEnd && "role".equals(member.field.name()))
            {
                writeEnum(member.values.get((int)exactRole.number(buffer, offset)));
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
        return json.end();
    }

    private void writeParties(final OrderParties ofOrder)
    {
        final StringJoiner text = new StringJoiner(",", ",\"parties\":{", "}").setEmptyValue("");
        ofOrder.fields().forEach(
            (name, value) -> text.add('"' + name + "\":" + (value instanceof String word ? '"' + word + '"' : value)));
        json.raw(text.toString().getBytes(UTF_8));
    }

    private void write(final Member member, final DirectBuffer buffer, final int offset, final Instrument instrument)
    {
        final EventField field = member.field;
        final long value = Kind.TEXT == field.kind() ? 0 : field.number(buffer, offset);
        switch (field.kind())
        {
            case INT -> json.raw(member.label).number(value);
            case LONG -> json.raw(member.label).quoted(value);
            case UNSIGNED_LONG -> json.raw(member.label).quoted(Long.toUnsignedString(value));
            case TEXT -> json.raw(member.label).text(buffer, offset + field.offset(), field.type().length());
            case ENUM -> writeEnum(member.values.get((int)value));
            case TERMS -> json.raw(member.label).raw(OrderParties.Term.setOf((int)value).stream()
                .map(term -> '"' + term.name() + '"').collect(Collectors.joining(",", "[", "]")).getBytes(UTF_8));
            case ASSET_ID -> writeAsset(member, (int)value);
            case DECIMAL -> json.raw(member.label).decimal(value, 1, (int)member.unit.number(buffer, offset));
            case TICK_SIZE -> json.raw(member.label).quoted(trimmed(value, Listing.TICK_SIZE_DECIMALS));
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

    private void writeEnum(final byte[] value)
    {
        if (null != value)
        {
            json.raw(value);
        }
    }

    private void writeAsset(final Member member, final int id)
    {
        json.raw(member.label).number(id);
        if (null != listings.asset(id))
        {
            json.raw(member.plainLabel).quoted(listings.asset(id).symbol());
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
            json.raw(member.label).quoted(minor);
        }
        else
        {
            json.raw(member.plainLabel).decimal(minor, 1, asset.decimals());
        }
    }

    private void writeSteps(final Member member, final long steps, final Instrument instrument)
    {
        if (null == instrument)
        {
            json.raw(member.label).quoted(steps);
            return;
        }
        json.raw(member.plainLabel);
        switch (member.field.kind())
        {
            case PRICE -> json.decimal(steps, instrument.tick(), instrument.tickDecimals());
            case AVERAGE_PRICE -> json.decimal(steps, instrument.tick(), instrument.tickDecimals() + AVERAGE_DECIMALS);
            case QUANTITY -> json.decimal(steps, instrument.lot(), instrument.lotDecimals());
            default -> json.quoted(trimmed(steps, instrument.listing().base().decimals()));
        }
    }

    private static String trimmed(final long unscaled, final int decimals)
    {
        return BigDecimal.valueOf(unscaled, decimals).stripTrailingZeros().toPlainString();
    }
}
