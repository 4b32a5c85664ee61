package io.gavel.cluster.consensus;

import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Has one method of Aeron's election or of its consensus agent call {@link PowerCutHooks}. */
final class PowerCutPatch extends MethodVisitor
{
    private static final String HOOKS = PowerCutHooks.class.getName().replace('.', '/');
    private static final String MEMBERS = "[Lio/aeron/cluster/ClusterMember;";
    // The last parameters of onCanvassPosition and of onRequestVote, which follow three longs.
    private static final int MEMBER_ID = 7;
    private static final int PROTOCOL_VERSION = 8;
    // The second parameter of those two, and of truncateLogEntry(long, long).
    private static final int LOG_POSITION = 3;

    private final String method;

    /** For a method by its name, such as {@code Election.onRequestVote} or {@code Agent.slowTickWork}. */
    PowerCutPatch(final String method, final MethodVisitor next)
    {
        super(Opcodes.ASM9, next);
        this.method = method;
    }

    @Override
    public void visitCode()
    {
        super.visitCode();
        if ("Election.onCanvassPosition".equals(method))
        {
            noteOtherLog();
            visitVarInsn(Opcodes.ILOAD, MEMBER_ID);
            visitVarInsn(Opcodes.ILOAD, PROTOCOL_VERSION);
            call("onCanvass", "(II)V");
        }
        else if ("Election.onRequestVote".equals(method))
        {
            noteOtherLog();
            returnUnlessMayVote();
        }
        else if ("Agent.truncateLogEntry".equals(method))
        {
            visitVarInsn(Opcodes.LLOAD, LOG_POSITION);
            call("beforeTruncation", "(J)V");
        }
        else if ("Agent.slowTickWork".equals(method))
        {
            call("onTick", "()V");
        }
    }

    private void noteOtherLog()
    {
        visitVarInsn(Opcodes.LLOAD, LOG_POSITION);
        call("onOtherLog", "(J)V");
    }

    private void returnUnlessMayVote()
    {
        final Label vote = new Label();
        visitVarInsn(Opcodes.ILOAD, PROTOCOL_VERSION);
        call("mayVote", "(I)Z");
        visitJumpInsn(Opcodes.IFNE, vote);
        visitInsn(Opcodes.RETURN);
        visitLabel(vote);
        visitFrame(Opcodes.F_SAME, 0, null, 0, null);
    }

    @Override
    public void visitMethodInsn(
        final int opcode, final String owner, final String name, final String type, final boolean isInterface)
    {
        final String site = method + " " + name;
        if ("Election.publishCanvassPosition canvassPosition".equals(site) ||
            "Election.candidateBallot requestVote".equals(site))
        {
            call(name, type.replace("(", "(Ljava/lang/Object;"));
            return;
        }
        super.visitMethodInsn(opcode, owner, name, type, isInterface);
        switch (site)
        {
            case "Election.canvass isUnanimousCandidate", "Election.canvass isQuorumCandidate" ->
                callWithMembers("mayStand", "(Z" + MEMBERS + ")Z");
            case "Election.nominate becomeCandidate" -> callWithMembers("onOwnBallot", "(" + MEMBERS + ")V");
            case "Election.candidateBallot isUnanimousLeader", "Election.candidateBallot isQuorumLeader" ->
                call("mayLead", "(Z)Z");
            case "Agent.appendNewLeadershipTermEvent appVersion" -> call("termAppVersion", "(I)I");
            case "Agent.truncateLogEntry disconnect" -> call("afterTruncation", "()V");
            default ->
            {
                // Any other call stays as it is.
            }
        }
    }

    private void callWithMembers(final String name, final String type)
    {
        visitVarInsn(Opcodes.ALOAD, 0);
        visitFieldInsn(Opcodes.GETFIELD, HeldVote.ELECTION, "clusterMembers", MEMBERS);
        call(name, type);
    }

    private void call(final String name, final String type)
    {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, type, false);
    }
}
