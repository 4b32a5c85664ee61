package io.gavel.engine.query;

import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.FixSessions;
import io.gavel.schema.FixSessionQueryDecoder;
import io.gavel.schema.FixSessionReplyEncoder;
import io.gavel.schema.FixSessionReplyEncoder.SessionsEncoder;

import java.util.ArrayList;
import java.util.List;

/** Answers one FixSessionQuery. */
record FixSessionPage(FixSessions sessions)
{
    // The largest session fits, and so does the rest of the reply.
    private static final int ROWS_BYTES_MAX = 7 * 1024;

    FixSessionReplyEncoder write(final FixSessionQueryDecoder query, final FixSessionReplyEncoder reply)
    {
        final List<FixSession> page = new ArrayList<>();
        final FixSession asked = sessions.named(query.compId());
        if (query.compId().isEmpty())
        {
            reply.nextKey(fill(page, query.afterKey()));
        }
        else if (null != asked)
        {
            page.add(asked);
        }
        final SessionsEncoder rows = reply.sessionsCount(page.size());
        for (final FixSession each : page)
        {
            rows.next().sessionKey(each.key()).owner(each.owner).participantId(each.participantId())
                .compId(each.compId()).putDefinition(each.definition(), 0, each.definition().length)
                .putJournal(each.journal(), 0, each.journalLength());
        }
        return reply;
    }

    // Gives the cursor of the next page.
    private long fill(final List<FixSession> page, final long afterKey)
    {
        int bytes = 0;
        for (int i = sessions.indexFrom(afterKey); i < sessions.count(); i++)
        {
            final FixSession each = sessions.at(i);
            if (each.isNamed() && each.key() != afterKey)
            {
                bytes += SessionsEncoder.sbeBlockLength() + SessionsEncoder.definitionHeaderLength() +
                    each.definition().length + SessionsEncoder.journalHeaderLength() + each.journalLength();
                if (bytes > ROWS_BYTES_MAX)
                {
                    return page.get(page.size() - 1).key();
                }
                page.add(each);
            }
        }
        return 0;
    }
}
