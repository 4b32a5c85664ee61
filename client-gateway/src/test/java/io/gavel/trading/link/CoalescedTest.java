package io.gavel.trading.link;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CoalescedTest
{
    @Test
    void shouldGiveNobodyTheAnswerToAQuestionFromBeforeHisCall()
    {
        final List<CompletableFuture<String>> asked = new ArrayList<>();
        final Coalesced<String> shared = new Coalesced<>(() ->
        {
            asked.add(new CompletableFuture<>());
            return asked.get(asked.size() - 1);
        });
        final CompletableFuture<String> first = shared.ask();
        final List<CompletableFuture<String>> later = List.of(shared.ask(), shared.ask());

        asked.get(0).completeExceptionally(new TimeoutException());
        asked.get(1).complete("new");

        assertTrue(first.isCompletedExceptionally());
        assertEquals(List.of("new", "new"), later.stream().map(answer -> answer.getNow(null)).toList());
        assertEquals(2, asked.size());
    }
}
