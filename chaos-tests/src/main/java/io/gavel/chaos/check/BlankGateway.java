package io.gavel.chaos.check;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;

import io.gavel.chaos.load.HttpJournal;
import io.gavel.chaos.load.PrivateStreams;
import io.gavel.client.GavelClient;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.SignedHttp;
import org.agrona.IoUtil;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Holds the private streams of a client gateway that has lost its records against those that it gave before. */
public final class BlankGateway
{
    private BlankGateway()
    {
    }

    /**
     * Reads each stream from its beginning, starts the gateway on a blank directory, and reads them again.
     *
     * @param counts by participant: how many orders, trades and cancels the venue's events have. The venue rests.
     */
    public static Violations compare(
        final LocalClientGateway gateway, final GavelClient operator, final Map<Integer, Integer> counts)
        throws IOException, InterruptedException
    {
        final Map<Integer, SignedHttp> signers = new TreeMap<>();
        for (final int participantId : counts.keySet())
        {
            signers.put(participantId, new SignedHttp(gateway.url(), gateway.addKey(operator, participantId)));
        }
        final Map<Integer, List<HttpJournal.Report>> running = PrivateStreams.read(gateway, signers, counts);
        gateway.kill();
        IoUtil.delete(gateway.data().toFile(), false);
        gateway.restart();
        final Map<Integer, List<HttpJournal.Report>> blank = PrivateStreams.read(gateway, signers, counts);

        final Violations violations = new Violations();
        counts.forEach((id, count) ->
        {
            violations.check(running.get(id).size() == count, running.get(id).size() < count ? LOST : DUPLICATED,
                "participant " + id + " has " + count + " reports, and the running gateway gives " +
                running.get(id).size());
            if (violations.compare("the blank gateway, unlike the running one,", running.get(id), blank.get(id)))
            {
                violations.check(running.get(id).equals(blank.get(id)), DIVERGED,
                    "the blank gateway gives the reports of participant " + id + " in another order");
            }
        });
        return violations;
    }
}
