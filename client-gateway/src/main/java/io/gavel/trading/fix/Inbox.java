package io.gavel.trading.fix;

import quickfix.MessageUtils;
import quickfix.field.BeginSeqNo;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.TreeSet;

/** The broker's messages that are read and have to wait, with their bounds. For the link's cycles. */
final class Inbox
{
    static final int BEHIND_GAP_MAX = 2_000;
    // A parsed message takes up to fifty times its length.
    static final int WAITING_BYTES_MAX = 1 << 20;

    private final Transport transport;
    private final Deque<String> held = new ArrayDeque<>();
    // Those that the engine has queued.
    private final NavigableSet<Integer> behindGap = new TreeSet<>();
    private int heldBytes;
    private int behindGapBytes;

    Inbox(final Transport transport)
    {
        this.transport = transport;
    }

    /** The next message, or null. */
    String poll(final boolean holdsLogout) throws IOException
    {
        final String text = held.isEmpty() ? transport.poll() : held.remove();
        if (text != null && holdsLogout && isLogout(text))
        {
            held.addFirst(text);
            return null;
        }
        return text;
    }

    private static boolean isLogout(final String text)
    {
        return text.contains("\00135=5\001");
    }

    /**
     * Reads ahead for a ResendRequest, and gives the first number that it asks for. That is 0 where the broker sends
     * too much else, and empty until either has happened.
     */
    OptionalInt findGap() throws IOException
    {
        for (String text = transport.poll(); text != null; text = transport.poll())
        {
            held.add(text);
            heldBytes += text.length();
            final String first =
                text.contains("\00135=2\001") ? MessageUtils.getStringField(text, BeginSeqNo.FIELD) : null;
            if (first != null && first.matches("\\d{1,9}"))
            {
                return OptionalInt.of(Math.max(1, Integer.parseInt(first)));
            }
            if (held.size() >= BEHIND_GAP_MAX / 2 || heldBytes > WAITING_BYTES_MAX / 2)
            {
                return OptionalInt.of(0);
            }
        }
        return OptionalInt.empty();
    }

    /** Takes out a Logout that was read ahead; null where there is none. */
    String takeLogout()
    {
        return !held.isEmpty() && isLogout(held.getLast()) ? held.removeLast() : null;
    }

    boolean hasGap()
    {
        return !behindGap.isEmpty();
    }

    /** Notes a message that the engine has got. Returns false where too many wait behind a gap. */
    boolean onReceived(final int seqNum, final int length, final int expectedSeqNum)
    {
        if (seqNum >= expectedSeqNum)
        {
            behindGap.add(seqNum);
            behindGapBytes += length;
        }
        if (!behindGap.isEmpty())
        {
            behindGap.headSet(expectedSeqNum).clear();
            behindGapBytes = behindGap.isEmpty() ? 0 : behindGapBytes;
        }
        return behindGap.size() <= BEHIND_GAP_MAX && behindGapBytes <= WAITING_BYTES_MAX;
    }
}
