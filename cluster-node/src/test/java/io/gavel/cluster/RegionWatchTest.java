package io.gavel.cluster;

import io.gavel.cluster.config.Seat;
import io.gavel.venue.Members;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RegionWatchTest
{
    /** Each letter is a list of members, the present one last. This node's was set at time 5. */
    @ParameterizedTest
    @CsvSource({
        "H, F, 0, STANDBY, false", "H, HF, 9, RUNNING, true", "GH, GF, 1, RUNNING, true", "H, HFE, 9, RETIRED, true",
        "HFE, HF, 9, RETIRED, false", "GHF, GH, 1, RUNNING, false", "HF, FH, 9, RUNNING, true"})
    void shouldTellAPromotionFromARegionThatItHasReplaced(
        final String own, final String told, final long changedMs, final NodeState state, final boolean isPromoted)
    {
        final Properties page = page(told, changedMs);
        page.setProperty("state", state.name());

        assertEquals(isPromoted, RegionWatch.promoted(Seat.of(page(own, 5)), page).isPresent());
    }

    private static Properties page(final String lists, final long changedMs)
    {
        final Properties page = new Properties();
        page.setProperty("nodeId", "0");
        page.setProperty("logFloor", "0");
        page.setProperty("changedMs", Long.toString(changedMs));
        page.setProperty("members", Members.parse(lists.substring(lists.length() - 1) + ":9000").toString());
        page.setProperty("earlier", Stream.of(lists.split("")).limit(lists.length() - 1).map(host -> host + ":9000")
            .collect(Collectors.joining(" ")));
        return page;
    }
}
