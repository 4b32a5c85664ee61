package io.gavel.gateway.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.gavel.gateway.book.CorporateActions;
import io.gavel.gateway.history.History;
import io.gavel.gateway.republish.Json;
import io.gavel.gateway.republish.Republisher;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Answers with the splits and dividends that the gateway has seen since its start, and those of its history. */
final class CorporateActionsRoute
{
    private static final Logger LOGGER = System.getLogger(CorporateActionsRoute.class.getName());
    private static final long HISTORY_WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long HISTORY_TIMEOUT_SECONDS = 3;

    private final Republisher republisher;

    /** What the history has. It is stale where that may not be all up to an event. */
    private record Older(List<CorporateActions.Stored> actions, long eventSeq, boolean isStale)
    {
    }

    CorporateActionsRoute(final Republisher republisher)
    {
        this.republisher = republisher;
    }

    CompletableFuture<String> answer(final RestRequest request)
    {
        return republisher.ask((desk) -> desk.status().eventSeq()).thenCompose(this::askHistory)
            .thenCompose((older) -> republisher.ask((desk) -> desk.corporateActions(older.actions()))
            .thenApplyAsync((actions) -> Json.object((json) ->
            {
                write(json, actions);
                json.writeNumberField("eventSeq", older.eventSeq());
                json.writeBooleanField("stale", older.isStale());
            }), request.eventLoop()));
    }

    private CompletableFuture<Older> askHistory(final long eventSeq)
    {
        final History history = republisher.history();
        if (null == history)
        {
            return CompletableFuture.completedFuture(new Older(List.of(), eventSeq, false));
        }
        return history.ask(eventSeq, HISTORY_WAIT_NS, (reader) ->
        {
            final boolean isStale = history.eventSeq() < eventSeq;
            return new Older(reader.corporateActions(), eventSeq, isStale);
        }).orTimeout(HISTORY_TIMEOUT_SECONDS, TimeUnit.SECONDS).exceptionally((error) ->
        {
            LOGGER.log(Level.DEBUG, "the history does not tell its corporate actions", error);
            return new Older(List.of(), eventSeq, true);
        });
    }

    private static void write(final JsonGenerator json, final List<CorporateActions.Action> actions) throws IOException
    {
        json.writeArrayFieldStart("actions");
        for (final CorporateActions.Action action : actions)
        {
            json.writeStartObject();
            json.writeNumberField("beginSeq", action.beginSeq());
            json.writeNumberField("endSeq", action.endSeq());
            json.writeStringField("type", action.type().name());
            json.writeStringField("asset", action.asset());
            json.writeNumberField("newShares", action.newShares());
            json.writeNumberField("oldShares", action.oldShares());
            Json.decimal(json, "cash", action.cash());
            json.writeStringField("cashAsset", action.cashAsset());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
