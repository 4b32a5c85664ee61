package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.retail.Omnibus;
import io.gavel.chaos.retail.RetailApi;
import io.gavel.chaos.retail.RetailCrowd;
import io.gavel.chaos.retail.RetailIssuer;
import io.gavel.chaos.retail.RetailProcess;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Customers trade at a retail broker while its leading instance, its database and the venue's leader are killed. Each
 * kill is followed by corporate actions, before the victim is back.
 */
final class RetailKills implements AutoCloseable
{
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    // Orders between two kills, at least. Each customer gets a turn.
    private static final int STEP = RetailCrowd.CUSTOMERS / 3;

    private final List<RetailProcess> instances = new ArrayList<>();
    private final DrillStage stage;
    // Null where the machine has none.
    private final PostgresServer database;

    private enum Victim
    {
        BROKER, DATABASE, LEADER
    }

    private RetailKills(final DrillStage stage) throws IOException
    {
        this.stage = stage;
        database = PostgresServer.isInstalled() ? new PostgresServer() : null;
    }

    static void run(final DrillStage stage) throws Exception
    {
        try (RetailKills kills = new RetailKills(stage))
        {
            kills.run();
        }
    }

    private void run() throws Exception
    {
        // The other brokers leave it the processors while it starts.
        stage.load().rest(PATIENCE);
        final RetailIssuer issuer = new RetailIssuer(stage.load().operator());
        final Omnibus omnibus = startBroker();
        final RetailApi api = new RetailApi(instances.stream().map(RetailProcess::uri).toList());
        try (RetailCrowd crowd = new RetailCrowd(api, stage.random()))
        {
            stage.progress("opening the accounts of " + RetailCrowd.CUSTOMERS + " customers");
            crowd.begin(omnibus.staffSecret());
            stage.load().trade();
            final List<Victim> victims = new ArrayList<>(List.of(Victim.values()));
            Collections.shuffle(victims, new Random(stage.random().nextLong()));
            for (final Victim victim : victims)
            {
                crowd.awaitAnswers(STEP + stage.random().nextInt(STEP));
                kill(victim, crowd, issuer);
            }
            crowd.awaitAnswers(STEP);
            stage.load().rest(PATIENCE);

            final Violations violations = crowd.rest();
            crowd.checkSums(VenueOptions.await(stage.load().operator().account(omnibus.accountId())), violations);
            stage.check(crowd.fills() > 0, "no customer's order has traded");
            stage.check(crowd.dividends() > 0, "no customer got a dividend");
            for (final RetailProcess instance : instances)
            {
                instance.awaitReady();
                instance.close();
            }
            stage.checkVenue(crowd.summary() + ", " + violations + "; the venue");
            stage.count(violations);
        }
    }

    private Omnibus startBroker() throws Exception
    {
        final Omnibus omnibus = Omnibus.open(stage.venue(), stage.load().operator(), RetailCrowd.funds(),
            database == null ? "broker.db" : database.newSchema());
        stage.load().selfChecking().add(omnibus.participantId());
        stage.progress(database == null ? "no PostgreSQL is installed: starting one retail broker on SQLite" :
            "starting two instances of the retail broker on PostgreSQL");
        while (instances.size() < (database == null ? 1 : 2))
        {
            instances.add(new RetailProcess(omnibus, "-Xmx256m", "-XX:TieredStopAtLevel=1"));
        }
        for (final RetailProcess instance : instances)
        {
            instance.awaitReady();
        }
        return omnibus;
    }

    private void kill(final Victim victim, final RetailCrowd crowd, final RetailIssuer issuer) throws Exception
    {
        if (victim == Victim.LEADER)
        {
            final int leader = stage.awaitLeader();
            stage.fault("kill -9 of node " + leader + ", the leader");
            stage.killNode(leader);
            issuer.act();
            crowd.awaitAnswers(STEP);
            stage.bringBack(leader);
        }
        else if (victim == Victim.BROKER)
        {
            final RetailProcess leading = awaitLeading();
            stage.fault("kill -9 of the retail broker that holds the venue's session");
            leading.close();
            issuer.act();
            leading.start();
            stage.mended("started the retail broker");
        }
        else if (database == null)
        {
            issuer.act();
        }
        else
        {
            stage.fault("crash of the retail broker's PostgreSQL");
            database.kill();
            issuer.act();
            database.start();
            stage.mended("started PostgreSQL");
        }
        awaitLeading();
    }

    private RetailProcess awaitLeading() throws InterruptedException
    {
        final Patience patience = new Patience(PATIENCE, 20);
        for (int turn = 0; !patience.isOver(); turn++)
        {
            final RetailProcess instance = instances.get(turn % instances.size());
            if (instance.isLeader())
            {
                return instance;
            }
            patience.pause();
        }
        throw new IllegalStateException("no instance of the retail broker leads after " + PATIENCE.toSeconds() + " s");
    }

    @Override
    public void close() throws IOException
    {
        instances.forEach(RetailProcess::close);
        CloseHelper.close(database);
    }
}
