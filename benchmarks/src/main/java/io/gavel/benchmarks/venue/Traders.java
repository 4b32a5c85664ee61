package io.gavel.benchmarks.venue;

import io.gavel.chaos.load.FixInitiator;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.keys.NewKey;
import quickfix.FixVersions;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

import static io.gavel.ops.cli.VenueOptions.done;

/** Adds traders to a venue as its operator, with their instruments, keys and FIX sessions. */
final class Traders implements AutoCloseable
{
    private static final BigDecimal FUNDS = BigDecimal.valueOf(100_000_000);
    private static final BigDecimal TICK = BigDecimal.valueOf(1, 2);

    private final UpVenue venue;
    private final GavelClient operator;
    private final GavelOperator desk;

    record Trader(String name, String password, int participantId, long accountId)
    {
    }

    Traders(final UpVenue venue, final int connectionId)
    {
        this.venue = venue;
        operator = venue.connectOperator(connectionId);
        desk = operator.operator().because("benchmark");
    }

    /** For all traders of the venue, because the check of the members' balances counts no fees. */
    void waiveFees() throws InterruptedException
    {
        done(desk.ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 0, 0)));
    }

    void list(final String symbol) throws InterruptedException
    {
        Shares.list(desk, symbol, TICK);
    }

    /** The trader gets one account, with cash and with shares of the symbol. */
    Trader add(final String name, final String symbol) throws InterruptedException
    {
        final String password = Secrets.random();
        final int participantId = (int)done(desk.addParticipant(name, password.toCharArray(), Role.TRADER));
        final long accountId = done(desk.addAccount(participantId));
        done(desk.deposit(accountId, Shares.CURRENCY, FUNDS));
        done(desk.deposit(accountId, symbol, FUNDS));
        return new Trader(name, password, participantId, accountId);
    }

    NewKey addKey(final Trader trader) throws IOException, InterruptedException
    {
        final NewKey key =
            NewKey.hmac(venue.masterKey().sealingKey(), trader.participantId, KeyRights.TRADE, null, List.of());
        done(operator.addApiKey(key.key()));
        return key;
    }

    FixInitiator.Logon addFixSession(final Trader trader) throws IOException, InterruptedException
    {
        final SessionDefinition session = new SessionDefinition().password(trader.password);
        session.compId = trader.name;
        session.participantId = trader.participantId;
        done(desk.defineFixSession(session.compId, session.participantId, session.toBytes()));
        return new FixInitiator.Logon(
            venue.fixPort(trader.participantId), FixVersions.BEGINSTRING_FIX44, trader.name, trader.password);
    }

    @Override
    public void close()
    {
        operator.close();
    }
}
