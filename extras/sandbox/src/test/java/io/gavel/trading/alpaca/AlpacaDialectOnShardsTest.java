package io.gavel.trading.alpaca;

import io.gavel.trading.OnTwoShards;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OnTwoShards.class)
class AlpacaDialectOnShardsTest extends AlpacaDialectTest
{
}
