package io.gavel.trading.fix;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Plays one of QuickFIX's acceptance definitions. Its counterparty gets a CompID of its own. */
final class AcceptanceScript implements AutoCloseable
{
    private static final Pattern STEP = Pattern.compile("([iIeE])(?:(\\d),)?((?:DIS)?CONNECT|\\d.*)");
    // BodyLength and CheckSum, which the connection checks; three times; and Text, which is each acceptor's own.
    private static final Set<Integer> NOT_COMPARED = Set.of(9, 10, 52, 60, 122, 58);

    private final Map<String, RawConnection> connections = new HashMap<>();
    private final int port;
    private final String compId;

    /** The CompID has two letters, as has the one that it replaces: some messages state their length. */
    AcceptanceScript(final int port, final String compId)
    {
        this.port = port;
        this.compId = compId;
    }

    void play(final String definition) throws IOException
    {
        final List<String> lines = definition.replace("=TW|", "=" + compId + "|").lines().toList();
        for (int i = 0; i < lines.size(); i++)
        {
            final Matcher step = STEP.matcher(lines.get(i).strip());
            if (step.matches())
            {
                step(step.group(1), Objects.requireNonNullElse(step.group(2), "1"), step.group(3), "line " + (i + 1));
            }
            else
            {
                assertFalse(lines.get(i).matches("[IE].*"), "not understood: " + lines.get(i));
            }
        }
        assertFalse(connections.isEmpty(), "the definition opens no connection");
    }

    private void step(final String kind, final String number, final String text, final String where) throws IOException
    {
        final RawConnection connection = connections.get(number);
        switch (kind)
        {
            case "i" -> CloseHelper.close(connections.put(number, new RawConnection(port)));
            case "I" -> connection.write(RawConnection.frame(text));
            case "e" -> assertEquals(Map.of(), connection.read(), where + ", the end of the connection");
            default ->
            {
                final Map<Integer, String> actual = connection.read();
                assertEquals(compared(RawConnection.fields(text)), compared(actual), where + ", " + actual.get(58));
            }
        }
    }

    private static Map<Integer, String> compared(final Map<Integer, String> fields)
    {
        final Map<Integer, String> compared = new TreeMap<>(fields);
        compared.keySet().removeAll(NOT_COMPARED);
        return compared;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(connections.values());
    }
}
