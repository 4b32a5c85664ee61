package io.gavel.names;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AddressBookTest
{
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final AtomicLong nowNs = new AtomicLong();
    private final AddressBook book = new AddressBook(DAY_NS, nowNs::get);

    @Test
    void shouldKeepTheLastAddressAndFollowANameThatMoves() throws UnknownHostException
    {
        assertThrows(UnknownHostException.class, () -> anHourLater(AddressBookTest::fail));
        assertEquals("127.0.0.1", anHourLater(at("127.0.0.1")));
        assertEquals("127.0.0.1", anHourLater(AddressBookTest::fail));
        assertEquals("127.0.0.2", anHourLater(at("127.0.0.2")));
    }

    @Test
    void shouldForgetANameThatHasFailedForTooLong() throws UnknownHostException
    {
        anHourLater(at("127.0.0.1"));
        nowNs.addAndGet(9 * DAY_NS);
        assertEquals("127.0.0.1", anHourLater(AddressBookTest::fail));
        nowNs.addAndGet(DAY_NS);
        assertThrows(UnknownHostException.class, () -> anHourLater(AddressBookTest::fail));
    }

    @Test
    void shouldKnowAHostThatWasOnlyExpected() throws UnknownHostException
    {
        book.refresh("host", at("127.0.0.1"));
        assertEquals("127.0.0.1", anHourLater(AddressBookTest::fail));
    }

    @Test
    @Timeout(30)
    void shouldNeitherWaitForAResolverThatHangsNorAskItTwice() throws UnknownHostException
    {
        final InetAddress[] known = book.addresses("host", at("127.0.0.1"));
        assertThrows(UnknownHostException.class, () -> book.addresses("gone", AddressBookTest::fail));
        final CompletableFuture<InetAddress[]> answer = new CompletableFuture<>();
        final AtomicInteger lookups = new AtomicInteger();
        final AddressBook.Resolver hanging = name ->
        {
            lookups.incrementAndGet();
            return answer.join();
        };

        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
        for (int i = 0; i < 1_000; i++)
        {
            assertEquals(known[0], book.addresses("host", hanging)[0]);
            assertThrows(UnknownHostException.class, () -> book.addresses("gone", hanging));
        }
        assertTrue(lookups.get() <= 2);
        answer.complete(known);
    }

    private String anHourLater(final AddressBook.Resolver resolver) throws UnknownHostException
    {
        nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
        return book.addresses("host", resolver)[0].getHostAddress();
    }

    private static AddressBook.Resolver at(final String address)
    {
        return name -> InetAddress.getAllByName(address);
    }

    private static InetAddress[] fail(final String name) throws UnknownHostException
    {
        throw new UnknownHostException(name);
    }
}
