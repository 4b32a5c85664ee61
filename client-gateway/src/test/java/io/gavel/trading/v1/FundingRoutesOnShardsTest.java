package io.gavel.trading.v1;

import io.gavel.trading.OnTwoShards;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("long")
@ExtendWith(OnTwoShards.class)
class FundingRoutesOnShardsTest extends FundingRoutesTest
{
}
