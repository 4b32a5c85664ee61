package io.gavel.trading.fix;

import org.junit.jupiter.api.Tag;

/** The same matrices as appendix D of FIX 4.2 has them. */
@Tag("long")
class OrderStateMatrices42Test extends OrderStateMatricesTest
{
    @Override
    FixVersion version()
    {
        return FixVersion.FIX42;
    }
}
