package io.gavel.ops.console;

import io.gavel.trading.OnTwoShards;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("long")
@ExtendWith(OnTwoShards.class)
class ForgottenPaymentsOnShardsTest extends ForgottenPaymentsTest
{
}
