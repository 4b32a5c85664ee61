package io.gavel.monitoring;

import java.util.List;

/** A server as a {@link MonitorServer} sees it. Any thread may ask, and no answer holds the server's work up. */
public interface Monitored
{
    /** Whether it can do its work now, all of it. Operators are alerted while it cannot. */
    boolean isReady();

    /**
     * What keeps it from doing all of its work now, as clauses such as "the disk of data/fix is full". Anybody who
     * reaches the port may read them.
     */
    default List<String> problems()
    {
        return isReady() ? List.of() : List.of("it is not ready, and its log says why");
    }

    /** What will need a person, though it does all of its work now. */
    default List<String> warnings()
    {
        return List.of();
    }

    /** Whether a load balancer should send it clients. That may hold while a part of its work has to wait. */
    default boolean takesClients()
    {
        return isReady();
    }

    /** False where only a restart helps. A venue that is out of reach is no such case. */
    default boolean isLive()
    {
        return true;
    }

    /** Names its figures. Called once, at the first scrape. */
    void register(Meters meters);
}
