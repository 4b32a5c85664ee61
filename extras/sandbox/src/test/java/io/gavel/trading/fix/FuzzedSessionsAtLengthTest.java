package io.gavel.trading.fix;

import org.junit.jupiter.api.Tag;

/** The same with more rounds. */
@Tag("long")
class FuzzedSessionsAtLengthTest extends FuzzedSessionsTest
{
    @Override
    int rounds()
    {
        return 3;
    }
}
