package io.gavel.benchmarks.itch;

import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.itch.ItchPublisher;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.itch.receiver.ItchBook;
import io.gavel.itch.receiver.ItchListener;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.schema.Side;

import java.io.IOException;
import java.util.Properties;

/** The gateway's publisher, and the receiver library. */
final class GavelSide implements FeedSide, ItchListener
{
    private final ItchReceiver receiver = ItchReceiver.open(new ItchReceiver.Context().lines(HOST + ":0"), this);
    private final ItchPublisher publisher;
    private long tradedShares;

    GavelSide() throws IOException
    {
        final Properties settings = new Properties();
        settings.setProperty(ItchSettings.DESTINATIONS, HOST + ":" + receiver.port(0));
        settings.setProperty(ItchSettings.RATE, "0");
        publisher = new ItchPublisher(ItchSettings.of(settings), System::nanoTime);
        publisher.onStateChange(FeedState.LIVE, 0);
    }

    @Override
    public EventListener publisher()
    {
        return publisher;
    }

    @Override
    public int transfer() throws IOException
    {
        int work = 0;
        do
        {
            publisher.doWork();
            for (int packets = receiver.poll(); packets > 0; packets = receiver.poll())
            {
                work += packets;
            }
        }
        while (publisher.hasUnsent());
        return work;
    }

    @Override
    public void onTrade(
        final ItchBook book, final long matchNumber, final long price, final long shares, final Side aggressorSide)
    {
        tradedShares += shares;
    }

    @Override
    public long messages()
    {
        return receiver.nextSequence() - 1;
    }

    @Override
    public Outcome outcome()
    {
        return Outcome.of(receiver.books().all(), tradedShares);
    }

    @Override
    public void close()
    {
        publisher.close();
        receiver.close();
    }
}
