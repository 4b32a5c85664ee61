package io.gavel.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class MembersTest
{
    @Test
    void shouldFindTheLocalAddressWhileTheNameOfTheFirstNodeIsGone() throws IOException
    {
        assertEquals("127.0.0.1", Members.parse("gone.invalid:9000,127.0.0.1:9000").localAddress());
    }
}
