package io.gavel.sandbox;

import org.junit.jupiter.api.Test;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SandboxTest
{
    @Test
    void shouldStart()
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            assertEquals(1, sandbox.operator().addAsset("USD", 4).join().resultId());
            sandbox.clock().advance(Duration.ofDays(2));
        }
    }
}
