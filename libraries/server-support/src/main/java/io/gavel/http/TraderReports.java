package io.gavel.http;

import io.gavel.venue.Epochs;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Answers {@code /v1/reports}. The module {@code reporter} implements it. For any thread. */
public interface TraderReports
{
    /** The kinds that a trader may ask for, each with its parameters. */
    Map<String, List<String>> kinds();

    /**
     * Returns at once. The answer comes in a bounded time, whole or not at all.
     *
     * @param epochs the venue's, which give the participant's id its meaning.
     */
    CompletableFuture<Download> write(
        int participantId, Epochs epochs, String kind, Map<String, String> parameters, boolean takesGzip);
}
