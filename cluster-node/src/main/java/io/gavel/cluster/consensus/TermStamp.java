package io.gavel.cluster.consensus;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Stamps the first entry of a term by {@code ClusterClock.time()}, like every other entry. Aeron converts the time of
 * its timeouts instead, which is earlier while the log is ahead of the leader's clock.
 */
final class TermStamp extends MethodVisitor
{
    private static final String CLOCK = "io/aeron/cluster/service/ClusterClock";

    TermStamp(final MethodVisitor method)
    {
        super(Opcodes.ASM9, method);
    }

    @Override
    public void visitMethodInsn(
        final int opcode, final String owner, final String name, final String type, final boolean isInterface)
    {
        super.visitMethodInsn(opcode, owner, name, type, isInterface);
        if ("convert".equals(name))
        {
            visitInsn(Opcodes.POP2);
            ConsensusModulePatch.visitField(this, "clusterClock", "L" + CLOCK + ";");
            super.visitMethodInsn(Opcodes.INVOKEINTERFACE, CLOCK, "time", "()J", true);
        }
    }
}
