package io.gavel.sandbox;

import io.gavel.client.transport.Message;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.AddAccountEncoder;
import io.gavel.schema.AddParticipantEncoder;
import io.gavel.schema.AdjustBalanceEncoder;
import io.gavel.schema.MassCancelRequestEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.ScramSha256;

import static io.gavel.client.transport.Message.message;

/**
 * A trader of the sandbox's own, who joins at its first order and is given what each order needs. The caller holds the
 * engine's monitor.
 */
final class HouseTrader
{
    static final String WHY = "sandbox";

    // Fees are at most a tenth of an order's worth.
    private static final int FEE_DIVISOR = 10;

    private final Engine engine;
    private final InnerSession operator;
    private final String name;
    private InnerSession session;
    private int accountId;
    private long orderCount;

    HouseTrader(final Engine engine, final InnerSession operator, final String name)
    {
        this.engine = engine;
        this.operator = operator;
        this.name = name;
    }

    void place(
        final Instrument instrument, final Side side, final long priceTicks, final long lots, final TimeInForce time)
    {
        if (session == null)
        {
            join();
        }
        final Shard shard = engine.home(instrument.baseAssetId());
        final long worthMinor = instrument.notionalMinor(priceTicks, lots);
        if (side == Side.BUY)
        {
            fund(shard, instrument.quoteAssetId(), worthMinor + worthMinor / FEE_DIVISOR + lots);
        }
        else
        {
            fund(shard, instrument.baseAssetId(), lots * instrument.lotSize());
        }
        final NewOrderSingleEncoder order = message(new NewOrderSingleEncoder()).accountId(accountId)
            .priceTicks(priceTicks).quantityLots(lots).instrumentId(instrument.instrumentId()).side(side)
            .ordType(OrdType.LIMIT).timeInForce(time);
        Message.endFields(order, NewOrderSingleEncoder.stopPriceTicksEncodingOffset());
        session.execute(shard, "place an order of " + name, order.clOrdId(Long.toString(++orderCount)));
    }

    void cancelAll(final Instrument instrument)
    {
        if (session != null)
        {
            session.execute(engine.home(instrument.baseAssetId()), "cancel the orders of " + name,
                message(new MassCancelRequestEncoder())
                .instrumentId(instrument.instrumentId()).side(Side.NULL_VAL));
        }
    }

    void join()
    {
        final ScramSha256.Verifier verifier = Logons.verifier(Sandbox.PASSWORD.toCharArray());
        final int participantId =
            (int)operator.execute(engine.shard(0), "add " + name, message(new AddParticipantEncoder())
            .iterations(verifier.iterations()).role(Role.TRADER).name(name).why(WHY)
            .ofParticipantId(AddParticipantEncoder.ofParticipantIdNullValue())
            .putSalt(verifier.salt(), 0, verifier.salt().length)
            .putStoredKey(verifier.storedKey(), 0, verifier.storedKey().length)
            .putServerKey(verifier.serverKey(), 0, verifier.serverKey().length));
        accountId = (int)operator.execute(engine.shard(0), "open an account for " + name,
            message(new AddAccountEncoder()).participantId(participantId).status(AccountStatus.VERIFIED).why(WHY));
        session = new InnerSession(engine, participantId);
    }

    private void fund(final Shard shard, final int assetId, final long neededMinor)
    {
        final Ledger ledger = shard.venue().accounts().balances();
        final long missingMinor = neededMinor - ledger.available(ledger.find(accountId, assetId));
        if (missingMinor > 0)
        {
            final Shard home = engine.home(assetId);
            operator.execute(home, "fund " + name, message(new AdjustBalanceEncoder())
                .accountId(accountId).assetId(assetId).deltaMinor(missingMinor).why(WHY));
            if (home != shard)
            {
                operator.carry(accountId, assetId, missingMinor, home, shard);
            }
        }
    }
}
