package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** One part of a venue's reference data. An object serves for one plan, or for one export. */
interface Part
{
    /** Adds what makes the venue match the file. Later parts then see this one as the plan will leave it. */
    void plan(Plan plan) throws InterruptedException;

    void export(Export export) throws InterruptedException;

    /** Each part may name things of those before it. */
    static List<Part> allOf(final GavelClient client) throws InterruptedException
    {
        if (client.isSharded())
        {
            // The terms of an instrument are on its shard alone.
            ShardCalls.requireAll(client);
        }
        final Assets assets = new Assets(client);
        final Instruments instruments = new Instruments(client, assets);
        final People people = new People(client);
        final Accounts accounts = new Accounts(client, people, assets);
        final Fees fees = new Fees(client, people, accounts);
        return List.of(assets, new Days(client), instruments, people, accounts, fees, new Tiers(client, assets, fees),
            new Funding(client, assets, people, fees),
            new RiskLimits(client, assets, instruments, people, accounts), new FixSessions(client, people));
    }

    /** The venue's answer about each thing, with many questions under way at a time. */
    static <K, V> List<V> askEach(final List<K> things, final Function<K, CompletableFuture<V>> question)
    {
        final List<V> answers = new ArrayList<>();
        for (int first = 0; first < things.size(); first += Plan.WINDOW)
        {
            for (final CompletableFuture<V> answer :
                things.subList(first, Math.min(things.size(), first + Plan.WINDOW)).stream().map(question).toList())
            {
                answers.add(VenueOptions.join(answer));
            }
        }
        return answers;
    }
}
