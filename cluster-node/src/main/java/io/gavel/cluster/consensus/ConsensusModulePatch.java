package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.ControlledFragmentHandler;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Puts {@link MatchedLog}, {@link HeldVote}, {@link DoubtedLogs}, {@link SnapshotListing} and a guard of the ingress
 * into Aeron's consensus module, by changing five classes before they are loaded. The module has no setting or port
 * for how it counts a majority, keeps a vote, chooses a candidate, lists a snapshot, and knows who sent a frame.
 * {@link AnnouncedMembers}, {@link StoredTermHooks} and {@link ProgressPatch} go in the same way.
 *
 * <p>The classes must be the very ones that the change was written for. Another version of Aeron is refused until
 * somebody has looked whether it still needs the change, and whether the change still fits.
 */
public final class ConsensusModulePatch
{
    private static final String AGENT = "io/aeron/cluster/ConsensusModuleAgent";
    private static final String AGENT_VERSION = "1.51.0";
    private static final long AGENT_CRC32 = 3_282_589_886L;
    private static final long ELECTION_CRC32 = 2_858_924_998L;
    private static final String RULE = MatchedLog.class.getName().replace('.', '/');
    private static final String RECORDING_LOG = "Lio/aeron/cluster/RecordingLog;";
    // The parameter flags of onAppendPosition(long, long, int, short).
    private static final int FLAGS = 6;
    // The local variable of updateLeaderPosition(long) that has the leader's recorded position.
    private static final int APPEND_POSITION = 3;
    private static final String MEMBER = "io/aeron/cluster/ClusterMember";

    private static final String SESSIONS = "io/aeron/cluster/SessionManager";
    private static final long SESSIONS_CRC32 = 4_015_983_969L;

    private static final String SERVICE = "io/aeron/cluster/service/ClusteredServiceAgent";
    private static final long SERVICE_CRC32 = 2_924_357_019L;

    private static final String INGRESS = "io/aeron/cluster/IngressAdapter";
    private static final long INGRESS_CRC32 = 1_711_745_719L;
    private static final String HANDLER = "Lio/aeron/logbuffer/ControlledFragmentHandler;";
    private static final ThreadLocal<UnaryOperator<ControlledFragmentHandler>> GUARD =
        ThreadLocal.withInitial(UnaryOperator::identity);

    private static boolean isInstalled;

    private ConsensusModulePatch()
    {
    }

    /**
     * Makes sure that the consensus modules of this process count by {@link MatchedLog} and vote by {@link HeldVote}.
     *
     * @throws IllegalStateException where Aeron is of another version, or its consensus module was loaded before.
     */
    public static synchronized void install()
    {
        if (!isInstalled)
        {
            try
            {
                final MethodHandles.Lookup aeron =
                    MethodHandles.privateLookupIn(ClusterMember.class, MethodHandles.lookup());
                aeron.defineClass(patched(read(INGRESS, INGRESS_CRC32), (name, method) -> new GuardIngress(method)));
                aeron.defineClass(patched(
                    read(SESSIONS, SESSIONS_CRC32), (name, method) -> new ProgressPatch("Sessions." + name, method)));
                aeron.defineClass(patched(read(AGENT, AGENT_CRC32), ConsensusModulePatch::patchedAgent));
                aeron.defineClass(
                    patched(read(HeldVote.ELECTION, ELECTION_CRC32), ConsensusModulePatch::patchedElection));
                MethodHandles.privateLookupIn(Cluster.class, MethodHandles.lookup()).defineClass(patched(
                    read(SERVICE, SERVICE_CRC32), (name, method) -> new ProgressPatch("Service." + name, method)));
            }
            catch (final LinkageError | IllegalAccessException e)
            {
                throw new IllegalStateException("Aeron's consensus module can't be changed, and would lose commits: " +
                    "expected that nothing in this process loaded it before the first node is launched", e);
            }
            isInstalled = true;
        }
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

    private static byte[] read(final String name, final long expected)
    {
        try (InputStream in = ClusterMember.class.getResourceAsStream("/" + name + ".class"))
        {
            final byte[] bytes = in.readAllBytes();
            final CRC32 crc32 = new CRC32();
            crc32.update(bytes);
            if (expected != crc32.getValue())
            {
                throw new IllegalStateException("expected the consensus module of Aeron " + AGENT_VERSION +
                    " (" + name + ", CRC-32 " + expected + "), found another (CRC-32 " + crc32.getValue() +
                    "): use that version of aeron-cluster, or check that the change of " +
                    ConsensusModulePatch.class.getName() + " fits this one");
            }
            return bytes;
        }
        catch (final IOException e)
        {
            throw new IllegalStateException("Aeron's consensus module can't be read", e);
        }
    }

    private static byte[] patched(final byte[] original, final BiFunction<String, MethodVisitor, MethodVisitor> patch)
    {
        final ClassReader reader = new ClassReader(original);
        final ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new ClassVisitor(Opcodes.ASM9, writer)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String signature, final String[] thrown)
            {
                return patch.apply(name, super.visitMethod(access, name, type, signature, thrown));
            }
        }, 0);
        return writer.toByteArray();
    }

    private static MethodVisitor patchedAgent(final String name, final MethodVisitor original)
    {
        final MethodVisitor method = StoredTermPatch.of(
            "Agent." + name, new ProgressPatch("Agent." + name, new AnnouncedMembers.ReadEndpoints(original)));

        return new PowerCutPatch("Agent." + name, switch (name)
        {
            case "quorumPositionBoundedByLeaderLog" -> new CountMatchedLogs(method);
            case "updateLeaderPosition" -> new CountOwnLogAtOnce(method);
            case "onAppendPosition" -> new CountFollowersThatCatchUp(method);
            case "appendNewLeadershipTermEvent" -> new TermStamp(method);
            case "takeSnapshot" -> new SnapshotListing.HoldEntries(method);
            case "slowTickWork" -> new SnapshotListing.ListEntries(method);
            default -> method;
        });
    }

    private static MethodVisitor patchedElection(final String name, final MethodVisitor original)
    {
        final MethodVisitor method =
            StoredTermPatch.of("Election." + name, new ProgressPatch("Election." + name, original));

        return new PowerCutPatch("Election." + name, switch (name)
        {
            case "onRequestVote" -> new HeldVote.StepDown(method);
            case "onNewLeadershipTerm" -> new HeldVote.FollowNoOlderTerm(method);
            default -> method;
        });
    }

    /** Passes the handler of each fragment assembler through {@link #guarded}. */
    private static final class GuardIngress extends MethodVisitor
    {
        GuardIngress(final MethodVisitor method)
        {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            if ("io/aeron/ControlledFragmentAssembler".equals(owner) && "<init>".equals(name))
            {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, ConsensusModulePatch.class.getName().replace('.', '/'),
                    "guarded", "(" + HANDLER + ")" + HANDLER, false);
            }
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }
    }

    /** Has {@link MatchedLog#quorumPosition} called in the place of {@link ClusterMember#quorumPosition}. */
    private static final class CountMatchedLogs extends MethodVisitor
    {
        CountMatchedLogs(final MethodVisitor method)
        {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            if ("quorumPosition".equals(name))
            {
                visitField(this, "recordingLog", RECORDING_LOG);
                visitField(this, "memberId", "I");
                super.visitMethodInsn(opcode, RULE, name, type.replace(")", RECORDING_LOG + "I)"), false);
            }
            else
            {
                super.visitMethodInsn(opcode, owner, name, type, isInterface);
            }
        }
    }

    /**
     * Notes how far the leader's own log is recorded before the majority is counted. Aeron notes it afterwards and
     * reports no work, so a leader that sleeps between its cycles would commit only when it next wakes.
     */
    private static final class CountOwnLogAtOnce extends MethodVisitor
    {
        CountOwnLogAtOnce(final MethodVisitor method)
        {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            if ("quorumPositionBoundedByLeaderLog".equals(name))
            {
                visitField(this, "thisMember", "L" + MEMBER + ";");
                visitVarInsn(Opcodes.LLOAD, APPEND_POSITION);
                super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, MEMBER, "logPosition", "(J)L" + MEMBER + ";", false);
                visitInsn(Opcodes.POP);
            }
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }
    }

    /** Passes the term of a report through {@link MatchedLog#followedTermId} before it is kept. */
    private static final class CountFollowersThatCatchUp extends MethodVisitor
    {
        CountFollowersThatCatchUp(final MethodVisitor method)
        {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            if ("updateMemberLogPosition".equals(name))
            {
                // On the stack lie the term and, above it, the position.
                swapLongs();
                visitVarInsn(Opcodes.ILOAD, FLAGS);
                visitField(this, "leadershipTermId", "J");
                visitField(this, "recordingLog", RECORDING_LOG);
                super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, RULE, "followedTermId", "(JSJ" + RECORDING_LOG + ")J", false);
                swapLongs();
            }
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }

        private void swapLongs()
        {
            visitInsn(Opcodes.DUP2_X2);
            visitInsn(Opcodes.POP2);
        }
    }

    static void visitField(final MethodVisitor method, final String name, final String type)
    {
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitFieldInsn(Opcodes.GETFIELD, AGENT, name, type);
    }
}
