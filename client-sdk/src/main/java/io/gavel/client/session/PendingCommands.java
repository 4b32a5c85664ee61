package io.gavel.client.session;

/**
 * The commands that have a clientSeq and no answer yet, in order, and how far they have been sent.
 */
public final class PendingCommands
{
    // By the low bits of the sequence. Invariant: every command's sequence is below baseSeq + ring.length.
    private Command[] ring = new Command[16];
    private int unanswered;
    // Invariant: baseSeq <= sendSeq <= nextSeq, and baseSeq is unanswered unless it equals nextSeq.
    private long baseSeq;
    private long sendSeq;
    private long nextSeq;

    /** Whether {@link #start(long)} was called. */
    boolean isStarted()
    {
        return nextSeq != 0;
    }

    /** Begins with this sequence. */
    public void start(final long firstSeq)
    {
        baseSeq = firstSeq;
        sendSeq = firstSeq;
        nextSeq = firstSeq;
    }

    /** The oldest that has no answer; {@link #nextSeq()} where there is none. */
    long baseSeq()
    {
        return baseSeq;
    }

    /** What the next command will get. */
    long nextSeq()
    {
        return nextSeq;
    }

    /** From the oldest without an answer to the newest. */
    public int size()
    {
        return (int)(nextSeq - baseSeq);
    }

    /** How many have no answer. */
    int countUnanswered()
    {
        return unanswered;
    }

    /** Whether everything has been sent. */
    boolean isAllSent()
    {
        return sendSeq == nextSeq;
    }

    /** Whether anything was sent that has no answer. */
    boolean isAnyInFlight()
    {
        return sendSeq != baseSeq;
    }

    /** The next to be sent, once those before it are; skips what was answered. */
    long sendSeq()
    {
        while (sendSeq != nextSeq && get(sendSeq) == null)
        {
            sendSeq++;
        }
        return sendSeq;
    }

    /** {@link #sendSeq()} was sent. */
    public void sent()
    {
        sendSeq++;
    }

    /** Everything without an answer is to be sent again. */
    public void resend()
    {
        sendSeq = baseSeq;
    }

    /** Gives a command the next sequence. */
    public void add(final Command command)
    {
        while (nextSeq - baseSeq >= ring.length)
        {
            grow();
        }
        put(nextSeq, command);
        nextSeq++;
    }

    private void grow()
    {
        final Command[] larger = new Command[2 * ring.length];
        for (long seq = baseSeq; seq < baseSeq + ring.length; seq++)
        {
            larger[(int)seq & larger.length - 1] = get(seq);
        }
        ring = larger;
    }

    private void put(final long seq, final Command command)
    {
        ring[(int)seq & ring.length - 1] = command;
        unanswered++;
    }

    private Command take(final long seq)
    {
        final Command command = get(seq);
        if (command != null)
        {
            ring[(int)seq & ring.length - 1] = null;
            unanswered--;
        }
        return command;
    }

    /** Leaves out sequences whose commands were answered before. */
    void skipTo(final long seq)
    {
        nextSeq = Math.max(nextSeq, seq);
    }

    /** Takes out the newest command; null where it was answered. */
    Command removeNewest()
    {
        nextSeq--;
        final Command command = take(nextSeq);
        sendSeq = Math.min(sendSeq, nextSeq);
        baseSeq = Math.min(baseSeq, nextSeq);
        return command;
    }

    /** The command; null where there is none without an answer. */
    public Command get(final long seq)
    {
        return seq >= baseSeq && seq - baseSeq < ring.length ? ring[(int)seq & ring.length - 1] : null;
    }

    /** Takes an answered command out; null where there is none without an answer. */
    public Command remove(final long seq)
    {
        final Command command = take(seq);
        advance();
        return command;
    }

    /** Takes out a command whose sequence was not used up: those after it move down by one. */
    void withdraw(final long seq)
    {
        take(seq);
        for (long at = seq + 1; at < nextSeq; at++)
        {
            final Command moved = take(at);
            if (moved != null)
            {
                put(at - 1, moved);
            }
        }
        nextSeq--;
        sendSeq = Math.min(sendSeq, seq);
        advance();
    }

    /** Passes over the oldest sequences that have no command. */
    void advance()
    {
        while (baseSeq != nextSeq && get(baseSeq) == null)
        {
            baseSeq++;
        }
        sendSeq = Math.max(sendSeq, baseSeq);
    }
}
