package io.gavel.trading.fix;

import io.gavel.mutation.MutationCheck;
import io.gavel.mutation.RawCaller;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import quickfix.ApplicationAdapter;
import quickfix.InvalidMessage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.logging.Level;
import java.util.logging.Logger;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The framing and QuickFIX/J's parser take any bytes in little memory, and refuse them in the expected ways. */
@Timeout(120)
class SpoiledMessagesTest
{
    private static final String HEADER = "34=1|49=ANN|52=<TIME>|56=GAVEL|";
    // These have data fields, whose length is given in front, and groups inside groups.
    private static final String LOGON = "35=A|" + HEADER + "98=0|108=30|95=3|96=a|b|141=Y|384=1|372=D|385=S|";
    private static final String ORDER = "35=D|" + HEADER + "11=a|453=1|448=p|447=D|452=1|802=1|523=s|803=1|" +
        "55=AAPL|54=1|60=<TIME>|38=1|40=2|44=1.00|354=2|355=ab|";

    @Test
    void shouldCutOnlyWholeMessagesOutOfAnyBytes()
    {
        final byte[] both = (framed(LOGON) + framed(ORDER)).getBytes(ISO_8859_1);
        final MutationCheck check = new MutationCheck(1_000).refusingWith(IOException.class);

        check.bytes(List.of(both), SpoiledMessagesTest::cut);
        final int refused = check.text(List.of(new String(both, ISO_8859_1)), text -> cut(text.getBytes(ISO_8859_1)));

        assertTrue(refused > 0);
    }

    @Test
    void shouldParseOrRefuseAnyFieldsCountsAndDataLengths()
    {
        final int refused = new MutationCheck(3_000).refusingWith(InvalidMessage.class)
            .text(List.of(LOGON, ORDER), body -> FixVersion.FIX44.parse(framed(body)));

        assertTrue(refused > 100);
    }

    @Test
    void shouldCountSpoiledMessagesOfASessionAndLogNoFault(@TempDir final Path directory) throws IOException
    {
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory;
        final SessionDefinition session = new SessionDefinition();
        session.compId = "ANN";
        session.participantId = 1;
        new SessionRegistry(directory).put(session);
        final List<String> faults = new CopyOnWriteArrayList<>();
        final Logger logger = Logger.getLogger(SessionLog.LOGGER.getName());
        logger.setFilter(line -> line.getLevel() == Level.SEVERE && faults.add(String.valueOf(line.getThrown())));

        try (FixAcceptor acceptor = FixAcceptor.bare(settings, new ApplicationAdapter()))
        {
            final MutationCheck.Decoder<String> send = body ->
            {
                final String messages = (body.startsWith("35=A") ? "" : framed(LOGON)) + framed(body);
                new RawCaller(acceptor.port()).exchange(new byte[0], messages.getBytes(ISO_8859_1));
                await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> !acceptor.hasConnections());
            };
            final String order = ORDER.replace("34=1", "34=2");
            final MutationCheck check = new MutationCheck(30).inAllThreads();

            check.text(List.of(LOGON, order), send);
            final long before = acceptor.counts().badInput.sum();
            check.isRefused(order.replace("354=2", "354=2147483647"), send);

            assertEquals(List.of(), faults);
            assertEquals(before + 1, acceptor.counts().badInput.sum());
        }
        finally
        {
            logger.setFilter(null);
        }
    }

    private static void cut(final byte[] bytes) throws IOException
    {
        final Transport transport = new Transport(new EmbeddedChannel()
        {
            @Override
            protected SocketAddress remoteAddress0()
            {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
        }, () -> {}, new LongAdder());
        transport.channelRead0(null, Unpooled.wrappedBuffer(bytes));
        for (String message = transport.poll(); message != null; message = transport.poll())
        {
            assertTrue(message.matches("(?s)8=FIX.*\00110=...\001"), message);
        }
    }

    private static String framed(final String body)
    {
        return RawConnection.frame("8=FIX.4.4|" + body).replace('|', '\001');
    }
}
