package io.gavel.ops.sandbox;

import io.gavel.client.TradingState;
import io.gavel.ops.apply.Plan;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.ops.replay.Playback;
import io.gavel.sandbox.Access;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxGateways;
import io.gavel.sandbox.crowd.Crowd;
import org.agrona.CloseHelper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.SocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A sandbox with its market and its gateways, from a start or a reset to the next. */
final class ServedSandbox implements AutoCloseable
{
    private static final List<String> OWN_PREFIXES = List.of("sandbox-", "crowd-", "replay-");

    private final Sandbox sandbox;
    private final DemoAccess access;
    private SandboxGateways gateways;
    private Playback playback;
    private Map<String, BigDecimal> crowdPrices = Map.of();

    /** Returns when it takes orders. */
    ServedSandbox(final Scenario scenario, final SandboxGateways.Settings settings)
        throws IOException, InterruptedException
    {
        sandbox = Sandbox.start(scenario.time(), scenario.seed());
        try
        {
            Plan.withPassword(scenario.market(), sandbox.operatorClient(), Sandbox.PASSWORD)
                .run(sandbox.operator().because("sandbox"));
            sandbox.operator().participants().join().forEach(each -> checkName(each.name()));
            populate(scenario);
            gateways = SandboxGateways.start(sandbox, settings);
            final Access first = trader(scenario.trader(), null);
            access = new DemoAccess(first.url(), first.apiKey(), first.secret(), first.fixAddress(), first.fixCompId());
            sandbox.clock().catchUp();
            sandbox.clock().run(scenario.speed());
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    private void populate(final Scenario scenario) throws InterruptedException
    {
        if (scenario.recording() != null)
        {
            playback = Playback.join(sandbox, scenario.recording());
        }
        else if (scenario.rate() > 0)
        {
            crowdPrices = sandbox.operatorClient().tradingStates().join().instruments().stream()
                .filter(state -> state.referencePriceTicks() > 0).limit(Crowd.INSTRUMENTS_MAX)
                .collect(Collectors.toMap(state -> state.instrument().symbol(), TradingState::referencePrice));
            if (!crowdPrices.isEmpty())
            {
                Crowd.join(sandbox, scenario.seed(), scenario.rate(), crowdPrices);
            }
        }
    }

    Sandbox sandbox()
    {
        return sandbox;
    }

    /** Of the scenario's trader. */
    DemoAccess access()
    {
        return access;
    }

    int fixPort()
    {
        return gateways.fixPort();
    }

    /**
     * The key of a trader, who is added where he is new.
     *
     * @param balances of a new one; null for the sandbox's usual ones.
     */
    Access trader(final String name, final Map<String, BigDecimal> balances)
    {
        checkName(name);
        final boolean isNew = sandbox.operatorClient().directory().participant(name).join().isEmpty();
        if (balances != null && !isNew)
        {
            throw new IllegalArgumentException(name + " is there already: leave balances out, or take a new name");
        }
        if (balances != null)
        {
            sandbox.trader(name, balances);
        }
        else if (isNew)
        {
            sandbox.trader(name);
        }
        return gateways.access(name);
    }

    /** A trader's second key, which has the right to withdraw. */
    Access accessToWithdraw(final String trader)
    {
        return gateways.accessToWithdraw(trader);
    }

    /** The key of a custodian, who is added where it is new, and gets these assets. */
    Access custodian(final String name, final List<String> assets)
    {
        checkName(name);
        sandbox.custodian(name, assets.toArray(String[]::new));
        return gateways.access(name);
    }

    /** The key of a sign-up service, which is added where it is new. */
    Access onboarding(final String name)
    {
        checkName(name);
        sandbox.onboarding(name);
        return gateways.access(name);
    }

    private static void checkName(final String name)
    {
        if (OWN_PREFIXES.stream().anyMatch(name::startsWith))
        {
            throw new IllegalArgumentException(
                "name '" + name + "': those that begin with one of " + OWN_PREFIXES + " are the sandbox's own");
        }
    }

    /** Who else trades, for a person. */
    String market()
    {
        return playback != null ? playback.toString() : crowdPrices.isEmpty() ?
            "nobody else trades (a crowd needs a --rate, and instruments with a referencePrice)" :
            "a crowd trades " + crowdPrices.keySet().stream().sorted().collect(Collectors.joining(", "));
    }

    /** Where it stands, once the gateways have caught up. */
    ObjectNode status()
    {
        sandbox.clock().catchUp();
        final ObjectNode status = Output.object()
            .put("time", sandbox.clock().now().toString())
            .put("speed", sandbox.clock().speed())
            .put("eventSeq", sandbox.eventSeq())
            .put("businessHash", HexFormat.of().toHexDigits(sandbox.businessHash()))
            .put("waitingOutcomes", sandbox.outcomes().waiting().size());
        return playback == null ? status : status.put("replayOver", playback.isOver());
    }

    /** Ends all but one client's connection, and frees the ports. {@link #close} must follow. */
    void closeExcept(final SocketAddress client)
    {
        sandbox.clock().run(0);
        gateways.closeExcept(client);
        sandbox.close();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(gateways, sandbox);
    }
}
