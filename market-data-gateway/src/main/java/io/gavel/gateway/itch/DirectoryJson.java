package io.gavel.gateway.itch;

import com.fasterxml.jackson.core.JsonGenerator;
import io.gavel.gateway.republish.Json;
import io.gavel.venue.Listing;
import io.netty.util.NetUtil;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** The answer of {@code GET /v1/itch} where there is a feed. A port of 0 means that its server is off. */
record DirectoryJson(
    ItchSettings settings,
    int requestPort,
    int snapshotPort,
    boolean isLive,
    String session,
    long nextSequence,
    long eventSeq,
    List<Stock> stocks)
    implements Json.Fields
{
    @Override
    public void write(final JsonGenerator json) throws IOException
    {
        json.writeBooleanField("enabled", true);
        json.writeBooleanField("live", isLive);
        json.writeStringField("session", session);
        json.writeNumberField("nextSequence", nextSequence);
        json.writeNumberField("eventSeq", eventSeq);
        json.writeArrayFieldStart("destinations");
        for (final InetSocketAddress destination : settings.destinations)
        {
            // Who gets the feed by unicast is not public.
            if (destination.getAddress().isMulticastAddress() || destination.getAddress().isLoopbackAddress())
            {
                json.writeString(NetUtil.toSocketAddressString(destination));
            }
        }
        json.writeEndArray();
        json.writeStringField("host", NetUtil.toAddressString(settings.host));
        json.writeObjectField("requestPort", 0 == requestPort ? null : requestPort);
        json.writeObjectField("snapshotPort", 0 == snapshotPort ? null : snapshotPort);
        Json.objects(json, "instruments", stocks, stock -> write(json, stock));
    }

    private static void write(final JsonGenerator json, final Stock stock) throws IOException
    {
        final Listing listing = stock.listing();
        json.writeNumberField("locate", stock.locate());
        json.writeStringField("stock", stock.units().stock());
        json.writeStringField("symbol", listing.symbol());
        json.writeStringField("base", listing.base().symbol());
        json.writeStringField("quote", listing.quote().symbol());
        json.writeNumberField("priceDecimals", stock.units().priceDecimals());
        Json.decimal(json, "tick", listing.tick());
        Json.decimal(json, "lot", listing.lot());
        json.writeBooleanField("delisted", stock.isDelisted());
    }
}
