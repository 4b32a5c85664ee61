package io.gavel.cluster.consensus;

import io.aeron.cluster.ConsensusModule;
import io.gavel.venue.Members;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/**
 * Has a consensus module tell clients where its members are now. By itself it would name the addresses that it was
 * started with, and send clients to a host that has been replaced.
 */
public final class AnnouncedMembers
{
    private static final Map<ConsensusModule.Context, AnnouncedMembers> BY_MODULE =
        Collections.synchronizedMap(new WeakHashMap<>());

    private final Supplier<Members> now;
    // These belong to the consensus module's thread.
    private Members announced;
    private String endpoints;

    private AnnouncedMembers(final Supplier<Members> now)
    {
        this.now = now;
    }

    /** Before the module's launch. The supplier must not refer to the module, which would then never be freed. */
    public static void install(final ConsensusModule.Context module, final Supplier<Members> now)
    {
        BY_MODULE.put(module, new AnnouncedMembers(now));
    }

    /** For the changed class alone, wherever it reads the endpoints that it was started with. */
    public static String ingressEndpoints(final String atStart, final ConsensusModule.Context module)
    {
        final AnnouncedMembers members = BY_MODULE.get(module);

        return null == members ? atStart : members.ingressEndpoints();
    }

    private String ingressEndpoints()
    {
        final Members members = now.get();
        if (members != announced)
        {
            announced = members;
            endpoints = members.ingressEndpoints();
        }

        return endpoints;
    }

    /** Passes each read of the agent's field {@code ingressEndpoints} through the method of that name. */
    static void addTo(final ClassPatch agent)
    {
        for (final String method : List.of("onSessionConnect", "slowTickWork"))
        {
            agent.afterRead(method, "ingressEndpoints",
                (code) -> code.fields("ctx").call(AnnouncedMembers.class, "ingressEndpoints"));
        }
    }
}
