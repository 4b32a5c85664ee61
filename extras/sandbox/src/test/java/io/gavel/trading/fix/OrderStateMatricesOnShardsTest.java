package io.gavel.trading.fix;

import io.gavel.trading.OnTwoShards;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OnTwoShards.class)
class OrderStateMatricesOnShardsTest extends OrderStateMatricesTest
{
}
