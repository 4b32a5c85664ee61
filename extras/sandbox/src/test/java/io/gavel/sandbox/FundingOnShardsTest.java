package io.gavel.sandbox;

class FundingOnShardsTest extends FundingTest
{
    @Override
    Sandbox start()
    {
        return Sandbox.startWithShards(Sandbox.START, 0, 2);
    }
}
