package io.gavel.ops.console;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SubmissionsTest
{
    @Test
    void shouldDoLongWorkOnceHoweverOftenItIsSent() throws Exception
    {
        final CompletableFuture<String> restart = new CompletableFuture<>();
        try (Submissions<String> submissions = new Submissions<>())
        {
            assertEquals(Optional.empty(), submissions.result("a", () -> restart::get));
            restart.complete("back");
            assertEquals(Optional.of("other"), submissions.result("b", () -> () -> "other"));
            assertEquals(Optional.of("back"), submissions.result("a", () -> () -> "again"));
        }
    }
}
