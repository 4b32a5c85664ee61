package io.gavel.reporter;

import io.gavel.engine.ReportedVenue;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.Side;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A venue that a seed drives through weeks of trades, fees, transfers, busts, corrections, splits and restores. */
public final class SeededVenue
{
    public static final int ACCOUNTS = 6;
    public static final int FEE_ACCOUNT = 6;
    public static final int ASSETS = 5;

    public final ReportedVenue venue = new ReportedVenue("2026-03-02T09:00:00Z", Behaviour.EIGHTH);
    private final Random random;
    private final List<Long> matchIds = new ArrayList<>();

    /** Accounts 1 and 2 are alice's. F and 1INCH are no symbols of beancount, and 1INCH is also quoted in BTC. */
    public SeededVenue(final long seed)
    {
        random = new Random(seed);
        venue.addInstrument("ACME", venue.addAsset("ACME", 0), ReportedVenue.USD, ReportedVenue.CENT, 1);
        venue.addInstrument("F", venue.addAsset("F", 0), ReportedVenue.USD, ReportedVenue.CENT, 1);
        final int btc = venue.addAsset("BTC", 4);
        venue.addInstrument("BTC/USD", btc, ReportedVenue.USD, 100 * ReportedVenue.CENT, 100);
        final int inch = venue.addAsset("1INCH", 0);
        venue.addInstrument("1INCH/USD", inch, ReportedVenue.USD, ReportedVenue.CENT, 1);
        venue.addInstrument("1INCH/BTC", inch, btc, ReportedVenue.CENT / 100, 1);
        venue.addAccount(venue.addTrader("alice"));
        venue.addAccount(1);
        Stream.of("bob", "carol", "dave", "venue").forEach(name -> venue.addAccount(venue.addTrader(name)));
        venue.setFees(FEE_ACCOUNT, 1_000, 2_500);
        for (int accountId = 1; accountId <= ACCOUNTS; accountId++)
        {
            venue.adjust(accountId, ReportedVenue.USD, 100_000_000);
        }
        for (int assetId = 2; assetId <= ASSETS; assetId++)
        {
            venue.adjust(1 + assetId % 2 * 2, assetId, btc == assetId ? 1_000_000 : 2_000);
        }
    }

    /** Many of its commands are rejected, which is part of the flow. */
    public void run(final int steps)
    {
        for (int i = 0; i < steps; i++)
        {
            step();
        }
    }

    private void step()
    {
        final int draw = random.nextInt(200);
        if (draw < 170)
        {
            venue.order(account(), 1 + random.nextInt(5), random.nextBoolean() ? Side.BUY : Side.SELL,
                1 + random.nextInt(60), 990 + random.nextInt(20));
            matchIds.add(venue.lastMatchId());
        }
        else if (draw < 178)
        {
            venue.transfer(random.nextBoolean() ? 1 : account(), random.nextBoolean() ? 2 : account(), asset(),
                1 + random.nextInt(50));
        }
        else if (draw < 184)
        {
            venue.adjust(account(), asset(), random.nextInt(100) - 60);
        }
        else if (draw < 188)
        {
            venue.bust(recentMatchId());
        }
        else if (draw < 193)
        {
            venue.correct(recentMatchId(), 1 + random.nextInt(10), 980 + random.nextInt(40));
        }
        else if (draw < 196)
        {
            venue.advance(Duration.ofHours(1 + random.nextInt(60)));
        }
        else if (draw < 197)
        {
            venue.closeDay();
        }
        else if (draw < 199)
        {
            venue.split(2 + random.nextInt(2), 1 + random.nextInt(4), 1 + random.nextInt(4), "9.87", FEE_ACCOUNT);
        }
        else
        {
            venue.dividend(2 + random.nextInt(2), "0.125", FEE_ACCOUNT);
        }
    }

    private int account()
    {
        return 1 + random.nextInt(ACCOUNTS);
    }

    private int asset()
    {
        return 1 + random.nextInt(ASSETS);
    }

    private long recentMatchId()
    {
        return matchIds.isEmpty() ? 0 : matchIds.get(Math.max(0, matchIds.size() - 1 - random.nextInt(200)));
    }
}
