package io.gavel.ops.members;

import io.gavel.venue.Members;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MemberChangeTest
{
    private static final Members THREE = Members.parse("a:9000,b:9000,c:9000");

    /** Each node as term/log/executed, or "-" where it was not held. Node a stays, and 64 bytes were executed. */
    @ParameterizedTest
    @CsvSource({
        "2/64/32 2/96/64 2/64/64, true", "2/64/64 2/64/64 -, true", "2/64/64 - -, false", "- 2/64/64 2/64/64, false",
        "2/32/32 2/64/64 2/64/64, false", "1/96/32 2/64/64 2/64/64, false", "2/64/64 -1/-1/-1 2/64/64, false"})
    void shouldGoOnOnlyWithAHeldMajorityAndAWholeLogThatStays(final String nodes, final boolean mayGoOn)
    {
        final List<NodePage> held = new ArrayList<>();
        for (final Members.Node node : THREE.nodes())
        {
            final String[] figures = nodes.split(" ")[node.nodeId()].split("/");
            if (figures.length > 1)
            {
                final Properties keys = new Properties();
                keys.putAll(Map.of("term", figures[0], "logPosition", figures[1], "executedPosition", figures[2]));
                held.add(new NodePage(node, keys));
            }
        }

        assertEquals(mayGoOn, MemberChange.mayGoOn(THREE, THREE.nodes().subList(0, 1), held, 64));
    }
}
