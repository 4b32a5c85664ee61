package io.gavel.ops.released;

import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.released.ReleasedTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("released")
class ReleasedItchTest
{
    @Test
    void shouldKeepEveryReleasedSignatureOfTheReceiver() throws Exception
    {
        new ReleasedTypes("itch", "io.gavel.itch.receiver").check(List.of(ItchReceiver.class));
    }
}
