package io.gavel.trading;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("long")
@ExtendWith(OnTwoShards.class)
class PagingOnShardsTest extends PagingTest
{
}
