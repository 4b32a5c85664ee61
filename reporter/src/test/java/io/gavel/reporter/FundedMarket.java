package io.gavel.reporter;

import io.gavel.engine.Behaviour;
import io.gavel.engine.ReportedBank;
import io.gavel.engine.ReportedVenue;
import org.junit.jupiter.api.BeforeEach;

/** A bank keeps both assets, and a withdrawal of USD costs 1.50. Makers earn 0.1 %, and takers pay 0.3 %. */
abstract class FundedMarket extends SmallMarket
{
    protected ReportedBank bank;

    @Override
    protected int behaviour()
    {
        return Behaviour.TENTH;
    }

    @BeforeEach
    void addBank()
    {
        venue.setFees(HOUSE, 0, 0);
        bank = new ReportedBank(venue).keep(ReportedVenue.USD, 150).keep(ACME, 0);
        bank.setRebate(1_000, 3_000);
        on("2008-01-03");
    }
}
