package io.gavel.cluster.consensus;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Has one method of Aeron call {@link TakingOffice} or {@link LogJoin}, which see to it that elections end. */
final class ProgressPatch extends MethodVisitor
{
    private static final String OFFICE = Type.getInternalName(TakingOffice.class);
    private static final String JOIN = Type.getInternalName(LogJoin.class);

    private final String method;

    /** For a method by its name, such as {@code Election.state} or {@code Service.awaitImage}. */
    ProgressPatch(final String method, final MethodVisitor next)
    {
        super(Opcodes.ASM9, next);
        this.method = method;
    }

    @Override
    public void visitMethodInsn(
        final int opcode, final String owner, final String name, final String type, final boolean isInterface)
    {
        super.visitMethodInsn(opcode, owner, name, type, isInterface);
        switch (method + " " + name)
        {
            case "Election.state setRelease" ->
            {
                visitVarInsn(Opcodes.ALOAD, 0);
                call(OFFICE, "onState", "(Ljava/lang/Object;)V");
            }
            case "Sessions.prepareSessionsForNewTerm connect" -> call(OFFICE, "onSessionConnected", "()V");
            case "Agent.newLogReplication leaderHeartbeatTimeoutNs" -> call(JOIN, "copyTimeoutNs", "(J)J");
            case "Agent.tryJoinLogAsFollower subscription" ->
            {
                visitVarInsn(Opcodes.ALOAD, 1);
                call(JOIN, "onModuleJoins", "(Lio/aeron/Image;)V");
            }
            case "Service.awaitImage idle" ->
            {
                visitVarInsn(Opcodes.ALOAD, 0);
                visitVarInsn(Opcodes.ILOAD, 1);
                call(JOIN, "onServiceWaits", "(Ljava/lang/Object;I)V");
            }
            default ->
            {
                // Any other call stays as it is.
            }
        }
    }

    private void call(final String hooks, final String name, final String type)
    {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, hooks, name, type, false);
    }
}
