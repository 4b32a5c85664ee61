package io.gavel.venue;

import io.gavel.schema.HaltEncoder;
import io.gavel.schema.TransferEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import javax.xml.parsers.DocumentBuilderFactory;
import java.io.File;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

class AdminCommandTest
{
    private static final File SCHEMA = new File("src/main/resources/io/gavel/schema/admin.xml");
    // A node writes the first two into the log, and the third only wraps commands.
    private static final Set<String> NO_COMMANDS = Set.of("NodeNotice", "ThrottledCommands", "CommandBatch");
    private static final int BODY = 24;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2_048]);

    @Test
    void shouldHaveOneRowForEachCommandOfTheSchema() throws Exception
    {
        final NodeList messages =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(SCHEMA).getElementsByTagName("sbe:message");
        for (int i = 0; i < messages.getLength(); i++)
        {
            final Element message = (Element)messages.item(i);
            final String name = message.getAttribute("name");
            final String row = name.replaceAll("(?<=.)(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
            final AdminCommand command = AdminCommand.of(Integer.parseInt(message.getAttribute("id")));

            assertEquals(NO_COMMANDS.contains(name) ? null : row, null == command ? null : command.name(),
                "the row of AdminCommand for " + name + " of admin.xml");
        }
        assertEquals(messages.getLength() - NO_COMMANDS.size(), AdminCommand.values().length);
    }

    @Test
    void shouldKnowNoOtherTemplateId()
    {
        assertNull(AdminCommand.of(-1));
        assertNull(AdminCommand.of(0));
        assertNull(AdminCommand.of(Character.MAX_VALUE));
    }

    @Test
    void shouldReachTheShardOfAnInstrumentOnlyWhereOneIsNamed()
    {
        final HaltEncoder halt = new HaltEncoder().wrap(buffer, BODY).clientSeq(-1).instrumentId(0);
        assertSame(Reach.URGENT, AdminCommand.HALT.reach(buffer, BODY));

        halt.instrumentId(7);
        assertSame(Reach.BY_INSTRUMENT, AdminCommand.HALT.reach(buffer, BODY));
        assertEquals(7, AdminCommand.HALT.instrumentId(buffer, BODY));
    }

    @Test
    void shouldReadTheAssetAndTheRequestKey()
    {
        new TransferEncoder().wrap(buffer, BODY).assetId(3).requestKey(1L << 40);

        assertEquals(3, AdminCommand.TRANSFER.assetId(buffer, BODY));
        assertEquals(1L << 40, AdminCommand.TRANSFER.requestKey(buffer, BODY));
    }

    @Test
    void shouldNameTheFieldOfEachCommandThatGoesByOne()
    {
        Arrays.fill(buffer.byteArray(), (byte)1);
        for (final AdminCommand command : AdminCommand.values())
        {
            if (Reach.BY_INSTRUMENT == command.reach(buffer, BODY))
            {
                assertNotEquals(0, command.instrumentId(buffer, BODY), command + " needs byInstrument(...)");
            }
            assertEquals(Reach.BY_ASSET == command.reach(buffer, BODY), 0 != command.assetId(buffer, BODY),
                command + " needs byAsset(...)");
        }
    }
}
