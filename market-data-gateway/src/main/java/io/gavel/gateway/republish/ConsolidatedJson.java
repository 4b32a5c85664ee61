package io.gavel.gateway.republish;

import com.fasterxml.jackson.core.JsonGenerator;
import io.gavel.gateway.book.ConsolidatedQuote;
import java.io.IOException;

/** A consolidated quote, as REST and WebSocket write it. */
public final class ConsolidatedJson
{
    private ConsolidatedJson()
    {
    }

    /** Writes its fields, but for the symbol. */
    public static void quote(final JsonGenerator json, final ConsolidatedQuote quote) throws IOException
    {
        final ConsolidatedQuote.Level bid = quote.bid();
        final ConsolidatedQuote.Level ask = quote.ask();
        level(json, "bid", bid);
        json.writeStringField("bidVenue", null == bid ? null : bid.venue());
        level(json, "ask", ask);
        json.writeStringField("askVenue", null == ask ? null : ask.venue());
        json.writeBooleanField("locked", quote.isLocked());
        json.writeBooleanField("crossed", quote.isCrossed());
        Json.decimal(json, "vwap", quote.vwap());
        Json.decimal(json, "volume", quote.volume());
        Json.objects(json, "venues", quote.venues(), venue ->
        {
            json.writeStringField("venue", venue.name());
            json.writeStringField("symbol", venue.symbol());
            level(json, "bid", venue.bid());
            json.writeStringField("bidTimeNs", null == venue.bid() ? null : Long.toString(venue.bid().timeNs()));
            level(json, "ask", venue.ask());
            json.writeStringField("askTimeNs", null == venue.ask() ? null : Long.toString(venue.ask().timeNs()));
            json.writeStringField("excluded", null == venue.exclusion() ? null : venue.exclusion().name());
        });
    }

    private static void level(final JsonGenerator json, final String side, final ConsolidatedQuote.Level level)
        throws IOException
    {
        Json.decimal(json, side, null == level ? null : level.price());
        json.writeStringField(side + "Size", null == level ? "0" : level.size().toPlainString());
    }
}
