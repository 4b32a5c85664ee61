package io.gavel.chaos.hostile;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nothing is sent here: the messages are only judged. */
class OwnChannelsTest
{
    private static final String OWN = "aeron:udp?endpoint=127.0.0.1:4321";

    private final OwnChannels channels = OwnChannels.of(4321);

    @Test
    void shouldPassItsOwnChannelsAlsoBehindAnAbsurdLength()
    {
        channels.all().forEach(channel -> assertTrue(passes(channel.length(), channel + "rest"), channel));
        assertTrue(passes(Integer.MAX_VALUE, OWN));
        assertTrue(passes(-1, OWN));
    }

    @Test
    void shouldHoldBackEachMutationThatCouldNameAnotherAddress()
    {
        assertFalse(passes(OWN.length(), OWN.replace("4321", "4322")));
        assertFalse(passes(OWN.length(), OWN.replace("127.0.0.1", "127.0.0.x")));
        assertFalse(passes(OWN.length() - 1, OWN), "a shorter length cuts the port");
        assertFalse(passes(OWN.length() + 1, OWN + "0"), "a longer one adds a digit");
        assertFalse(passes(OWN.length(), OWN.substring(0, OWN.length() - 1)), "the next bytes would end the port");
        assertFalse(passes(OWN.length(), OWN + "aeron-spy:" + OWN));
    }

    private boolean passes(final int length, final String bytes)
    {
        return channels.areAllOwn(ByteBuffer.allocate(Integer.BYTES + bytes.length()).order(ByteOrder.LITTLE_ENDIAN)
            .putInt(length).put(Wire.bytes(bytes)).array());
    }
}
