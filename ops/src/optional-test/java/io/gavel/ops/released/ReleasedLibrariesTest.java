package io.gavel.ops.released;

import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.released.ReleasedTypes;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxFeed;
import io.gavel.sandbox.SandboxGateways;
import io.gavel.sandbox.TestVenue;
import io.gavel.sandbox.crowd.Crowd;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("released")
class ReleasedLibrariesTest
{
    @Test
    void shouldKeepEveryReleasedSignatureOfTheReceiver() throws Exception
    {
        new ReleasedTypes("itch", "io.gavel.itch.receiver").check(List.of(ItchReceiver.class));
    }

    @Test
    void shouldKeepEveryReleasedSignatureOfTheSandbox() throws Exception
    {
        new ReleasedTypes("sandbox", "io.gavel.sandbox").within("io.gavel.sandbox")
            .check(List.of(TestVenue.class, Sandbox.class, SandboxGateways.class, SandboxFeed.class, Crowd.class));
    }
}
