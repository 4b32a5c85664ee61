package io.gavel.itch.receiver;

import io.gavel.schema.Side;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;

/** The manual's example. */
final class Trades
{
    private Trades()
    {
    }

    static void print() throws IOException
    {
        // example
        final ItchReceiver.Context context = new ItchReceiver.Context()
            .lines("239.1.1.1:31000,239.1.1.2:31000").networkInterface("eth0")
            .requestServers("10.0.0.5:31001,10.0.0.6:31001")
            .snapshotServers("10.0.0.5:31002,10.0.0.6:31002").password("secret");
        final ItchListener listener = new ItchListener()
        {
            @Override
            public void onTrade(ItchBook book, long match, long price, long shares, Side aggressor)
            {
                System.out.println(book.stock().stock() + " " + book.stock().price(price));
            }
        };
        try (ItchReceiver receiver = ItchReceiver.open(context, listener))
        {
            while (!Thread.interrupted())
            {
                if (0 == receiver.poll())
                {
                    LockSupport.parkNanos(100_000);
                }
            }
        }
        // end
    }
}
