package io.gavel.benchmarks.venue;

/**
 * How a step's commands a second are divided among its clients. The light members' orders are part of the whole, so
 * timing them adds nothing to what the venue has to do.
 *
 * @param total   of all clients.
 * @param gateway of those, the orders by REST, and as many by FIX.
 */
record Rates(int total, int gateway)
{
    private static final int LIGHT_MAX = 100;
    private static final int GATEWAY_ORDERS_PER_LIGHT_ONE = 5;

    /** Of each light member. */
    int light()
    {
        return Math.max(1, Math.min(LIGHT_MAX, gateway / GATEWAY_ORDERS_PER_LIGHT_ONE));
    }

    /** Of the load's SDK connections. */
    int sdkLoad()
    {
        return Math.max(1, total - 2 * gateway - light());
    }

    /** Of the load's REST traders, and of its FIX sessions. */
    int gatewayLoad()
    {
        return Math.max(1, gateway - light());
    }

    /** Each kind of client keeps one command a second at least. */
    Rates halved(final int times)
    {
        return new Rates(total >> times, gateway >> times);
    }
}
