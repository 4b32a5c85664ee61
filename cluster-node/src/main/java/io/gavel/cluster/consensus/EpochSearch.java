package io.gavel.cluster.consensus;

import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.LogConsumer;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.RaftLog;

/** Looks for the beginning of an epoch in a leader's log. It reads only the first entry of each term. */
final class EpochSearch implements LogConsumer
{
    private final long afterTermId;
    private int restores;
    private boolean isFound;

    private EpochSearch(final long afterTermId)
    {
        this.afterTermId = afterTermId;
    }

    /** The leader's own term may have no entry yet, so {@code appVersion} says what that would be. */
    static LaterEpoch after(final long termId, final TermTable terms, final NodeFiles files, final int appVersion)
    {
        final NodeStorage storage = NodeStorage.read(files);
        if (null == storage.log() || terms.endOf(termId) < storage.log().startPosition())
        {
            return LaterEpoch.UNKNOWN;
        }
        final EpochSearch search = new EpochSearch(termId);
        for (long id = Math.max(0, termId); id <= terms.lastTermId(); id++)
        {
            if (terms.baseOf(id) >= storage.log().startPosition() && terms.hasEntries(id, Long.MAX_VALUE))
            {
                try (RaftLog log = storage.openLog(terms.baseOf(id), Long.MAX_VALUE, FaultException::raise))
                {
                    log.next(search);
                }
            }
        }
        search.onTerm(terms.lastTermId(), appVersion);
        return search.isFound ? LaterEpoch.BEGUN : LaterEpoch.NONE;
    }

    @Override
    public void onNewLeadershipTerm(
        final long position, final long termId, final int leaderNodeId, final int appVersion, final long timestampNs)
    {
        onTerm(termId, appVersion);
    }

    private void onTerm(final long termId, final int appVersion)
    {
        final boolean isAfterPowerCut = NodeBuild.beginningEpoch(appVersion) == appVersion;
        isFound |= termId > afterTermId && NodeBuild.restores(appVersion) > restores;
        restores = isAfterPowerCut ? restores : Math.max(restores, NodeBuild.restores(appVersion));
    }
}
