package io.gavel.cluster.logon;

/**
 * What a session over shared memory may take of the node's buffers: as much as one over UDP.
 *
 * @param ingressTermLengthMax bytes; a logon on a stream with longer terms is refused.
 * @param egressTermLength     bytes, whatever the client asks for.
 */
public record IpcLimits(int ingressTermLengthMax, int egressTermLength)
{
    static final IpcLimits NO_SESSIONS = new IpcLimits(0, 0);
}
