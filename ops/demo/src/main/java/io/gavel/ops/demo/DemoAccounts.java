package io.gavel.ops.demo;

import io.gavel.client.GavelClient;
import io.gavel.ops.apply.MarketFile;
import io.gavel.ops.apply.Plan;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes the demo's market file, and applies it: instruments, and participants with money and shares. */
final class DemoAccounts
{
    /** Who a person at the keyboard is, where a command names nobody. */
    static final String PERSON = "alice";
    static final String FIX_COMP_ID = "ALICE";

    private static final long TRADER_CASH = 1_000_000_000;
    private static final long PERSON_CASH = 1_000_000;
    private static final long TRADER_LOTS = 10_000_000;
    private static final long PERSON_LOTS = 1_000;

    private final LocalVenue venue;
    private final DemoMarket market;
    private final GavelClient operator;
    private final Path secrets;
    private final StringBuilder yaml = new StringBuilder();

    DemoAccounts(final LocalVenue venue, final DemoMarket market, final GavelClient operator)
    {
        this.venue = venue;
        this.market = market;
        this.operator = operator;
        secrets = venue.directory().resolve("secrets");
    }

    /** A participant with one account. */
    record Funded(String name, char[] password, int participantId, long accountId)
    {
        /** How a simulated trader logs on as this participant. */
        GavelClient.Context at(final LocalVenue venue)
        {
            return logon(venue, name, password);
        }
    }

    private static GavelClient.Context logon(final LocalVenue venue, final String name, final char[] password)
    {
        final GavelClient.Context context = new GavelClient.Context()
            .members(venue.members().toString()).participant(name).password(password)
            .connectTimeout(Duration.ofSeconds(30)).backPressureTimeout(Duration.ofSeconds(1));
        return venue.shardCount() > 1 ? context.allShards() : context;
    }

    /** Everybody pays fees but the simulated traders, who would run out of money in a long demo. */
    void setUp(final List<String> simulated) throws IOException, InterruptedException
    {
        line("assets:\n  - {symbol: %s, decimals: 4}", DemoMarket.CURRENCY);
        for (final DemoMarket.Listing each : market.listings())
        {
            final int shardId = DemoMarket.shardOf(market.listings().indexOf(each), venue.shardCount());
            line("  - {symbol: %s, decimals: %d%s}", each.base(), each.decimals(), shardId == 0 ? "" :
                ", shard: " + shardId);
        }
        line("instruments:");
        market.listings().forEach(each -> line("  - {symbol: %s, quote: %s, tick: %s, lot: %s, dynamicBand: 0}",
            each.symbol(), DemoMarket.CURRENCY, each.tick(), each.lot()));
        final List<String> names = new ArrayList<>(simulated);
        names.addAll(List.of(PERSON, "house"));
        people(names);
        simulated.forEach(name -> balances(name, TRADER_CASH, TRADER_LOTS));
        balances(PERSON, PERSON_CASH, PERSON_LOTS);
        line("feeAccount: house\nfees:\n  - {class: 0, maker: 10, taker: 20, auction: 10}");
        simulated.forEach(name -> line("  - {class: 0, participant: %s, maker: 0, taker: 0, auction: 0}", name));
        if (venue.hasClientGateway())
        {
            line("fixSessions:\n  - {compId: %s, participant: %s, apiKeyOnly: true}", FIX_COMP_ID, PERSON);
        }
        apply("market.yaml");
    }

    ShardMap shardMap()
    {
        return venue.shardCount() > 1 ? operator.shards().placement().map() : ShardMap.NONE;
    }

    /** Adds one more participant who has as much as the person. */
    Funded addPerson(final String name) throws IOException, InterruptedException
    {
        people(List.of(name));
        balances(name, PERSON_CASH, PERSON_LOTS);
        apply(name + ".yaml");
        return funded(name);
    }

    /** Gives the currency a custodian, and says how that logs on. */
    GavelClient.Context addBank() throws IOException, InterruptedException
    {
        line("participants:\n  - {name: %s, role: CUSTODIAN}", DemoBank.NAME);
        line("funding:\n  - {asset: %s, custodian: %s, minimum: 10, fee: 1, approvalAbove: 100000, " +
            "custodianDayLimit: none, destinationWait: 0s}\nonePerson: true", DemoMarket.CURRENCY, DemoBank.NAME);
        apply(DemoBank.NAME + ".yaml");
        return logon(venue, DemoBank.NAME, Secrets.fromFile(secrets.resolve(DemoBank.NAME + ".password")));
    }

    /** A participant that was added here. From now on commands know its password. */
    Funded funded(final String name) throws IOException, InterruptedException
    {
        final char[] password = Secrets.fromFile(secrets.resolve(name + ".password"));
        venue.putPassword(name, password, PERSON.equals(name));
        final int id = VenueOptions.await(operator.directory().participant(name)).orElseThrow().participantId();
        return new Funded(
            name, password, id, VenueOptions.await(operator.directory().accountsOf(id)).get(0).accountId());
    }

    private void people(final List<String> names)
    {
        for (final String list : List.of("participants:", "accounts:"))
        {
            line(list);
            names.forEach(name -> line("  - {name: %s}", name));
        }
        line("openingBalances:");
    }

    private void balances(final String name, final long cash, final long lots)
    {
        final String entry = "  - {account: %s, asset: %s, amount: %s}";
        line(entry, name, DemoMarket.CURRENCY, cash);
        market.listings().forEach(each -> line(entry, name, each.base(), each.quantity(lots).toPlainString()));
    }

    private void line(final String format, final Object... values)
    {
        yaml.append(String.format(Locale.ROOT, format, values)).append('\n');
    }

    private void apply(final String fileName) throws IOException, InterruptedException
    {
        final Path file = Files.writeString(venue.directory().resolve(fileName), yaml);
        yaml.setLength(0);
        Plan.of(MarketFile.read(file), operator, secrets).run(operator.operator().because("demo"));
    }
}
