package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.fix.FixLoad;
import io.gavel.benchmarks.load.Wires;
import io.gavel.benchmarks.rest.RestLoad;
import io.gavel.chaos.load.FixInitiator;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import quickfix.FixVersions;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.ops.cli.VenueOptions.done;

/** The traders who come by REST and by FIX. Each kind has an instrument of its own. */
final class GatewayClients implements AutoCloseable
{
    private static final String REST_SYMBOL = "REST";
    private static final int REST_TRADERS = 10;
    private static final int FIX_SESSIONS = 5;
    private static final BigDecimal FUNDS = BigDecimal.valueOf(100_000_000);
    private static final BigDecimal TICK = BigDecimal.valueOf(1, 2);

    final FixLoad fix = new FixLoad(true);
    final RestLoad rest;

    private final Wires wires = new Wires();
    private final String password = Secrets.random();

    /** Adds them to the venue, and logs them on. */
    GatewayClients(final UpVenue venue) throws IOException, InterruptedException
    {
        try (GavelClient operator = venue.connectOperator(1))
        {
            final GavelOperator desk = operator.operator().because("benchmark");
            // The check of the members' balances counts no fees.
            done(desk.ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 0, 0)));
            Shares.list(desk, REST_SYMBOL, TICK);
            Shares.list(desk, FixLoad.SYMBOL, TICK);
            for (int i = 0; i < FIX_SESSIONS; i++)
            {
                final SessionDefinition session = new SessionDefinition().password(password);
                session.compId = "firm" + i;
                session.participantId = addTrader(desk, session.compId, FixLoad.SYMBOL);
                new SessionRegistry(venue.fixDirectory()).put(session);
                fix.add(new FixInitiator.Logon(
                    venue.fixPort(session.participantId), FixVersions.BEGINSTRING_FIX44, session.compId, password));
            }
            final List<SignedHttp> signers = new ArrayList<>();
            for (int i = 0; i < REST_TRADERS; i++)
            {
                final NewKey key = NewKey.hmac(venue.masterKey().sealingKey(),
                    addTrader(desk, "trader" + i, REST_SYMBOL), KeyRights.TRADE, null, List.of());
                done(operator.addApiKey(key.key()));
                signers.add(new SignedHttp("", key));
            }
            rest = new RestLoad(wires, venue.clientGateway(), signers, REST_SYMBOL);
            rest.openStreams(false);
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    private int addTrader(final GavelOperator desk, final String name, final String symbol) throws InterruptedException
    {
        final int participantId = (int)done(desk.addParticipant(name, password.toCharArray(), Role.TRADER));
        final long accountId = done(desk.addAccount(participantId));
        done(desk.deposit(accountId, Shares.CURRENCY, FUNDS));
        done(desk.deposit(accountId, symbol, FUNDS));
        return participantId;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(fix, wires);
    }
}
