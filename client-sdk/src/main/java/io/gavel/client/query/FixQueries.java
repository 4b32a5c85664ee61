package io.gavel.client.query;

import io.gavel.client.StoredFixSession;
import io.gavel.schema.FixSessionQueryEncoder;
import io.gavel.schema.FixSessionReplyDecoder;

import java.util.Comparator;
import java.util.List;

import static io.gavel.client.transport.Message.message;

/** The question on FIX sessions. */
public final class FixQueries
{
    private FixQueries()
    {
    }

    /** The session of a CompID, or all of them if that is empty. */
    public static Query<?, ?, List<StoredFixSession>> of(final String compId)
    {
        return new Query<FixSessionReplyDecoder, StoredFixSession, List<StoredFixSession>>(
            "the query for the FIX sessions", 0,
            (id, after) -> message(new FixSessionQueryEncoder()).correlationId(id).afterKey(after).compId(compId),
            new FixSessionReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.sessions().forEach((row) -> rows.add(session(row, reply.buffer().capacity())));
                return reply.nextKey();
            },
            (rows) -> rows.stream().sorted(Comparator.comparing(StoredFixSession::compId)).toList());
    }

    private static StoredFixSession session(final FixSessionReplyDecoder.SessionsDecoder row, final int replyLength)
    {
        final byte[] definition = new byte[Math.clamp(row.definitionLength(), 0, replyLength)];
        row.getDefinition(definition, 0, definition.length);
        final byte[] journal = new byte[Math.clamp(row.journalLength(), 0, replyLength)];
        row.getJournal(journal, 0, journal.length);

        return new StoredFixSession(
            row.compId(), row.sessionKey(), row.participantId(), definition, row.owner(), journal);
    }
}
