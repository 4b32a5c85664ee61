package io.gavel.trading.notices;

import io.gavel.trading.OnTwoShards;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OnTwoShards.class)
class FundingNoticesOnShardsTest extends FundingNoticesTest
{
}
