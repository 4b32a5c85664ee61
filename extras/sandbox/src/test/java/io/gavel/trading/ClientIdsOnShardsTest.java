package io.gavel.trading;

import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OnTwoShards.class)
class ClientIdsOnShardsTest extends ClientIdsTest
{
}
