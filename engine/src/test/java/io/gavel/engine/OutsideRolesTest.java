package io.gavel.engine;

import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.QueryRejectDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Sends every message of the schema files as a custodian and as a sign-up service. They can do only their own. */
class OutsideRolesTest implements EngineOutput
{
    // What even a reader of market data may ask.
    private static final Set<String> PUBLIC = Set.of("SelfQuery", "EpochQuery", "InstrumentQuery", "AssetQuery",
        "TradingStateQuery", "GroupQuery", "CalendarQuery", "DayRollQuery", "ActionLogQuery",
        "FeeTierQuery", "FundingTermsQuery", "ShardMapQuery", "AwaitCopies", "SymbolQuery");
    private static final Map<Role, Set<String>> OWN = Map.of(
        Role.CUSTODIAN, Set.of("ReportDeposit", "ReportWithdrawal", "RestateWithdrawal", "EndReconciliation",
            "PaymentQuery", "SendFunds", "AwaitFunds"),
        Role.ONBOARDING, Set.of("OnboardTrader", "ReportIdentityCheck"));
    // A session's first message, parts and lists of orders, and what a leader drops where a client sends it.
    private static final Set<String> NO_REQUESTS =
        Set.of("Resume", "Bracket", "CommandBatch", "NodeNotice", "ThrottledCommands");

    // A participant's id is its session's too.
    private static final int OPERATOR = 0;
    private static final int TRADER = 1;
    private static final int GATEWAY = 2;
    private static final int SYSTEM = 3;
    private static final int OTHER_CUSTODIAN = 4;

    private final Exchange exchange = new Exchange(this, Behaviour.NEWEST);
    private final CommandEncoder encoder = new CommandEncoder();
    private RejectReason reason;

    @Override
    public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason result)
    {
        reason = result;
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final String name = SchemaMessage.of(buffer, offset).name();
        if ("QueryReject".equals(name))
        {
            reason = new QueryRejectDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).reason();
        }
        else if (name.endsWith("Reply") || "ShardResult".equals(name))
        {
            reason = RejectReason.NONE;
        }
    }

    @ParameterizedTest
    @CsvSource({ "CUSTODIAN,false", "CUSTODIAN,true", "ONBOARDING,false", "ONBOARDING,true" })
    void shouldBeRefusedEverythingElse(final Role role, final boolean isByGateway)
    {
        setUp(role);
        final Set<String> expected = new TreeSet<>(PUBLIC);
        expected.addAll(OWN.get(role));
        if (!isByGateway)
        {
            expected.add("SetPassword");
        }

        final Set<String> permitted = new TreeSet<>();
        for (final SchemaMessage message : requests())
        {
            final long before = exchange.businessHash();
            if (RejectReason.NOT_PERMITTED != send(isByGateway ? GATEWAY : SYSTEM, SYSTEM, message, about(SYSTEM)))
            {
                permitted.add(message.name());
            }
            assertEquals(before, exchange.businessHash(), message.name());
        }

        assertEquals(expected, permitted);
    }

    @ParameterizedTest
    @EnumSource(names = { "CUSTODIAN", "ONBOARDING" })
    void shouldActForNobodyElse(final Role role)
    {
        setUp(role);

        for (final SchemaMessage message : requests())
        {
            for (final int other : List.of(TRADER, GATEWAY, OTHER_CUSTODIAN))
            {
                assertEquals(RejectReason.NOT_PERMITTED, send(SYSTEM, other, message, about(other)), message.name());
            }
        }
        assertEquals(RejectReason.NOT_PERMITTED, send(SYSTEM, "SetPassword participantId=0 iterations=4096"));
    }

    @ParameterizedTest
    @EnumSource(names = { "CUSTODIAN", "ONBOARDING" })
    void shouldCommandNothingWhileItOrItsGatewayIsKilled(final Role role)
    {
        setUp(role);

        for (final int killed : List.of(GATEWAY, SYSTEM))
        {
            done(OPERATOR, "Kill scope=PARTICIPANT ownerId=" + killed);
            OWN.get(role).stream().map(SchemaMessage::named).filter(SchemaMessage::isAdmin).forEach((command) ->
                assertEquals(RejectReason.PARTICIPANT_KILLED, send(killed, SYSTEM, command, about(SYSTEM))));
        }
    }

    @Test
    void shouldKeepACustodianToItsAssets()
    {
        setUp(Role.CUSTODIAN);
        done(OPERATOR, "SetFundingTerms assetId=2 custodianId=4 custodianDayLimitMinor=-1 dayLimitMinor=-1");
        done(OTHER_CUSTODIAN, "ReportDeposit accountId=1 amountMinor=9 assetId=2 status=CREDITED reference=d");
        done(OPERATOR, "AddApiKey participantId=1 keyId=k kind=ED25519 rights=TRADE mayWithdraw=1");
        done(TRADER, "AddDestination assetId=2 address=a keyId=k");
        done(TRADER, "RequestWithdrawal accountId=1 amountMinor=1 assetId=2 address=a clientId=w keyId=k");
        final long paymentId = exchange.venue().custody().payments().at(1).paymentId();

        for (final String name : List.of("ReportDeposit", "RestateWithdrawal", "EndReconciliation", "SendFunds"))
        {
            assertEquals(RejectReason.NOT_PERMITTED, send(SYSTEM, name + " accountId=1 assetId=2"), name);
        }
        assertEquals(RejectReason.UNKNOWN_PAYMENT,
            send(SYSTEM, "ReportWithdrawal status=TAKEN paymentId=" + paymentId));
        final String query = "PaymentQuery view=BY_ID kind=NULL_VAL cursor=" + paymentId;
        assertEquals(RejectReason.UNKNOWN_PAYMENT, send(SYSTEM, query));
        done(OTHER_CUSTODIAN, query);
    }

    private static List<SchemaMessage> requests()
    {
        return SchemaMessage.ALL.stream().filter((each) -> each.isInput() && !NO_REQUESTS.contains(each.name()))
            .toList();
    }

    // The sender's own things, and its asset, where a message has such a field. What else it has is zero.
    private static Map<String, String> about(final int participantId)
    {
        return Map.of("participantId", "" + participantId, "accountId", "2", "assetId", "1", "scope", "PARTICIPANT",
            "ownerId", "" + participantId);
    }

    // The system has an account with money, as a former trader would.
    private void setUp(final Role role)
    {
        exchange.onNewLeadershipTerm(1, Behaviour.NEWEST, Restores.NONE);
        connect(OPERATOR);
        for (final Role each : List.of(Role.TRADER, Role.GATEWAY, role, Role.CUSTODIAN))
        {
            final int id = exchange.venue().participants().count();
            done(OPERATOR, "AddParticipant iterations=4096 name=p" + id + " role=" + each);
            connect(id);
        }
        done(OPERATOR, "AddAsset symbol=USD");
        done(OPERATOR, "AddAsset symbol=EUR");
        done(OPERATOR, "AddAccount status=VERIFIED participantId=" + TRADER);
        done(OPERATOR, "AddAccount status=VERIFIED participantId=" + SYSTEM);
        done(OPERATOR, "AdjustBalance accountId=2 assetId=1 deltaMinor=100");
        done(OPERATOR, "SetFundingTerms assetId=1 custodianId=" + (Role.CUSTODIAN == role ? SYSTEM : OTHER_CUSTODIAN));
    }

    private void connect(final int participantId)
    {
        exchange.onSessionOpened(participantId, participantId, BY_PASSWORD, 1);
        exchange.onMessage(participantId, encoder.buffer, 0, encoder.resume(0, 0), 1);
    }

    private void done(final int sender, final String line)
    {
        assertEquals(RejectReason.NONE, send(sender, line), line);
    }

    // A message's name, and then its fields.
    private RejectReason send(final int sender, final String line)
    {
        final List<String> words = List.of(line.split(" "));
        final Map<String, String> fields = new HashMap<>();
        words.subList(1, words.size()).forEach((word) -> fields.put(word.split("=")[0], word.split("=")[1]));

        return send(sender, sender, SchemaMessage.named(words.get(0)), fields);
    }

    private RejectReason send(
        final int sender, final int onBehalfOf, final SchemaMessage message, final Map<String, String> fields)
    {
        final long seq = exchange.venue().participants().get(sender).connection(0).outcomes().last() + 1;
        final int length = message.encode(encoder, seq, fields);
        encoder.buffer.putInt(length, onBehalfOf, ByteOrder.LITTLE_ENDIAN);
        reason = null;
        exchange.onMessage(sender, encoder.buffer, 0, length + (sender == onBehalfOf ? 0 : Integer.BYTES), 1);

        assertNotEquals(null, reason, message.name() + " is answered");
        assertEquals(0, exchange.venue().malformedCount(), message.name() + " is whole");
        return reason;
    }
}
