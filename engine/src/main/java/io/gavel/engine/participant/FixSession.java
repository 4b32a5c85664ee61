package io.gavel.engine.participant;

import io.gavel.venue.FixWire;
import org.agrona.DirectBuffer;

/**
 * What the venue keeps of a FIX session. It reads neither the definition nor the journal. A cluster that has only seen
 * the session's commands, as a further shard has, knows only its key and its owner.
 */
public final class FixSession
{
    static final byte[] NO_BYTES = {};

    /** The highest that this cluster has seen; 0 before the first logon. */
    public long owner;

    private final long key;
    private String compId;
    private int participantId;
    private byte[] definition = NO_BYTES;
    private byte[] journal = NO_BYTES;
    private int journalLength;

    FixSession(final long key)
    {
        this.key = key;
    }

    public long key()
    {
        return key;
    }

    /** Whether it was ever defined here. Only then does it have a CompID, a participant and a journal. */
    public boolean isNamed()
    {
        return null != compId;
    }

    public String compId()
    {
        return compId;
    }

    public int participantId()
    {
        return participantId;
    }

    /** To read only. Empty once it is removed. */
    public byte[] definition()
    {
        return definition;
    }

    /** To read only, up to {@link #journalLength()}. */
    public byte[] journal()
    {
        return journal;
    }

    public int journalLength()
    {
        return journalLength;
    }

    /** Replaces the journal. That takes no memory, so it works in a full venue. */
    public void save(final DirectBuffer buffer, final int offset, final int length)
    {
        buffer.getBytes(offset, journal, 0, length);
        journalLength = length;
    }

    void define(final String name, final int ofParticipantId, final byte[] bytes)
    {
        journal = isNamed() ? journal : new byte[FixWire.JOURNAL_BYTES_MAX];
        compId = name;
        participantId = ofParticipantId;
        definition = bytes;
    }
}
