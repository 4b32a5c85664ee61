package io.gavel.sandbox;

import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;

/** The API keys of a sandbox. A name has the same ones in every sandbox, so they are no secret. */
final class Keys
{
    static final MasterKey MASTER_KEY = new MasterKey("the keys of a sandbox are no secret");

    private Keys()
    {
    }

    /** A participant's key, which the venue gets if it lacks it. */
    static NewKey obtain(
        final Sandbox sandbox, final String name, final int participantId, final boolean mayWithdraw)
    {
        final NewKey made =
            NewKey.guessable(mayWithdraw ? name + " withdraws" : name, MASTER_KEY.sealingKey(), participantId);
        final NewKey key = mayWithdraw ? made.withdrawing() : made;
        final boolean isThere;
        synchronized (sandbox.engine)
        {
            isThere = sandbox.engine.venue().participants().apiKeys().get(key.key().keyId()) != null;
        }
        if (!isThere)
        {
            Setup.done("add a key for " + name, sandbox.operatorClient().addApiKey(key.key()));
        }
        return key;
    }
}
