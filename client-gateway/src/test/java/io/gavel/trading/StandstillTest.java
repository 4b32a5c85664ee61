package io.gavel.trading;

import org.junit.jupiter.api.Test;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StandstillTest
{
    @Test
    void shouldCountOnlyTheTimeInWhichRecordsAreBehindAndDoNotMove()
    {
        final Standstill standstill = new Standstill();

        assertFalse(standstill.hasLasted(5, 5, 0));
        assertFalse(standstill.hasLasted(5, 5, SECONDS.toNanos(100)), "a quiet venue");
        assertFalse(standstill.hasLasted(5, 9, SECONDS.toNanos(200)), "its first events");
        assertFalse(standstill.hasLasted(6, 900, SECONDS.toNanos(300)), "a lag");
        assertFalse(standstill.hasLasted(6, 900, SECONDS.toNanos(329)));
        assertTrue(standstill.hasLasted(6, 900, SECONDS.toNanos(330)));
        assertFalse(standstill.hasLasted(7, 900, SECONDS.toNanos(331)));
    }
}
