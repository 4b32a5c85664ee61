package io.gavel.trading.fix;

/** The same matrices as appendix D of FIX 4.2 has them. */
class OrderStateMatrices42Test extends OrderStateMatricesTest
{
    @Override
    FixVersion version()
    {
        return FixVersion.FIX42;
    }
}
