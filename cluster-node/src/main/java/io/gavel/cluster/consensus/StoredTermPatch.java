package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Has one method of Aeron's consensus module call {@link StoredTermHooks}. */
final class StoredTermPatch extends MethodVisitor
{
    private static final String HOOKS = StoredTermHooks.class.getName().replace('.', '/');

    private final String method;

    private StoredTermPatch(final String method, final MethodVisitor next)
    {
        super(Opcodes.ASM9, next);
        this.method = method;
    }

    /** For a method by its name, such as {@code Election.state} or {@code Agent.onAppendPosition}. */
    static MethodVisitor of(final String method, final MethodVisitor next)
    {
        return new StoredTermPatch(method, next);
    }

    @Override
    public void visitCode()
    {
        super.visitCode();
        if ("Election.onNewLeadershipTerm".equals(method))
        {
            call("mayTakeAnnouncement", "(Ljava/lang/Object;JJJJJJ)Z", 0, 1, 5, 9, 11, 13, 19);
            ifFalse(Opcodes.RETURN);
        }
        else if ("Election.onCommitPosition".equals(method))
        {
            call("mayTakeCommit", "(Ljava/lang/Object;JJI)Z", 0, 1, 3, 5);
            ifFalse(Opcodes.RETURN);
        }
        else if ("Election.followerReplay".equals(method))
        {
            call("mayReplay", "(Ljava/lang/Object;J)Z", 0, 1);
            ifFalse(Opcodes.ICONST_0, Opcodes.IRETURN);
        }
    }

    @Override
    public void visitFieldInsn(final int opcode, final String owner, final String name, final String type)
    {
        // A follower that copies older terms has not stored its leader's. So it reports its position in no term, and
        // does not wait for a commit that it can't help to bring about.
        switch (method + " " + name)
        {
            case "Election.publishFollowerReplicationPosition leadershipTermId" -> readInstead(Aeron.NULL_VALUE);
            case "Election.followerLogReplication notifiedCommitPosition" -> readInstead(Long.MAX_VALUE);
            default -> super.visitFieldInsn(opcode, owner, name, type);
        }
    }

    @Override
    public void visitMethodInsn(
        final int opcode, final String owner, final String name, final String type, final boolean isInterface)
    {
        if ("io/aeron/cluster/ConsensusPublisher".equals(owner) && "newLeadershipTerm".equals(name))
        {
            call(name, type.replace("(", "(Ljava/lang/Object;"));
            return;
        }
        super.visitMethodInsn(opcode, owner, name, type, isInterface);
        switch (method + " " + name)
        {
            case "Election.state setRelease" -> call("onState", "(Ljava/lang/Object;)V", 0);
            case "Election.leaderLogReplication publishNewLeadershipTermOnInterval" ->
                call("onAnnounced", "(Ljava/lang/Object;)V", 0);
            case "Election.onCanvassPosition updateMemberLogPosition",
                "Agent.onCanvassPosition updateMemberLogPosition" -> call("onCanvass", "(JII)V", 1, 7, 8);
            case "Election.onAppendPosition updateMemberLogPosition" -> call("onReportInElection", "(JII)V", 1, 5, 6);
            case "Agent.onAppendPosition updateMemberLogPosition" -> call("onReport", "(JI)V", 1, 5);
            default ->
            {
                // Any other call stays as it is.
            }
        }
    }

    /** Calls a hook with parameters of the changed method, by their slots: 0 is {@code this}, and a long takes two. */
    private void call(final String hook, final String type, final int... slots)
    {
        final Type[] parameters = Type.getArgumentTypes(type);
        for (int i = 0; i < slots.length; i++)
        {
            visitVarInsn(parameters[i].getOpcode(Opcodes.ILOAD), slots[i]);
        }
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, type, false);
    }

    private void ifFalse(final int... instructions)
    {
        final Label goOn = new Label();
        visitJumpInsn(Opcodes.IFNE, goOn);
        for (final int instruction : instructions)
        {
            visitInsn(instruction);
        }
        visitLabel(goOn);
        visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    }

    private void readInstead(final long value)
    {
        visitInsn(Opcodes.POP);
        visitLdcInsn(value);
    }
}
