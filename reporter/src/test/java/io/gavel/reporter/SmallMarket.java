package io.gavel.reporter;

import io.gavel.engine.ReportedVenue;
import io.gavel.engine.rule.Behaviour;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;

/** ACME for USD, between alice with the accounts 1 and 4, and bob with 2. Account 3 is the venue's. */
public abstract class SmallMarket
{
    protected static final int ACME = 2;
    protected static final int ALICE = 1;
    protected static final int BOB = 2;
    protected static final int HOUSE = 3;
    protected static final int ALICES_OTHER = 4;

    @TempDir
    protected Path directory;
    protected ReportedVenue venue;
    protected ReportedLedger ledger;

    @BeforeEach
    void open() throws IOException
    {
        venue = new ReportedVenue("2008-01-02T09:00:00Z", behaviour());
        venue.addInstrument("ACME", venue.addAsset("ACME", 0), ReportedVenue.USD, ReportedVenue.CENT, 1);
        Stream.of("alice", "bob", "house").forEach(name -> venue.addAccount(venue.addTrader(name)));
        venue.addAccount(ALICE);
        venue.adjust(ALICE, ReportedVenue.USD, 10_000_000);
        venue.adjust(BOB, ReportedVenue.USD, 10_000_000);
        venue.adjust(BOB, ACME, 1_000);
        ledger = new ReportedLedger(venue, directory.resolve("reporter"));
    }

    protected int behaviour()
    {
        return Behaviour.SIXTH;
    }

    @AfterEach
    void close()
    {
        ledger.close();
    }

    /** Goes to ten o'clock of a date. */
    protected void on(final String date)
    {
        venue.jumpTo(Instant.parse(date + "T10:00:00Z"));
    }

    protected long aliceBuys(final long shares, final long cents)
    {
        return venue.trade(ALICE, BOB, 1, shares, cents);
    }

    protected long aliceSells(final long shares, final long cents)
    {
        return venue.trade(BOB, ALICE, 1, shares, cents);
    }
}
