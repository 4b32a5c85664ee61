package io.gavel.trading.binance;

import io.gavel.trading.OnTwoShards;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OnTwoShards.class)
class BinanceOrdersOnShardsTest extends BinanceOrdersTest
{
}
