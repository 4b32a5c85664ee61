package io.gavel.chaos.check;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.gavel.chaos.check.Violations.Kind.LOST;
import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
class WitnessTest
{
    @Test
    void shouldCountEachEventOfANodeThatBeginsAnewWithoutAnEpoch() throws Exception
    {
        try (LocalVenue venue = LocalVenue.start(new VenueContext().nodes(1).withGateway(false));
            Witness witness = new Witness(venue))
        {
            witness.start();
            final long told = makeEvents(venue);
            witness.awaitEvent(0, told);
            assertEquals(0, witness.takeLost().count(LOST));

            venue.killNode(0);
            IoUtil.delete(venue.nodeData(0).toFile(), false);
            venue.restartNode(0);
            makeEvents(venue);
            witness.readFinalHistory();

            assertEquals(told, witness.takeLost().count(LOST));
        }
    }

    /** Gives the number of the last one, which tells the hash behind the command's report. */
    private static long makeEvents(final LocalVenue venue) throws InterruptedException
    {
        try (GavelClient operator = venue.connectOperator())
        {
            return VenueOptions.await(operator.operator().because("test").hashState()).eventSeq() + 1;
        }
    }
}
