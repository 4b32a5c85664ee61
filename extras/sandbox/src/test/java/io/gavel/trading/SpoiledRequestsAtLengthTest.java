package io.gavel.trading;

import org.junit.jupiter.api.Tag;

/** The same with more mutations. */
@Tag("long")
class SpoiledRequestsAtLengthTest extends SpoiledRequestsTest
{
    @Override
    int rounds()
    {
        return 200;
    }
}
