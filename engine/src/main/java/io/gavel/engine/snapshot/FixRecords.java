package io.gavel.engine.snapshot;

import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.FixSessions;
import io.gavel.schema.SnapshotFixOwnerDecoder;
import io.gavel.schema.SnapshotFixOwnerEncoder;
import io.gavel.schema.SnapshotFixSessionDecoder;
import io.gavel.schema.SnapshotFixSessionEncoder;
import io.gavel.venue.FixWire;

/** Writes and loads the FIX sessions. What each logon changes has its own record, which the business hash skips. */
record FixRecords(FixSessions sessions)
{
    void write(final RecordWriter writer)
    {
        for (int i = 0; i < sessions.count(); i++)
        {
            final FixSession each = sessions.at(i);
            if (each.isNamed())
            {
                writer.send(writer.begin(new SnapshotFixSessionEncoder()).participantId(each.participantId())
                    .compId(each.compId()).putDefinition(each.definition(), 0, each.definition().length));
            }
            writer.send(writer.begin(new SnapshotFixOwnerEncoder()).sessionKey(each.key()).owner(each.owner)
                .putJournal(each.journal(), 0, each.journalLength()));
        }
    }

    void load(final SnapshotFixSessionDecoder from)
    {
        final byte[] definition = new byte[Math.min(from.definitionLength(), FixWire.DEFINITION_BYTES_MAX)];
        from.getDefinition(definition, 0, definition.length);
        sessions.define(from.compId(), from.participantId(), definition);
    }

    void load(final SnapshotFixOwnerDecoder from)
    {
        final FixSession session = sessions.obtain(from.sessionKey());
        session.owner = from.owner();
        session.save(from.buffer(), from.limit() + SnapshotFixOwnerDecoder.journalHeaderLength(), from.journalLength());
    }
}
