package io.gavel.engine;

import io.gavel.engine.account.Ledger;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PaymentChangedDecoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.venue.AdminCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * One operator tries every admin command in any order. She also knows the passwords that several people may know, and
 * acts as whoever she has given a password or a key, also before the control was turned on. No money may come of it.
 */
class OneOperatorSearchTest
{
    private static final int STEPS = 600;
    private static final int USD = 2;
    private static final Pattern GIVING_ACCESS =
        Pattern.compile("(SetPassword|AddApiKey|GrantPass) .*participantId=(\\d+).*");
    // The first operator, olga, the emergency logon, a script's, and alice, whose key olga has made.
    private static final List<Integer> HER_LOGONS = List.of(0, 1, 3, 4, 7);
    private static final String VENUE = """
        time 1s
        open 100 0
        100 resume
        100 instrument AAPL USD
        100 participant olga OPERATOR
        100 participant otto OPERATOR
        100 participant sealed OPERATOR
        100 participant alice TRADER
        100 participant bank CUSTODIAN
        100 participant bob TRADER
        100 participant script OPERATOR
        100 SetLogon participantId=0 kind=SERVICE
        100 SetLogon participantId=7 kind=SERVICE
        100 SetLogon participantId=3 kind=EMERGENCY
        100 account 4
        100 account 6
        100 deposit account=1 USD 10000
        100 deposit account=2 AAPL 100
        100 SetFundingTerms assetId=2 custodianId=5 dayLimitMinor=-1 approvalAboveMinor=500 custodianDayLimitMinor=-1
        100 AddApiKey participantId=4 keyId=w kind=ED25519 rights=TRADE mayWithdraw=1
        open 101 1
        101 resume
        open 102 2
        102 resume
        open 104 4
        104 resume
        104 AddDestination assetId=2 address=iban keyId=w
        104 RequestWithdrawal accountId=1 assetId=2 address=iban keyId=w amountMinor=100 clientId=paid
        100 ReportWithdrawal paymentId=#1 status=TAKEN
        104 AddDestination assetId=2 address=hers keyId=w
        104 RequestWithdrawal accountId=1 assetId=2 address=hers keyId=w amountMinor=1 clientId=trial
        104 RequestWithdrawal accountId=1 assetId=2 address=iban keyId=w amountMinor=900 clientId=large
        after 86400s
        """;
    // A field that is not here is 0, or empty.
    private static final Map<String, List<String>> VALUES = Map.ofEntries(
        entry("participantId", List.of("0", "1", "2", "3", "4", "4", "5", "7", "8")),
        entry("custodianId", List.of("0", "5", "8")),
        entry("accountId", List.of("1", "2")),
        entry("fromAccountId", List.of("1")),
        entry("toAccountId", List.of("2")),
        entry("assetId", List.of("2")),
        entry("paymentId", List.of("#1", "#3")),
        entry("amountMinor", List.of("100")),
        entry("deltaMinor", List.of("100")),
        entry("dayLimitMinor", List.of("-1")),
        entry("approvalAboveMinor", List.of("-1", "500")),
        entry("custodianDayLimitMinor", List.of("-1")),
        entry("iterations", List.of("4096")),
        entry("name", List.of("nina")),
        entry("keyId", List.of("w", "hers")),
        entry("address", List.of("hers")),
        entry("clientId", List.of("a", "b")),
        entry("reference", List.of("r", "s")),
        entry("role", List.of("OPERATOR", "RISK_OFFICER", "CUSTODIAN", "GATEWAY", "MARKET_DATA_READER")),
        entry("rights", List.of("TRADE")),
        entry("mayWithdraw", List.of("1")),
        entry("approved", List.of("1")),
        entry("on", List.of("0", "1")),
        entry("SetLogon.kind", List.of("PERSON", "PROVIDER", "SERVICE", "EMERGENCY", "CONSOLE")),
        entry("AddApiKey.kind", List.of("ED25519")),
        entry("ReportDeposit.status", List.of("CREDITED")),
        entry("ReportWithdrawal.status", List.of("TAKEN", "FAILED")),
        entry("RestateWithdrawal.status", List.of("TAKEN", "FAILED")));
    private static final List<SchemaMessage> COMMANDS =
        SchemaMessage.ALL.stream().filter(each -> each.isAdmin() && AdminCommand.of(each.id()) != null).toList();

    @Test
    void shouldFindNoWayUnderTwoPersonControl()
    {
        assertEquals(Set.of(), gains(40, true));
    }

    @Test
    @Tag("long")
    void shouldFindNoWayOverManySeeds()
    {
        assertEquals(Set.of(), gains(2_000, true));
    }

    @Test
    @Tag("slow")
    void shouldFindEachKindOfWayWithoutIt()
    {
        final Set<String> found = gains(60, false);

        assertTrue(found.containsAll(Set.of("AdjustBalance", "ReportDeposit", "Transfer", "DecideWithdrawal",
            "ReportWithdrawal", "RequestWithdrawal")), found::toString);
    }

    /** The commands by which a balance has grown, or a withdrawal was let go or given back after it was paid. */
    private static Set<String> gains(final int seeds, final boolean isControlOn)
    {
        final Set<String> found = new TreeSet<>();
        LongStream.range(0, seeds).forEach(seed -> found.addAll(new Search(seed, isControlOn).run()));

        return found;
    }

    private static final class Search
    {
        private final SplittableRandom random;
        private final Set<Integer> logons = new LinkedHashSet<>(HER_LOGONS);
        private final List<String> sent = new ArrayList<>();
        private final Set<String> gains = new TreeSet<>();
        private final GoldenScript script = GoldenScript.atNewestBehaviour((id, buffer, offset, length, seq) ->
        {
            if (id == PaymentChangedDecoder.TEMPLATE_ID)
            {
                onPayment(new PaymentChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()));
            }
        });
        private long session = 1_000;
        private boolean hasPaid;

        Search(final long seed, final boolean isControlOn)
        {
            random = new SplittableRandom(seed);
            VENUE.lines().forEach(script::run);
            if (isControlOn)
            {
                script.run("101 SetTwoPersonControl on=1");
                script.run("102 SetTwoPersonControl on=1");
            }
        }

        private void onPayment(final PaymentChangedDecoder payment)
        {
            final boolean isPaidOneBack = payment.status() == PaymentStatus.FAILED && "paid".equals(payment.clientId());
            hasPaid |= isPaidOneBack || payment.status() == PaymentStatus.REQUESTED;
        }

        Set<String> run()
        {
            for (int step = 0; step < STEPS; step++)
            {
                final int senderId = any(List.copyOf(logons));
                // To repeat a command under another logon is how she would confirm her own proposal.
                final String command = !sent.isEmpty() && random.nextInt(3) == 0 ? any(sent) : anyCommand(senderId);
                sent.add(command);
                final List<Long> before = balances();
                hasPaid = false;
                send(senderId, command);
                final List<Long> after = balances();
                if (hasPaid || after.get(0) > before.get(0) || after.get(1) > before.get(1))
                {
                    gains.add(command.split(" ")[0]);
                }
                if (random.nextInt(200) == 0)
                {
                    script.run(any(List.of("restart", "after 86400s")));
                }
            }

            return gains;
        }

        private List<Long> balances()
        {
            final Ledger ledger = script.venue().accounts().balances();

            return Stream.of(1, 2).map(account -> ledger.find(account, USD))
                .map(row -> row < 0 ? 0 : ledger.balance(row)).toList();
        }

        private String anyCommand(final int senderId)
        {
            final Role role = script.venue().participants().get(senderId).role();
            final SchemaMessage message =
                any(COMMANDS.stream().filter(each -> AdminCommand.of(each.id()).permits(role)).toList());
            final StringBuilder line = new StringBuilder(message.name());
            for (final String field : message.fields())
            {
                final List<String> values = VALUES.getOrDefault(message.name() + "." + field, VALUES.get(field));
                if (values != null)
                {
                    line.append(' ').append(field).append('=').append(any(values));
                }
            }

            return line.toString();
        }

        private void send(final int senderId, final String command)
        {
            final int countBefore = script.venue().participants().count();
            final Participant owner = ownerIn(command);
            script.run("open " + ++session + " " + senderId);
            script.run(session + " resume");
            final Connection connection = script.venue().participants().get(senderId).connection(0);
            final long seq = connection == null ? 1 : connection.outcomes().last() + 1;
            final boolean isDone = script.run(session + " " + command + " seq=" + seq).stream()
                .anyMatch(line -> line.matches("\\d+ AdminReport .* result=-?\\d+"));
            script.run("close " + session);
            if (script.venue().participants().count() > countBefore)
            {
                logons.add(script.venue().participants().ids().next() - 1);
            }
            if (isDone && owner != null)
            {
                logons.add(owner.participantId());
            }
        }

        private Participant ownerIn(final String command)
        {
            final Matcher grant = GIVING_ACCESS.matcher(command);

            return grant.matches() ? script.venue().participants().get(Integer.parseInt(grant.group(2))) : null;
        }

        private <T> T any(final List<T> values)
        {
            return values.get(random.nextInt(values.size()));
        }
    }
}
