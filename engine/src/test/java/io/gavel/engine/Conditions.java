package io.gavel.engine;

import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import java.util.Map;
import java.util.SplittableRandom;

import static io.gavel.engine.GoldenScript.number;

/** What a command may say from behaviour 3 on. Zero is "not given". */
record Conditions(long deadlineNs, boolean isIfTouched, long reusedOrderId, boolean isAmountBeforeFee,
    boolean areFundsRequired, boolean mustStopWait, long accountId, int instrumentId, int side, int postOnly,
    int prevention, int scope, boolean endsIfFilled)
{
    static final int BEHAVIOUR = 3;
    static final Conditions NONE = of(Map.of());

    /** As a script names them. */
    static Conditions of(final Map<String, String> named)
    {
        return new Conditions(number(named, "deadline", 0), named.containsKey("touched"),
            GoldenScript.orderId(named, "reuse"), "before".equals(named.get("fee")), named.containsKey("funds"),
            named.containsKey("wait"), number(named, "account", 0), (int)number(named, "i", 0),
            named.containsKey("side") ? GoldenScript.side(named).value() : 0,
            named.containsKey("post") ? PostOnly.valueOf(named.get("post")).value() : 0,
            named.containsKey("stp") ? SelfTradePrevention.valueOf(named.get("stp")).value() : 0,
            named.containsKey("scope") ? SelfTradeScope.valueOf(named.get("scope")).value() : 0,
            named.containsKey("ends"));
    }

    static Conditions random(final SplittableRandom random, final long nowNs, final long someOrderId)
    {
        return new Conditions(rarely(random, 1) * (nowNs + random.nextInt(-1_000, 4_000)), random.nextBoolean(),
            rarely(random, 1) * someOrderId, random.nextBoolean(), random.nextBoolean(), 1 == rarely(random, 1),
            rarely(random, 9), rarely(random, 5), rarely(random, 3), rarely(random, 4), rarely(random, 5),
            rarely(random, 3), random.nextBoolean());
    }

    private static int rarely(final SplittableRandom random, final int max)
    {
        return 0 == random.nextInt(12) ? 1 + random.nextInt(max) : 0;
    }

    static short flag(final boolean isSet)
    {
        return (short)(isSet ? 1 : 0);
    }
}
