package io.gavel.ops.console;

import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.cli.Output;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import static io.gavel.ops.console.Visitor.json;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the overview says needs a person. */
@Tag("slow")
class OverviewTest
{
    private static final String VIEW = "/api/views/overview";
    // On a loaded machine the verdict may find a fault, such as a slow disk.
    private static final Set<String> NO_NEEDS = Set.of("The venue is healthy.", "Nothing else needs a person.");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static ConsoleVenue rig;
    private static Console console;
    private static GavelOperator operator;
    private static Visitor olga;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onANode();
        operator = rig.venue.operator();
        console = new Console(rig.wholeSettings(1));
        olga = new Visitor(console).logOn("olga");
    }

    @BeforeEach
    void beginWithoutNeeds() throws IOException
    {
        rig.reportBackup(Instant.now().plus(Duration.ofDays(1)), "BACKING_UP", 0);
        awaitNoNeeds();
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(console, rig);
    }

    @Test
    void shouldShowHaltsAndTheKillSwitchesOfStaffUntilTheyEnd()
    {
        final TradedVenue.Trader trader = rig.venue.trader();
        final TradedVenue.Trader cautious = rig.venue.trader();
        final String name = ConsoleVenue.name(trader);
        done(cautious.sdk().killSwitch(cautious.accountId(), true));
        final List<Map<String, String>> switches = List.of(Map.of("scope", "MARKET"),
            Map.of("scope", "PARTICIPANT", "participant", name),
            Map.of("scope", "ACCOUNT", "account", "" + trader.accountId()));
        olga.carryOut("halt", Map.of("symbol", "AAPL"), "test");
        olga.carryOut("halt-market", Map.of(), "test");
        switches.forEach(each -> olga.carryOut("kill", each, "test"));

        awaitNeeds(olga, "The market is halted.", "The market's kill switch is engaged.", "AAPL is halted.",
            "The kill switch of " + name + " is engaged.", "The kill switch of account " + trader.accountId() + " is");

        switches.forEach(each -> olga.carryOut("release", each, "test"));
        olga.carryOut("resume-market", Map.of(), "test");
        olga.carryOut("resume", Map.of("symbol", "AAPL"), "test");
        awaitNoNeeds();
    }

    @Test
    void shouldCountTheKillSwitchesThatItDoesNotName()
    {
        final int ownerId = rig.venue.trader().participantId();
        final List<Long> accounts = Stream.generate(() -> done(operator.addAccount(ownerId))).limit(12).toList();
        accounts.forEach(id -> done(operator.risk().kill(Scope.ACCOUNT, id)));

        awaitNeeds(olga, "In all, 12 kill switches");

        accounts.forEach(id -> done(operator.risk().release(Scope.ACCOUNT, id)));
    }

    @Test
    void shouldShowADebtUntilItIsWrittenOff()
    {
        final int bank = (int)done(operator.addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN));
        done(rig.venue.funding().setTermsAlone(
            new FundingTerms("USD", bank, BigDecimal.ZERO, BigDecimal.ZERO, null, null, Duration.ZERO, null)));
        final TradedVenue.Trader trader = rig.venue.trader();
        final long id = trader.accountId();
        done(rig.venue.funding().reportDeposit("wire", id, "USD", BigDecimal.TEN, PaymentStatus.CREDITED));
        done(operator.withdraw(id, "USD", BigDecimal.valueOf(1_000_003)));
        done(rig.venue.funding().reportDeposit("wire", id, "USD", BigDecimal.TEN, PaymentStatus.REVERSED));

        awaitNeeds(olga, ConsoleVenue.name(trader) + " owes 3.0000 USD on account " + id + ".");

        olga.carryOut("write-off-debt", Map.of("account", "" + id, "asset", "USD"), "test");
        awaitNoNeeds();
    }

    @Test
    void shouldNotSayHealthyOverABackupThatIsOldOrUnknown() throws IOException
    {
        rig.reportBackup(Instant.now().minus(Duration.ofHours(3)), "BACKING_UP", 0);
        awaitNeeds(olga, "The backup is 3 h old. Silent");
        rig.reportBackup(Instant.now().plus(Duration.ofDays(1)), "STALLED", 300);
        awaitNeeds(olga, "The backup is 5 min old. Stalled");
        Files.writeString(rig.venue.directory().resolve("backup.json"), Output.object()
            .put("time", Instant.now().plus(Duration.ofDays(1)).toString())
            .set("sealingProblems", Output.JSON.createArrayNode().add("the disk is full")).toString());
        awaitNeeds(olga, "Lacks files of the machine");
        Files.writeString(rig.venue.directory().resolve("backup.json"), "");
        awaitNeeds(olga, "its age is not known");
        awaitNeeds(new Visitor(rig.console).logOn("rita"), "The console knows of no backup.");
    }

    @Test
    void shouldSayWhatItCouldNotCheck() throws IOException
    {
        final Console.Settings settings = rig.wholeSettings(2);
        settings.logons = () -> rig.venue.context("rita");
        settings.venue = settings.venue.ofCluster(TestCluster.freeMembers(1).toString(), null);
        try (Console blind = new Console(settings))
        {
            awaitNeeds(new Visitor(blind).logOn("rita"), "withdrawals and debts could not be checked");
        }
    }

    private static void awaitNoNeeds()
    {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(
            () -> json(olga.get(VIEW)).path("banners").findValuesAsString("sentence"),
            sentences -> sentences.stream().anyMatch(NO_NEEDS::contains));
    }

    private static void awaitNeeds(final Visitor visitor, final String... parts)
    {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).untilAsserted(() ->
        {
            final JsonNode banners = json(visitor.get(VIEW)).path("banners");
            final String text = String.join(" ", banners.findValuesAsString("text"));
            List.of(parts).forEach(part -> assertTrue(text.contains(part), text));
            assertTrue(banners.findValuesAsString("sentence").stream().noneMatch(NO_NEEDS::contains),
                banners::toString);
        });
    }
}
