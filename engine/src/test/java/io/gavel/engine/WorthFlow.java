package io.gavel.engine;

import io.gavel.engine.risk.WorthLimits;
import io.gavel.engine.risk.WorthRow;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.Feature;

import java.util.Map;

import static io.gavel.engine.RandomFlow.OPERATOR;

/** Sets worth limits. A new one is wide, and is later lowered to about its use, so that orders meet it. */
final class WorthFlow
{
    // About the worth of an order, by quote asset.
    private static final long[] ORDER_MINOR = {300_000, 2_000_000_000_000_000L, 20_000};

    private final RandomFlow flow;
    // On the day of the activation, trades count twice if the tick or lot had changed before it.
    private int lastOldDay;

    WorthFlow(final RandomFlow flow)
    {
        this.flow = flow;
    }

    void step()
    {
        final Venue venue = flow.exchange.venue();
        lastOldDay = venue.behaviour().has(Feature.WORTH_LIMITS) ? lastOldDay : venue.day();
        if (venue.day() == lastOldDay || dice(15) > 0)
        {
            return;
        }
        if (0 == dice(10))
        {
            send(dice(RandomFlow.PARTICIPANTS), "WorthLimitQuery", Map.of("participantId", "" + (dice(7) - 2),
                "cursor", "" + (0 == dice(2) ? flow.random.nextLong() : (long)dice(2) << Integer.SIZE)));
            return;
        }
        final WorthLimits limits = venue.worthLimits(0 == dice(2) ? Scope.ACCOUNT : Scope.PARTICIPANT);
        final int ownerId = 0 == dice(20) ? dice(14) : 1 + dice(3);
        final int assetId = 0 == dice(2) ? 1 : 1 + dice(3);
        final WorthType type = WorthType.values()[dice(2)];
        final WorthRow old = limits.table.worth(ownerId, assetId, type);
        final long value = 0 == dice(30) ? flow.random.nextLong() : null == old ? WorthLimits.VALUE_MAX :
            0 == dice(3) ? -1 : limits.usedMinor(old) + ORDER_MINOR[assetId - 1] / 10 * (dice(30) - 2);
        send(OPERATOR, "SetWorthLimit", Map.of("scope", limits.scope.name(), "ownerId", "" + ownerId,
            "assetId", "" + assetId, "worthType", type.name(), "valueMinor", "" + value));
    }

    private void send(final int sender, final String name, final Map<String, String> fields)
    {
        flow.send(sender, SchemaMessage.named(name).encode(flow.encoder, flow.seq(sender), fields));
    }

    private int dice(final int sides)
    {
        return flow.random.nextInt(sides);
    }
}
