package io.gavel.chaos.fault.election;

import io.aeron.cluster.ElectionState;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Instant;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The Java agent that connects a node's election to its {@link ElectionTrap}, and writes each state into the node's
 * log. It changes Aeron's class after the node's own patches have. The public methods are for the JVM and that class.
 */
public final class ElectionAgent implements ClassFileTransformer
{
    private static final String ELECTION = "io/aeron/cluster/Election";
    private static final String STATE = "Lio/aeron/cluster/ElectionState;";
    private static final String HOOKS = Type.getInternalName(ElectionAgent.class);

    private static ElectionTrap trap;
    private static ElectionState lastState;

    private ElectionAgent()
    {
    }

    /** Before the node's main method. */
    public static void premain(final String trapFile, final Instrumentation instrumentation)
    {
        trap = new ElectionTrap(Path.of(trapFile));
        instrumentation.addTransformer(new ElectionAgent());
    }

    /** After the election was made, or has set its state. */
    public static void onState(final ElectionState state, final long candidateTermId, final long termId,
        final long logTermId, final long logPosition, final long appendPosition)
    {
        if (state != lastState)
        {
            lastState = state;
            System.out.println(Instant.now() + " election: " + state + " candidateTerm=" + candidateTermId + " term=" +
                termId + " logTerm=" + logTermId + " executed=" + logPosition + " appended=" + appendPosition);
            trap.onState(state);
        }
    }

    /** Before each step of the election, and each message to it. */
    public static boolean isHeld()
    {
        return trap.isHeld();
    }

    /** Before the log's tail is cut off. */
    public static void onTruncation(final long commitPosition, final long newPosition)
    {
        if (newPosition < commitPosition)
        {
            trap.onExecutedEntriesCut();
        }
    }

    @Override
    public byte[] transform(final ClassLoader loader, final String className, final Class<?> redefined,
        final ProtectionDomain domain, final byte[] bytes)
    {
        if (!ELECTION.equals(className))
        {
            return null;
        }
        final ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(bytes).accept(new ClassVisitor(Opcodes.ASM9, writer)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String signature, final String[] thrown)
            {
                final MethodVisitor method = super.visitMethod(access, name, type, signature, thrown);
                return switch (name)
                {
                    case "<init>", "state" -> new ReportState(method);
                    case "onTruncateLogEntry" -> new ReportTruncation(method);
                    case "doWork", "onCanvassPosition", "onRequestVote", "onVote", "onNewLeadershipTerm",
                        "onAppendPosition", "onCommitPosition" -> new SkipWhileHeld(method, Type.getReturnType(type));
                    default -> method;
                };
            }
        }, 0);
        return writer.toByteArray();
    }

    private static final class ReportState extends MethodVisitor
    {
        ReportState(final MethodVisitor method)
        {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitInsn(final int opcode)
        {
            if (opcode == Opcodes.RETURN)
            {
                load("state", STATE);
                List.of("candidateTermId", "leadershipTermId", "logLeadershipTermId", "logPosition", "appendPosition")
                    .forEach(field -> load(field, "J"));
                visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "onState", "(" + STATE + "JJJJJ)V", false);
            }
            super.visitInsn(opcode);
        }

        private void load(final String field, final String type)
        {
            visitVarInsn(Opcodes.ALOAD, 0);
            visitFieldInsn(Opcodes.GETFIELD, ELECTION, field, type);
        }
    }

    private static final class ReportTruncation extends MethodVisitor
    {
        // Parameters of onTruncateLogEntry.
        private static final int COMMIT_POSITION = 9;
        private static final int NEW_POSITION = 17;

        ReportTruncation(final MethodVisitor method)
        {
            super(Opcodes.ASM9, method);
        }

        @Override
        public void visitCode()
        {
            super.visitCode();
            visitVarInsn(Opcodes.LLOAD, COMMIT_POSITION);
            visitVarInsn(Opcodes.LLOAD, NEW_POSITION);
            visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "onTruncation", "(JJ)V", false);
        }
    }

    private static final class SkipWhileHeld extends MethodVisitor
    {
        private final Type result;

        SkipWhileHeld(final MethodVisitor method, final Type result)
        {
            super(Opcodes.ASM9, method);
            this.result = result;
        }

        @Override
        public void visitCode()
        {
            super.visitCode();
            final Label free = new Label();
            visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "isHeld", "()Z", false);
            visitJumpInsn(Opcodes.IFEQ, free);
            if (Type.INT_TYPE.equals(result))
            {
                visitInsn(Opcodes.ICONST_0);
            }
            visitInsn(result.getOpcode(Opcodes.IRETURN));
            visitLabel(free);
            visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        }
    }
}
