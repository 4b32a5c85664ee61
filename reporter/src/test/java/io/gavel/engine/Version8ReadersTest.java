package io.gavel.engine;

import io.gavel.client.transport.Message;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.AccountListQueryEncoder;
import io.gavel.schema.AccountQueryEncoder;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ApiKeyQueryEncoder;
import io.gavel.schema.FeeQueryEncoder;
import io.gavel.schema.FeeTableQueryEncoder;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OnboardTraderEncoder;
import io.gavel.schema.ParticipantQueryEncoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportBatchDecoder;
import io.gavel.schema.ReportIdentityCheckEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.SelfQueryEncoder;
import io.gavel.schema.Side;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.gavel.client.transport.Message.message;
import static io.gavel.engine.ReportedVenue.USD;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Reads all that a venue with the new roles, rights, rebates and payments sends, as release 0.2.0 does: with only the
 * messages, the fields and the enums' values of schema version 8. {@code build-tools/old-clients} runs that release.
 */
class Version8ReadersTest
{
    private static final int VERSION = 8;
    private static final Pattern FIELD = Pattern.compile("(\\w+)=(\\w+)");

    private final ReportedVenue venue = new ReportedVenue("2026-03-02T09:00:00Z", Behaviour.TENTH);
    private final List<DirectBuffer> sent = new ArrayList<>();
    // By schema id and template id: a line of the layouts.
    private final Map<String, String[]> layouts = new HashMap<>();
    // Such as Role.TRADER=1.
    private final Set<String> values = new HashSet<>();
    private final Set<String> seen = new TreeSet<>();

    @Test
    void shouldSendNoValueThatTheReleaseDoesNotKnow() throws IOException, ReflectiveOperationException
    {
        lines("/io/gavel/schema/version-8.txt").forEach(words -> layouts.put(words[0] + " " + words[1], words));
        lines("version-8-enums.txt")
            .forEach(words -> Stream.of(words).skip(1).forEach(value -> values.add(words[0] + "." + value)));
        venue.onReplies(this::keep);
        useAllThatIsNew();
        final Projection.Stream events =
            venue.apply(Checkpoint.BEGINNING, (id, event, offset, length, seq) -> keep(event, offset, length));
        while (events.reached().eventSeq() < venue.eventSeq())
        {
            events.poll();
        }

        for (final DirectBuffer message : sent)
        {
            read(message);
        }

        assertTrue(seen.containsAll(List.of("ParticipantAdded.role", "RoleSet.role", "ParticipantReply.role",
            "SelfReply.role", "ApiKeyReply.rights", "ApiKeyAdded.keyId", "AccountReply.status", "FeeReply.makerRate",
            "FeeTableReply.makerRate", "FeesSet.makerRate", "ExecutionReport.cancelReason", "Transferred.amountMinor",
            "AccountStatusChanged.status", "AdminReport.rejectReason")), seen::toString);
    }

    private void useAllThatIsNew()
    {
        venue.addInstrument("ACME", venue.addAsset("ACME", 0), USD, ReportedVenue.CENT, 1);
        Stream.of("alice", "bob", "house").forEach(name -> venue.addAccount(venue.addTrader(name)));
        venue.setFees(3, 0, 0);
        final ReportedBank bank = new ReportedBank(venue).keep(USD, 150).keep(2, 0);
        bank.setRebate(1_000, 3_000);
        final int signUp = venue.addTrader("signup");
        assertEquals(RejectReason.NONE, venue.send(0, venue.admin.setRole(venue.seq(0), signUp, Role.ONBOARDING, -1)));
        venue.connect(signUp);
        assertEquals(RejectReason.NONE, venue.command(signUp, message(new OnboardTraderEncoder()).name("c1")
            .keyId("first").kind(KeyKind.HMAC_SHA256).rights(KeyRights.TRADE).mayWithdraw((short)1).why("sign-up")));
        assertEquals(RejectReason.NONE, venue.command(signUp, message(new ReportIdentityCheckEncoder()).accountId(4)
            .status(AccountStatus.VERIFIED).reference("check-1").why("check")));
        bank.deposit("wire-1", 1, USD, 500_000, PaymentStatus.CREDITED);
        bank.deposit("shares-1", 2, 2, 100, PaymentStatus.CREDITED);
        venue.bust(venue.trade(1, 2, 1, 10, 10_000));
        venue.trade(1, 2, 1, 10, 10_000);
        bank.withdraw("out-1", 1, USD, 10_000);
        bank.take(2, USD, 10_000);
        venue.order(1, 1, Side.BUY, 1, 9_000);
        bank.deposit("wire-1", 1, USD, 500_000, PaymentStatus.REVERSED);
        assertEquals(RejectReason.ACCOUNT_NOT_VERIFIED, venue.order(1, 1, Side.BUY, 1, 9_000));
        assertEquals(RejectReason.NOT_PERMITTED, venue.send(signUp, venue.encoder.closeDay(venue.seq(signUp))));
        for (int participantId = 0; participantId <= signUp; participantId++)
        {
            final int askerId = participantId;
            Stream.of(message(new SelfQueryEncoder()), message(new ParticipantQueryEncoder()),
                message(new AccountQueryEncoder()).accountId(1), message(new AccountListQueryEncoder()),
                message(new ApiKeyQueryEncoder()), message(new FeeQueryEncoder()), message(new FeeTableQueryEncoder()))
                .map(Message::bytes).forEach(query ->
                {
                    venue.encoder.buffer.putBytes(0, query, 0, query.capacity());
                    venue.send(askerId, query.capacity());
                });
        }
    }

    private void keep(final DirectBuffer reply)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        final int before = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        if (ReportBatchDecoder.SCHEMA_ID == header.schemaId() && ReportBatchDecoder.TEMPLATE_ID == header.templateId())
        {
            new PackedEvents().forEachEvent(reply, before, reply.capacity() - before,
                (id, report, offset, length, seq) -> keep(report, offset, length));
        }
        else
        {
            sent.add(reply);
        }
    }

    private void keep(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        sent.add(new UnsafeBuffer(copy));
    }

    // The release skips a message that it does not know. A decoder that acts as version 8 gives no later field.
    private void read(final DirectBuffer message) throws ReflectiveOperationException
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(message, 0);
        final String[] layout = layouts.get(header.schemaId() + " " + header.templateId());
        if (null == layout)
        {
            return;
        }
        final MessageDecoderFlyweight decoder = (MessageDecoderFlyweight)Class
            .forName("io.gavel.schema." + layout[2] + "Decoder").getConstructor().newInstance();
        final String text =
            decoder.wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), VERSION).toString();
        assertTrue(header.blockLength() >= Integer.parseInt(layout[3]), text);
        assertTrue(!text.matches(".*(maker|taker|auction)Rate=-.*"), () -> "the release refuses this rate: " + text);
        for (final Matcher field = FIELD.matcher(text.substring(text.indexOf("):"))); field.find(); )
        {
            seen.add(layout[2] + "." + field.group(1));
            final Class<?> type = typeOf(decoder, field.group(1));
            if (type.isEnum() && !"NULL_VAL".equals(field.group(2)))
            {
                final Object code = type.getMethod("value").invoke(type.getField(field.group(2)).get(null));
                assertTrue(values.contains(type.getSimpleName() + "." + field.group(2) + "=" + code), text);
            }
        }
    }

    /** Of a field of the message, or of one of its rows. */
    private static Class<?> typeOf(final MessageDecoderFlyweight decoder, final String field)
    {
        return Stream.concat(Stream.of(decoder.getClass()), Stream.of(decoder.getClass().getClasses()))
            .flatMap(type -> Stream.of(type.getMethods())).filter(method -> method.getName().equals(field))
            .<Class<?>>map(Method::getReturnType).findFirst().orElseThrow();
    }

    private static Stream<String[]> lines(final String resource) throws IOException
    {
        try (InputStream in = Version8ReadersTest.class.getResourceAsStream(resource))
        {
            return new String(in.readAllBytes(), US_ASCII).lines().filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" "));
        }
    }
}
