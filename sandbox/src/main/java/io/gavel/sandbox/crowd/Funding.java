package io.gavel.sandbox.crowd;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Role;
import io.gavel.venue.Asset;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Adds the participants that play the market in a sandbox. */
public final class Funding
{
    private Funding()
    {
    }

    /**
     * Adds a trader with one account, whom no outcome hits.
     *
     * @param minor what he gets of each asset, in its minor units.
     * @return how he logs on.
     * @throws IllegalStateException where the venue refuses, as it does a name that is taken.
     */
    public static GavelClient.Context add(
        final Sandbox sandbox, final String name, final List<Asset> assets, final long minor)
    {
        final GavelOperator operator = sandbox.operator();
        final long id = done(name, operator.addParticipant(name, Sandbox.PASSWORD.toCharArray(), Role.TRADER));
        final long accountId = done(name, operator.addAccount(Math.toIntExact(id)));
        assets.stream().distinct()
            .forEach(asset -> done(name, operator.deposit(accountId, asset.symbol(), asset.toDecimal(minor))));
        sandbox.outcomes().spare(name);
        return sandbox.context(name);
    }

    private static long done(final String name, final CompletableFuture<AdminReport> answer)
    {
        final AdminReport report = answer.join();
        if (report.isRejected())
        {
            throw new IllegalStateException("the venue refuses the participant " + name + ": " + report.rejectReason());
        }
        return report.resultId();
    }
}
