package io.gavel.cluster.logon;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;

/**
 * Joins the fragments of the ingress, up to the longest message that Aeron lets a sender send: an eighth of the
 * stream's term. Aeron's own assembler believes the length of a frame, and joins fragments until the heap is full.
 */
final class BoundedAssembler extends ControlledFragmentAssembler
{
    private final Int2IntHashMap joinedByStream = new Int2IntHashMap(-1);
    private final Runnable onRefused;

    BoundedAssembler(final ControlledFragmentHandler handler, final Runnable onRefused)
    {
        super(handler);
        this.onRefused = onRefused;
    }

    @Override
    public Action onFragment(final DirectBuffer term, final int offset, final int length, final Header header)
    {
        final byte flags = header.flags();
        final int joined =
            0 != (flags & FrameDescriptor.BEGIN_FRAG_FLAG) ? 0 : Math.max(0, joinedByStream.get(header.sessionId()));
        if (length < 0 || length > term.capacity() - offset ||
            length > FrameDescriptor.computeMaxMessageLength(term.capacity()) - joined)
        {
            freeSessionBuffer(header.sessionId());
            onRefused.run();
            return Action.CONTINUE;
        }
        // A last fragment may be handed in again, so it is not added.
        if (0 == (flags & FrameDescriptor.END_FRAG_FLAG))
        {
            joinedByStream.put(header.sessionId(), joined + length);
        }
        return super.onFragment(term, offset, length, header);
    }

    @Override
    public boolean freeSessionBuffer(final int sessionId)
    {
        joinedByStream.remove(sessionId);
        return super.freeSessionBuffer(sessionId);
    }

    @Override
    public void clear()
    {
        joinedByStream.clear();
        super.clear();
    }
}
