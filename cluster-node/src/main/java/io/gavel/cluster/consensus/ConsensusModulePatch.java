package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterClock;
import io.aeron.logbuffer.ControlledFragmentHandler;
import java.lang.invoke.MethodHandles;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.objectweb.asm.Opcodes;

/**
 * Puts Gavel's rules of consensus and a guard of the ingress into Aeron's consensus module, by changing five classes
 * before they are loaded. The module has no setting or port for how it counts a majority, keeps a vote, chooses a
 * candidate, lists a snapshot, and knows who sent a frame.
 *
 * <p>The classes must be the very ones that the change was written for. Another version of Aeron is refused until
 * somebody has looked whether it still needs the change, and whether the change still fits.
 */
public final class ConsensusModulePatch
{
    private static final ThreadLocal<UnaryOperator<ControlledFragmentHandler>> GUARD =
        ThreadLocal.withInitial(UnaryOperator::identity);

    private static boolean isInstalled;

    private ConsensusModulePatch()
    {
    }

    /**
     * Makes sure that the consensus modules of this process have Gavel's rules.
     *
     * @throws IllegalStateException where Aeron is of another version, a change does not find its place, or the
     *                               consensus module was loaded before.
     */
    public static synchronized void install()
    {
        if (isInstalled)
        {
            return;
        }
        final ClassPatch ingress = new ClassPatch("io/aeron/cluster/IngressAdapter", 1_711_745_719L);
        final ClassPatch sessions = new ClassPatch("io/aeron/cluster/SessionManager", 4_015_983_969L);
        final ClassPatch agent = new ClassPatch("io/aeron/cluster/ConsensusModuleAgent", 3_282_589_886L);
        final ClassPatch election = new ClassPatch("io/aeron/cluster/Election", 2_858_924_998L);
        final ClassPatch service = new ClassPatch("io/aeron/cluster/service/ClusteredServiceAgent", 2_924_357_019L);

        guardIngress(ingress);
        stampTermsByTheLogsClock(agent);
        AnnouncedMembers.addTo(agent);
        ProgressPatch.addTo(agent, election, sessions, service);
        MissedLog.addTo(agent, service);
        StoredTermPatch.addTo(agent, election);
        MatchedLog.addTo(agent);
        HeldVote.addTo(election);
        ConfirmationHooks.addTo(agent);
        RepeatedBallots.addTo(election);
        SnapshotListing.addTo(agent);
        PowerCutPatch.addTo(agent, election);

        define(ClusterMember.class, List.of(ingress, sessions, agent, election));
        define(Cluster.class, List.of(service));
        Arrays.stream(PrivateField.values()).forEach(PrivateField::find);
        Arrays.stream(PrivateMethod.values()).forEach(PrivateMethod::find);
        isInstalled = true;
    }

    /** Defines the changed classes in the package of their neighbour. */
    private static void define(final Class<?> neighbour, final List<ClassPatch> patches)
    {
        try
        {
            final MethodHandles.Lookup aeron = MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup());
            for (final ClassPatch patch : patches)
            {
                aeron.defineClass(patch.apply());
            }
        }
        catch (final LinkageError | IllegalAccessException e)
        {
            throw new IllegalStateException("Aeron's consensus module can't be changed, and would lose commits: " +
                "expected that nothing in this process loaded it before the first node is launched", e);
        }
    }

    private static void guardIngress(final ClassPatch ingress)
    {
        ingress.beforeCall("<init>", "ControlledFragmentAssembler",
            (code) -> code.call(ConsensusModulePatch.class, "guarded")).times(2);
    }

    /**
     * Stamps the first entry of a term like every other entry. Aeron converts the time of its timeouts instead, which
     * is earlier while the log is ahead of the leader's clock.
     */
    private static void stampTermsByTheLogsClock(final ClassPatch agent)
    {
        agent.afterCall("appendNewLeadershipTermEvent", "convert",
            (code) -> code.instructions(Opcodes.POP2).fields("clusterClock").call(ClusterClock.class, "time"));
    }

    /** Launches a consensus module on this thread, whose ingress passes through a guard. */
    public static <T> T launchGuarded(final UnaryOperator<ControlledFragmentHandler> guard, final Supplier<T> launch)
    {
        GUARD.set(guard);
        try
        {
            return launch.get();
        }
        finally
        {
            GUARD.remove();
        }
    }

    /** For the changed class alone, while it is constructed. */
    public static ControlledFragmentHandler guarded(final ControlledFragmentHandler module)
    {
        return GUARD.get().apply(module);
    }
}
